package io.splashdam.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.config.IpLiteral;
import java.net.InetAddress;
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
        "evil.example:1,,false",
        "127.0.0.1.evil.example,,false",
        "localhost:1,http://evil.example,false",
        "localhost:1,null,false"
    })
    void webPagesCannotReachLoopback(String host, String origin, boolean isServed) {
        var refusal = new HttpGuard(HttpUsers.EVERYONE, "", "127.0.0.1")
                .check(name -> name.equals("Host") ? host : origin, LOOPBACK, false);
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
        var guard = new HttpGuard(anyLogin, "", null);
        Map<String, String> headers = Map.of("Authorization", "Basic YTpi");
        assertThat(guard.check(headers::get, IpLiteral.parse("10.0.0.1"), false).status())
                .isEqualTo(403);
        assertThat(guard.check(headers::get, IpLiteral.parse("10.0.0.1"), true)).isNull();
        assertThat(guard.check(Map.of("Authorization", "Basic !")::get, LOOPBACK, false)
                        .status())
                .isEqualTo(401);
    }
}
