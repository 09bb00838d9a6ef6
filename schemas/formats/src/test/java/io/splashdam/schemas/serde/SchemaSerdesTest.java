package io.splashdam.schemas.serde;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.Api;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Method;
import com.google.protobuf.Value;
import io.splashdam.schemas.client.MemoryRegistry;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.ProtobufSchema;
import io.splashdam.schemas.format.SchemaType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.avro.specific.SpecificRecordBase;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DecimalNode;

class SchemaSerdesTest {
    enum Size {
        SMALL,
        LARGE
    }

    record Item(String name, Size size, BigDecimal price) {}

    record Basket(
            UUID id,
            Instant time,
            LocalDate day,
            List<Item> items,
            Map<String, Integer> counts,
            @Nullable String note,
            Long rank,
            @Nullable Size box,
            double weight,
            boolean isPaid) {}

    interface First {
        record Order(int id, String removed, Instant time) {}
    }

    interface Second {
        record Order(
                long id,
                Instant time,
                @Default("EUR") String currency,
                @Default("[1]") List<Long> parts,
                @Default("LARGE") @Nullable Size size,
                @Nullable Item gift) {}
    }

    interface Extended {
        record Order(
                int id,
                String removed,
                Instant time,
                @Default("EUR") String currency) {}
    }

    interface WithoutDefault {
        record Order(int id, String customer) {}
    }

    interface WithOtherMeaning {
        record Order(int id, UUID removed) {}
    }

    /** Has what Avro's compiler generates. */
    public static final class Node extends SpecificRecordBase {
        private static final long serialVersionUID = 1;
        private static final Schema SCHEMA = new Schema.Parser().parse("""
                {"type": "record", "name": "Node", "namespace": "io.splashdam.schemas.serde.SchemaSerdesTest",
                 "fields": [{"name": "next", "type": ["null", "Node"]}]}""");
        private @Nullable Node next;

        @Override
        public Schema getSchema() {
            return SCHEMA;
        }

        @Override
        public @Nullable Object get(int field) {
            return next;
        }

        @Override
        public void put(int field, @Nullable Object value) {
            next = (Node) value;
        }
    }

    /** Has what Avro's compiler generates. */
    public static final class Labels extends SpecificRecordBase {
        private static final long serialVersionUID = 1;
        private static final Schema SCHEMA = new Schema.Parser().parse("""
                {"type": "record", "name": "Labels", "fields": [{"name": "map", "type": {"type": "map", "values": "int"}}]}""");
        private transient Object map = Map.of();

        @Override
        public Schema getSchema() {
            return SCHEMA;
        }

        @Override
        public Object get(int field) {
            return map;
        }

        @Override
        public void put(int field, Object value) {
            map = value;
        }
    }

    private static <T> Serde<T> inMemory(Serde<T> serde) {
        serde.configure(Map.of("schema.registry.url", "mock://"), false);
        return serde;
    }

    private static <T> SchemaSerde<T> of(String format, Class<T> type) {
        return (SchemaSerde<T>) inMemory(format.equals("avro") ? SchemaSerdes.avro(type) : SchemaSerdes.json(type));
    }

    private static <W, R> R convert(W value, Serde<W> writer, Serde<R> reader) {
        return reader.deserializer().deserialize("t", writer.serializer().serialize("t", value));
    }

    private static <T> void assertSameKey(Serde<T> serde, Function<List<String>, T> withEntries) {
        serde.configure(Map.of("schema.registry.url", "mock://"), true);
        assertThat(serde.serializer().serialize("t", withEntries.apply(List.of("q", "a"))))
                .isEqualTo(serde.serializer().serialize("t", withEntries.apply(List.of("a", "q"))));
    }

    private static Map<String, Integer> inOrder(List<String> names) {
        Map<String, Integer> map = new LinkedHashMap<>();
        names.forEach(name -> map.put(name, 1));
        return map;
    }

    @ParameterizedTest
    @ValueSource(strings = {"use.schema.id=7", "use.latest.with.metadata=major", "use.latest.version=true"})
    void aSettingThatWouldHaveNoEffectIsRefused(String setting) {
        String[] parts = setting.split("=", -1);
        var settings = Map.of("schema.registry.url", "mock://", "auto.register.schemas", "true", parts[0], parts[1]);

        assertThatThrownBy(() -> SchemaSerdes.avro(Item.class).configure(settings, false))
                .hasMessageContainingAll(parts[0], "remove");
    }

