package io.splashdam.connect.internal.http.sink;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DocumentIdTest {
    private static String id(String key) {
        return DocumentId.of(key.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void textIsItsOwnId() {
        assertThat(id("order-17")).isEqualTo("order-17");
        assertThat(id("ключ / \"1\"")).isEqualTo("ключ / \"1\"");
    }

    @Test
    void otherKeysGetAnIdInBase64() {
        assertThat(DocumentId.of(ByteBuffer.allocate(8).putLong(5).array())).isEqualTo("AAAAAAAAAAU");
        assertThat(DocumentId.of(new byte[] {(byte) 0xff, 1})).isEqualTo("_wE");
    }

    @Test
    void keysThatAreTooLongForAnIdAreHashed() {
        assertThat(id("x".repeat(512))).hasSize(512);
        assertThat(id("x".repeat(513))).hasSize(43).isNotEqualTo(id("x".repeat(514)));
        assertThat(id("")).hasSize(43);
    }
}
