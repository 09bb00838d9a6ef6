package io.splashdam.schemas.serde;

import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.SchemaType;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import org.apache.avro.Schema;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes JSON. The schema of a Java record is derived from its {@link Mapping}, and allows no other properties. */
enum JsonFormat implements Format {
    INSTANCE;

    static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** A double would round a number that is only passed on. */
    private static final ObjectReader TREES = MAPPER.readerFor(JsonNode.class)
            .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES);

    private static final ObjectReader OBJECTS = MAPPER.rebuild()
            .addModule(new SimpleModule().addDeserializer(Number.class, new ExactNumbers()))
            .build()
            .readerFor(Object.class);

    /** Reads a fraction with all its digits, because its component may be a {@code BigDecimal}. */
    private static final class ExactNumbers extends ValueDeserializer<Number> {
        @Override
        public Number deserialize(JsonParser in, DeserializationContext context) {
            if (in.hasToken(JsonToken.VALUE_NUMBER_INT)) {
                return in.getNumberValue();
            }
            BigDecimal number = in.getDecimalValue();
            // Only a double has a negative zero.
            return number.signum() == 0 && in.getString().startsWith("-") ? (Number) (-0.0) : number;
        }
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public String title() {
        return "JSON Schema";
    }

    @Override
    public String settingPrefix() {
        return "json";
    }

    @Override
    public Binding bind(Object source) {
        if (!(source instanceof Class<?> type)) {
            SchemaFiles files = SchemaFiles.of(type(), source.toString());
            ParsedSchema parsed = files.parse();
            return new Binding(
                    JsonNode.class,
                    "JSON",
                    files,
                    files,
                    value -> parsed.fromJson(value.toString(), null),
                    this::genericReader,
                    null);
        }
        Mapping mapping = Mapping.of(type, "The value", Set.of());
        ObjectNode schema = MAPPER.createObjectNode().put("$schema", "http://json-schema.org/draft-07/schema#");
        // The reader ignores unknown fields and fills in defaults, so Avro's rules say best what it can read.
        return new Binding(
                type,
                mapping.schema().getFullName(),
                SchemaFiles.of(
                        type(), schema.setAll(jsonSchema(mapping.schema())).toString()),
                SchemaFiles.of(SchemaType.AVRO, mapping.schema().toString()),
                value -> MAPPER.writeValueAsBytes(mapping.toJson().apply(value)),
                writer -> payload -> mapping.read().apply(read(payload, OBJECTS)),
                mapping.preserved());
    }

    private static ObjectNode jsonSchema(Schema avro) {
        if (avro.isUnion()) {
            ObjectNode json =
                    jsonSchema(avro.getTypes().get(avro.getTypes().get(0).isNullable() ? 1 : 0));
            if (json.get("enum") instanceof ArrayNode constants) {
                constants.addNull();
            }
            return json.set(
                    "type", MAPPER.createArrayNode().add(json.get("type")).add("null"));
        }
        ObjectNode json = MAPPER.createObjectNode();
        String logicalType = Objects.toString(avro.getProp("logicalType"), "");
        if (logicalType.matches("date|timestamp-micros")) {
            return json.put("type", "string").put("format", logicalType.equals("date") ? "date" : "date-time");
        }
        switch (avro.getType()) {
            case RECORD -> {
                ObjectNode properties =
                        json.put("title", avro.getName()).put("type", "object").putObject("properties");
                ArrayNode required = json.put("additionalProperties", false).putArray("required");
                avro.getFields().forEach(field -> properties.set(field.name(), jsonSchema(field.schema())));
                avro.getFields().stream()
                        .filter(field -> !field.hasDefaultValue())
                        .forEach(field -> required.add(field.name()));
            }
            case ENUM ->
                avro.getEnumSymbols().forEach(json.put("type", "string").putArray("enum")::add);
            case ARRAY -> json.put("type", "array").set("items", jsonSchema(avro.getElementType()));
            case MAP -> json.put("type", "object").set("additionalProperties", jsonSchema(avro.getValueType()));
            case INT, LONG -> json.put("type", "integer");
            case FLOAT, DOUBLE -> json.put("type", "number");
            case BOOLEAN -> json.put("type", "boolean");
            default -> json.put("type", "string");
        }
        return json;
    }

    @Override
    public Object sourceOf(Object value) {
        return value.getClass();
    }

    @Override
    public Object sorted(Object key) {
        return key instanceof JsonNode
                ? TREES.readTree(MAPPER.writer()
                        .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                        .writeValueAsBytes(key))
                : key;
    }

    @Override
    public Binding.Reader genericReader(ParsedSchema writer) {
        return payload -> read(payload, TREES);
    }

    private static Object read(ByteBuffer payload, ObjectReader reader) {
        return Mapping.expect(Object.class, reader.readValue(payload.array(), payload.position(), payload.remaining()));
    }
}