    @Test
    void theOrderOfAMapDoesNotChangeAnAvroKey() {
        assertSameKey(
                SchemaSerdes.avro(Labels.SCHEMA),
                names -> new GenericRecordBuilder(Labels.SCHEMA)
                        .set("map", inOrder(names))
                        .build());
        assertSameKey(SchemaSerdes.avro(Labels.class), names -> {
            var labels = new Labels();
            labels.put(0, inOrder(names));
            return labels;
        });
    }

    @Test
    void theOrderOfPropertiesDoesNotChangeAJsonKey() {
        assertSameKey(
                SchemaSerdes.json("{}"), names -> JsonFormat.MAPPER.<JsonNode>valueToTree(List.of(inOrder(names))));
    }

    @Test
    void theOrderOfANestedMapDoesNotChangeAProtobufKey() {
        assertSameKey(SchemaSerdes.protobuf(Value.getDescriptor()), names -> {
            Value.Builder value = Value.newBuilder();
            names.forEach(name -> value.getStructValueBuilder().putFields(name, Value.getDefaultInstance()));
            return assertDoesNotThrow(() -> DynamicMessage.parseFrom(
                    Value.getDescriptor(), value.build().toByteArray()));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"avro", "json"})
    void aRecordIsReadAsItWasWrittenAndFitsItsSchema(String format) {
        var basket = new Basket(
                new UUID(1, 2),
                Instant.parse("2026-01-02T03:04:05.000006Z"),
                LocalDate.of(2026, 1, 2),
                List.of(new Item("tea", Size.LARGE, new BigDecimal("1.10"))),
                Map.of("b", 2, "a", 1),
                null,
                7L,
                null,
                0.5,
                true);
        SchemaSerde<Basket> serde = of(format, Basket.class);
        byte[] bytes = serde.serialize("t", basket);
        ParsedSchema schema = MemoryRegistry.INSTANCE.schema(WireFormat.id(bytes));

        byte[] again =
                WireFormat.of(WireFormat.id(bytes), schema.fromJson(schema.toJson(WireFormat.payload(bytes)), null));

        assertThat(serde.deserialize("t", bytes)).isEqualTo(basket);
        assertThat(serde.deserialize("t", again)).isEqualTo(basket);
        assertThat(convert(null, serde, serde)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"avro", "json"})
    void addedFieldsGetTheirDefaults(String format) {
        var before = of(format, First.Order.class);
        var now = of(format, Second.Order.class);

        assertThat(of(format, Extended.Order.class).whyCannotRead(before.storedSchema(), false))
                .isEmpty();
        assertThat(before.whyCannotRead(of(format, Extended.Order.class).storedSchema(), false))
                .isEmpty();
        assertThat(now.whyCannotRead(before.storedSchema(), false))
                .singleElement()
                .asString()
                .contains("removed", "renamed");
        assertThat(now.whyCannotRead(before.storedSchema(), true)).isNotEmpty();
        assertThat(convert(new First.Order(1, "x", Instant.EPOCH), before, now))
                .isEqualTo(new Second.Order(1, Instant.EPOCH, "EUR", List.of(1L), Size.LARGE, null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"avro", "json"})
    void aChangeThatCannotReadOldValuesNamesTheField(String format) {
        var before = of(format, First.Order.class);

        assertThat(of(format, WithoutDefault.Order.class).whyCannotRead(before.storedSchema(), false))
                .singleElement()
                .asString()
                .contains("customer");
        assertThat(of(format, WithOtherMeaning.Order.class).whyCannotRead(before.storedSchema(), false))
                .singleElement()
                .asString()
                .contains("removed");
        assertThatThrownBy(() ->
                        convert(new First.Order(1, "x", Instant.EPOCH), before, of(format, WithoutDefault.Order.class)))
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining("Order.customer");
    }

    @Test
    void plainBytesHaveNoLength() {
        var serde = new AvroSerde<Object>();
        serde.configure(Map.of("schema.registry.url", "mock://"), false);
        ByteBuffer value = ByteBuffer.wrap(new byte[] {2, 7});

        byte[] bytes = serde.serialize("t", new AvroValue(Schema.create(Schema.Type.BYTES), value));

        assertThat(bytes).hasSize(7);
        assertThat(serde.deserialize("t", bytes)).isEqualTo(value);
    }

    @Test
    void storedNumbersMayBeWidenedButNotTruncatedOrRounded() {
        assertThat(total("int64").whyCannotRead(total("int32").storedSchema(), false))
                .isEmpty();
        assertThat(total("int32").whyCannotRead(total("int64").storedSchema(), false))
                .singleElement()
                .asString()
                .containsSubsequence("Total.cents", "int64", "int32");
        assertThat(of("avro", Double.class).whyCannotRead(of("avro", Long.class).storedSchema(), false))
                .hasSize(1);
    }

    @Test
    @SuppressWarnings("unchecked")
    void aMessageWithAFieldOfAnotherTypeIsNotRead() {
        var file = (ProtobufSchema)
                SchemaType.PROTOBUF.parse("syntax = 'proto3'; message Total { int32 cents = 1; }", Map.of());
        Descriptor type = file.message("Total");
        var value = DynamicMessage.newBuilder(type)
                .setField(type.findFieldByNumber(1), 3)
                .build();
        Serde<DynamicMessage> own = inMemory(SchemaSerdes.protobuf(type));

        assertThat(convert(value, own, inMemory((Serde<DynamicMessage>) total("int64")))
                        .getAllFields()
                        .values())
                .containsExactly(3L);
        assertThatThrownBy(() -> convert(value, own, inMemory((Serde<DynamicMessage>) total("double"))))
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining("Total.cents");
    }

    private static SchemaSerde<?> total(String type) {
        var file = (ProtobufSchema)
                SchemaType.PROTOBUF.parse("syntax = 'proto3'; message Total { " + type + " cents = 1; }", Map.of());
        return (SchemaSerde<?>) SchemaSerdes.protobuf(file.message("Total"));
    }

    record Priced(BigDecimal price, long count, double change) {}

    @ParameterizedTest
    @ValueSource(strings = {"19.99", "12345678901234567.890", "1E+3"})
    void aNumberOfJsonIsReadAsAnExactDecimal(String price) {
        Serde<JsonNode> trees = inMemory(SchemaSerdes.json("{}"));
        int id = WireFormat.id(trees.serializer().serialize("t", new DecimalNode(BigDecimal.ONE)));
        byte[] json = ("{\"price\":" + price + ",\"count\":5.0,\"change\":-0.0}").getBytes(StandardCharsets.UTF_8);

        assertThat(of("json", Priced.class).deserialize("t", WireFormat.of(id, json)))
                .isEqualTo(new Priced(new BigDecimal(price), 5, -0.0));
    }

    @Test
    void aJsonTreeKeepsAllDigits() {
        Serde<JsonNode> trees = inMemory(SchemaSerdes.json("{}"));

        assertThat(convert(new DecimalNode(new BigDecimal("12345678901234567.890")), trees, trees))
                .hasToString("12345678901234567.890");
    }

    @Test
    void aRecordReadsTheUnitOfTimeOfItsProducer() {
        Schema foreign = new Schema.Parser().parse("""
                {"type": "record", "name": "Value", "fields": [{"name": "id", "type": "int"},
                 {"name": "time", "type": {"type": "long", "logicalType": "timestamp-millis"}}]}""");
        GenericRecord value = new GenericRecordBuilder(foreign)
                .set("id", 1)
                .set("time", 2_000L)
                .build();

        assertThat(convert(value, inMemory(SchemaSerdes.avro()), of("avro", Second.Order.class))
                        .time())
                .isEqualTo(Instant.ofEpochSecond(2));
        assertThat(convert(value, inMemory(SchemaSerdes.avro(foreign)), inMemory(SchemaSerdes.avro())))
                .isEqualTo(value);
    }

    @Test
    void oldItemsOfAListGetTheirDefaults() {
        record Part(int id) {}
        record Parts(List<Part> all) {}
        Schema now = new Schema.Parser().parse("""
                {"type": "record", "name": "Parts", "fields": [{"name": "all", "type": {"type": "array", "items":
                 {"type": "record", "name": "Part", "fields": [{"name": "id", "type": "int"},
                  {"name": "weight", "type": "double", "default": 1}]}}}]}""");

        assertThat(convert(new Parts(List.of(new Part(7))), of("avro", Parts.class), inMemory(SchemaSerdes.avro(now))))
                .hasToString("{\"all\": [{\"id\": 7, \"weight\": 1.0}]}");
    }

    @Test
    void aGeneratedAvroClassNeedsNoSystemProperty() {
        Node node = new Node();
        node.put(0, new Node());
        Serde<Node> named = new AvroSerde<>();
        named.configure(
                Map.of("schema.registry.url", "mock://", "specific.avro.value.type", Node.class.getName()), false);

        assertThat(convert(node, inMemory(new AvroSerde<>()), named))
                .isEqualTo(node)
                .isInstanceOf(Node.class);
    }

    @Test
    void aProtobufMessageIsSelectedByItsIndexes() {
        Method method = Method.newBuilder().setName("get").build();
        Serde<Method> methods = inMemory(SchemaSerdes.protobuf(Method.class));

        DynamicMessage generic = convert(method, methods, inMemory(SchemaSerdes.protobuf()));

        assertThat(methods.serializer().serialize("t", method)).endsWith(2, 2, 10, 3, 'g', 'e', 't');
        assertThat(convert(generic, inMemory(SchemaSerdes.protobuf()), methods)).isEqualTo(method);
        assertThatThrownBy(() -> convert(method, methods, inMemory(SchemaSerdes.protobuf(Api.class))))
                .hasMessageContaining("it is a google.protobuf.Method");
    }

    @Test
    void onlyValuesThatAreReadBackEqualStayObjects() {
        Predicate<Object> orders = of("avro", First.Order.class).preservedValues();
        Predicate<Object> messages = ((SchemaSerde<Api>) SchemaSerdes.protobuf(Api.class)).preservedValues();
        String half = "\uD83D";

        assertThat(orders)
                .accepts(new First.Order(1, "x", Instant.EPOCH))
                .rejects(
                        new First.Order(1, half, Instant.EPOCH),
                        new First.Order(1, null, Instant.EPOCH),
                        new First.Order(1, "x", Instant.ofEpochSecond(0, 1)));
        assertThat(messages)
                .accepts(Api.newBuilder()
                        .addMethods(Method.newBuilder().setName("x"))
                        .build())
                .rejects(Api.newBuilder()
                        .addMethods(Method.newBuilder().setName(half))
                        .build());
        assertThat(of("avro", Basket.class).preservedValues()).isNull();
        assertThat(of("avro", Node.class).preservedValues()).isNull();
    }

    @Test
    void mistakesNameTheirRemedy() {
        record Tags(Set<String> names) {}

        assertThatThrownBy(() -> SchemaSerdes.avro(Tags.class)).hasMessageContainingAll("Tags.names", "a List");
        assertThatThrownBy(() -> of("avro", Item.class).serialize("t", new Item(null, Size.SMALL, BigDecimal.ONE)))
                .hasMessageContainingAll("Item.name", "@Nullable");
        assertThatThrownBy(() -> SchemaSerdes.avro(String.class).serializer().serialize("t", "a"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("schema.registry.url");
    }

    record Stamped(Instant time) {}

    record Wide(String text, double number) {}

    record Narrow(byte[] text, float number) {}

    interface Other {
        record Stamped(int hour) {}
    }

    record Both(Stamped first, Other.Stamped second) {}

    @Test
    void aTimeIsNotReadInAnotherUnit() {
        Serde<Stamped> micros = inMemory(SchemaSerdes.avro(Stamped.class));
        var value = new Stamped(Instant.ofEpochSecond(1));
        String written = convert(value, micros, inMemory(SchemaSerdes.avro()))
                .getSchema()
                .toString();
        Schema millis = new Schema.Parser().parse(written.replace("micros", "millis"));

        assertThatThrownBy(() -> convert(value, micros, inMemory(SchemaSerdes.avro(millis))))
                .hasMessageContaining("time is timestamp-micros");
    }

    @Test
    void aComponentOfAnotherTypeGetsTheSameValueOrNone() {
        Serde<Wide> wide = inMemory(SchemaSerdes.avro(Wide.class));
        Serde<Narrow> narrow = inMemory(SchemaSerdes.avro(Narrow.class));

        assertThat(convert(new Wide("abcd", 1), wide, narrow).text()).containsExactly('a', 'b', 'c', 'd');
        assertThatThrownBy(() -> convert(new Wide("", 1e300), wide, narrow)).hasMessageContaining("Narrow.number");
    }

    @Test
    void twoRecordsWithOneNameAreNotConfused() {
        assertThatThrownBy(() -> SchemaSerdes.avro(Both.class)).hasMessageContainingAll("Stamped", "rename");
    }
}
