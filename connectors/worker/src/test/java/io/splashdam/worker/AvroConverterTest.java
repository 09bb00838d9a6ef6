package io.splashdam.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.schemas.client.MemoryRegistry;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.format.AvroSchema;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AvroConverterTest {
    private final AvroConverter converter = new AvroConverter();

    @BeforeEach
    void configure() {
        converter.configure(Map.of("schema.registry.url", "mock://"), false);
    }

    static List<SchemaAndValue> values() {
        Schema variable = SchemaBuilder.struct()
                .name("io.debezium.data.VariableScaleDecimal")
                .field("scale", Schema.INT32_SCHEMA)
                .field("value", Schema.BYTES_SCHEMA)
                .build();
        return List.of(
                new SchemaAndValue(Schema.INT8_SCHEMA, Byte.MIN_VALUE),
                new SchemaAndValue(Schema.INT16_SCHEMA, Short.MAX_VALUE),
                new SchemaAndValue(Schema.OPTIONAL_INT64_SCHEMA, Long.MIN_VALUE),
                new SchemaAndValue(Schema.FLOAT32_SCHEMA, 0.1f),
                new SchemaAndValue(Schema.FLOAT64_SCHEMA, Double.NaN),
                new SchemaAndValue(Schema.STRING_SCHEMA, "é😀"),
                new SchemaAndValue(Schema.BYTES_SCHEMA, ByteBuffer.wrap(new byte[] {0, -1})),
                new SchemaAndValue(Decimal.schema(4), new BigDecimal("-12345678901234567890.1230")),
                new SchemaAndValue(Date.SCHEMA, new java.util.Date(-86_400_000L)),
                new SchemaAndValue(Time.SCHEMA, new java.util.Date(86_399_999L)),
                new SchemaAndValue(Timestamp.SCHEMA, new java.util.Date(1_772_240_523_456L)),
                new SchemaAndValue(
                        SchemaBuilder.int64()
                                .name("io.debezium.time.MicroTimestamp")
                                .version(1)
                                .build(),
                        7L),
                new SchemaAndValue(
                        SchemaBuilder.string()
                                .name("io.debezium.data.Enum")
                                .parameter("allowed", "a,b")
                                .build(),
                        "b"),
                new SchemaAndValue(
                        variable, new Struct(variable).put("scale", 1).put("value", ByteBuffer.wrap(new byte[] {15}))),
                new SchemaAndValue(SchemaBuilder.array(Schema.INT32_SCHEMA).build(), List.of(1, 2)),
                new SchemaAndValue(
                        SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.STRING_SCHEMA)
                                .build(),
                        Map.of(1, "a")));
    }

    @ParameterizedTest
    @MethodSource("values")
    void aValueReturnsWithItsSchemaAloneAndAsAField(SchemaAndValue given) {
        Schema row =
                SchemaBuilder.struct().name("Row").field("a", given.schema()).build();
        var struct = new SchemaAndValue(row, new Struct(row).put("a", given.value()));

        assertThat(roundTrip(given.schema(), given.value())).isEqualTo(given);
        assertThat(roundTrip(row, struct.value())).isEqualTo(struct);
    }

    @Test
    void aValueWithoutASchemaReturns() {
        assertThat(roundTrip(null, Map.of("a", List.of(1L))).value()).isEqualTo(Map.of("a", List.of(1L)));
    }

    @Test
    void aNullDoesNotBecomeTheDefault() {
        Schema row = SchemaBuilder.struct()
                .name("Row")
                .field(
                        "note",
                        SchemaBuilder.string().optional().defaultValue("none").build())
                .field(
                        "price",
                        Decimal.builder(2).defaultValue(new BigDecimal("2.00")).build())
                .optional()
                .build();
        Schema envelope = SchemaBuilder.struct()
                .name("Envelope")
                .field("before", row)
                .field("after", row)
                .field("list", SchemaBuilder.array(row).build())
                .field("map", SchemaBuilder.map(Schema.STRING_SCHEMA, row).build())
                .build();
        Struct empty = new Struct(row);
        Struct change = new Struct(envelope)
                .put("after", empty)
                .put("list", List.of(empty))
                .put("map", Map.of("a", empty));

        var read = (Struct) roundTrip(envelope, change).value();

        assertThat(read.get("before")).isNull();
        assertThat(List.of(
                        read.get("after"),
                        read.getArray("list").get(0),
                        read.getMap("map").get("a"),
                        roundTrip(row, empty).value()))
                .allSatisfy(each -> {
                    assertThat(((Struct) each).get("note")).isNull();
                    assertThat(((Struct) each).get("price")).isEqualTo(new BigDecimal("2.00"));
                });
        var registered = (AvroSchema) MemoryRegistry.INSTANCE.schema(WireFormat.id(write(row, empty)));
        assertThat(registered.schema().getField("note").defaultVal()).isEqualTo("none");
    }

    @Test
    void aTombstoneStaysOne() {
        assertThat(converter.fromConnectData("t", Schema.OPTIONAL_STRING_SCHEMA, null))
                .isNull();
        assertThat(converter.toConnectData("t", null)).isEqualTo(SchemaAndValue.NULL);
    }

    @Test
    void bytesHaveNoLengthAsWithConfluent() {
        assertThat(WireFormat.payload(write(Schema.BYTES_SCHEMA, new byte[] {7})))
                .isEqualTo(ByteBuffer.wrap(new byte[] {7}));
    }

    @Test
    void anyNamespaceIsAcceptedButAnInvalidFieldIsRefusedWithARemedy() {
        Schema prefix =
                SchemaBuilder.struct().name("my-shop.public.orders.Value").build();
        Schema column = SchemaBuilder.struct()
                .field("order date", Schema.OPTIONAL_STRING_SCHEMA)
                .build();

        assertThat(converter
                        .toConnectData("t", write(prefix, new Struct(prefix)))
                        .schema()
                        .name())
                .isEqualTo(prefix.name());
        assertThat(PluginErrors.of(catchThrowable(() -> write(column, new Struct(column)))))
                .contains("order date", "field.name.adjustment.mode");
    }

    @Test
    void aConverterWithoutARegistryNamesTheSetting() {
        assertThatThrownBy(() -> converter.configure(Map.of(), true))
                .hasMessageContainingAll("--schemas", "key.converter.schema.registry.url");
    }

    private byte[] write(Schema schema, Object value) {
        return Objects.requireNonNull(converter.fromConnectData("t", schema, value));
    }

    private SchemaAndValue roundTrip(Schema schema, Object value) {
        return converter.toConnectData("t", write(schema, value));
    }
}
