package io.splashdam.connect.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;

class HttpFingerprintTest {
    @Test
    void theStoredTextStaysTheSame() {
        assertThat(HttpSink.single(URI.create("https://hooks:8443/secret")).fingerprint())
                .isEqualTo("http hooks, path c64319d0, format=SINGLE");
    }

    @Test
    void aFingerprintTellsTargetsApartWithoutTheirSecrets() {
        HttpSink sink = HttpSink.single(URI.create("https://me:secret@hooks/secret?token=secret"));

        assertThat(sink.fingerprint())
                .doesNotContain("secret")
                .isEqualTo(HttpSink.single(URI.create("https://hooks/secret"))
                        .withTimeoutMs(1)
                        .fingerprint())
                .isNotEqualTo(HttpSink.single(URI.create("https://hooks/other")).fingerprint())
                .isNotEqualTo(HttpSink.lines(URI.create("https://hooks/secret")).fingerprint());
    }
}
