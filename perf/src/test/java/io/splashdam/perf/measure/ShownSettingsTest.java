package io.splashdam.perf.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShownSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "ssl.key.password=a=b, ssl.key.password=[hidden]",
        "--set=sasl.jaas.config=Login required password=a;, --set=sasl.jaas.config=[hidden]",
        "-Dhttps.proxyPassword=a, -Dhttps.proxyPassword=[hidden]",
        "basic.auth.user.info=a:b, basic.auth.user.info=[hidden]",
        "bearer.auth.token=a, bearer.auth.token=[hidden]",
        "durability=os, durability=os",
        "--report=passwords.html, --report=passwords.html",
        "--quick, --quick"
    })
    void wordsLoseOnlyTheValuesOfSecrets(String word, String shown) {
        assertThat(ShownSettings.ofWord(word)).isEqualTo(shown);
    }

    @Test
    void settingsLoseOnlyTheValuesOfSecrets() {
        assertThat(ShownSettings.of(Map.of("ssl.keystore.key", "a", "durability", "os")))
                .isEqualTo(Map.of("ssl.keystore.key", "[hidden]", "durability", "os"));
    }
}
