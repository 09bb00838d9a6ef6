package io.splashdam.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.config.setting.IpLiteral;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpGuardTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @ParameterizedTest
    @CsvSource({
        "localhost:1,,true",
        "[::1]:1,,true",
        "127.0.0.1:1,http://127.0.0.1:1,true",
        "Proxy.example:1,https://proxy.example:1,true",
        "evil.example:1,http://evil.example:1,false",
        "evil.example:1,,false",
        "127.0.0.1.evil.example,,false",
        "localhost:1,http://evil.example,false",
        "localhost:1,null,false"
    })
    void webPagesAreRefused(String host, String origin, boolean isServed) {
        var refusal = new HttpGuard("", List.of("proxy.example"))
                .checkSite(name -> name.equals("Host") ? host : name.equals("Origin") ? origin : null, false);
        assertThat(refusal == null ? 200 : refusal.status()).isEqualTo(isServed ? 200 : 403);
    }

    @Test
    void passwordIsNeitherRequestedNorAcceptedOverAnUnencryptedNetwork() {
        HttpUsers anyLogin = new HttpUsers() {
            @Override
            public boolean isSecured() {
                return true;
            }

            @Override
            public Verdict check(Login login, InetAddress peer) {
                return login == null ? Verdict.UNKNOWN_USER : Verdict.ALLOWED;
            }
        };
        Map<String, String> headers = Map.of("Authorization", "Basic YTpi");
        assertThat(HttpGuard.checkLogin(anyLogin, "", headers::get, IpLiteral.parse("10.0.0.1"), false)
                        .status())
                .isEqualTo(403);
        assertThat(HttpGuard.checkLogin(anyLogin, "", headers::get, IpLiteral.parse("10.0.0.1"), true))
                .isNull();
        assertThat(HttpGuard.checkLogin(anyLogin, "", Map.of("Authorization", "Basic !")::get, LOOPBACK, false)
                        .status())
                .isEqualTo(401);
    }
}
