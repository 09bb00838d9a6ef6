package io.splashdam.schemas.format;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the conversion to the latest version of a subject. */
class ConverterTest {
    @Test
    void aSymbolIsNotReplacedByTheDefaultOfItsEnum() {
        String schema = "{\"type\":\"enum\",\"name\":\"State\",\"default\":\"UNKNOWN\",\"symbols\":[\"UNKNOWN\"%s]}";
        ParsedSchema latest = SchemaType.AVRO.parse(schema.formatted(""), Map.of());
        ParsedSchema own = SchemaType.AVRO.parse(schema.formatted(",\"REFUNDED\""), Map.of());

        assertThatThrownBy(() -> latest.converterFrom(own, "")).hasMessageContaining("REFUNDED");
    }

    @Test
    void aFieldOfProtobufIsNotHiddenFromItsReaders() {
        String schema = "syntax = \"proto3\"; message Order { int64 id = 1; %s }";
        ParsedSchema latest = SchemaType.PROTOBUF.parse(schema.formatted(""), Map.of());
        ParsedSchema own = SchemaType.PROTOBUF.parse(schema.formatted("string note = 2;"), Map.of());

        assertThatThrownBy(() -> latest.converterFrom(own, "Order")).hasMessageContaining("note");
    }
}
