package io.splashdam.schemas.format;

import io.splashdam.schemas.format.AvroRules.Level;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.avro.NameValidator;
import org.apache.avro.ParseContext;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.SchemaResolver;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A schema of Avro. Invalid names and defaults are accepted, because existing registries contain them. Such defaults are refused
 * where they would be used.
 */
public final class AvroSchema implements ParsedSchema {
    private static final List<String> CLASS_PROPERTIES = List.of("java-class", "java-key-class", "java-element-class");

    private final Schema schema;
    private final Map<String, Schema> namedTypes = new HashMap<>();
    private final Map<String, String> references;
    private final String text;
    private final String identity;
    private final Map<String, String> rowTypes;

    // Only the deprecated method prints a schema without the types of its references.
    @SuppressWarnings("deprecation")
    private AvroSchema(String submitted, Map<String, String> references) {
        Parsed parsed = Parsed.of(submitted, references, false);
        this.references = new LinkedHashMap<>(references);
        collectNamedTypes(parsed.schema(), 0);
        long values = 0;
        for (Schema type : namedTypes.values()) {
            values = countMandatoryValues(type, 0, values);
        }
        this.text = parsed.schema().toString(parsed.referencedTypes(), false);
        this.identity = Json.sorted(Json.readSchema(text));
        boolean mayNameClasses =
                !references.isEmpty() || CLASS_PROPERTIES.stream().anyMatch(text::contains);
        this.schema = mayNameClasses ? Parsed.of(submitted, references, true).schema() : parsed.schema();
        this.rowTypes = RowTypes.OfAvro.fields(schema);
    }

    static ParsedSchema parse(String text, Map<String, String> references) {
        try {
            return new AvroSchema(text, references);
        } catch (RuntimeException e) {
            throw InvalidSchemaException.of(e, "");
        }
    }

    // Types that refer to each other by name can be much deeper than their JSON, and Avro walks them recursively.
    private void collectNamedTypes(Schema type, int depth) {
        SchemaType.requireAtMost(Json.MAX_DEPTH, depth, "levels");
        List<Schema> children = switch (type.getType()) {
            case RECORD ->
                namedTypes.putIfAbsent(type.getFullName(), type) == null
                        ? type.getFields().stream().map(Schema.Field::schema).toList()
                        : List.of();
            case ENUM, FIXED -> {
                namedTypes.put(type.getFullName(), type);
                yield List.of();
            }
            case ARRAY -> List.of(type.getElementType());
            case MAP -> List.of(type.getValueType());
            case UNION -> type.getTypes();
            default -> List.of();
        };
        children.forEach(child -> collectNamedTypes(child, depth + 1));
    }

    // Avro's reader creates records and fixed values before it reads a byte of them.
    private static long countMandatoryValues(Schema type, int depth, long counted) {
        SchemaType.requireAtMost(Json.MAX_DEPTH, depth, "levels of records that are not optional");
        long count = counted + 1 + (type.getType() == Schema.Type.FIXED ? type.getFixedSize() : 0);
        SchemaType.requireAtMost(SchemaType.MAX_CHARS, count, "values or fixed bytes that are not optional");
        if (type.getType() == Schema.Type.RECORD) {
            for (Schema.Field field : type.getFields()) {
                count = countMandatoryValues(field.schema(), depth + 1, count);
            }
        }
        return count;
    }

    /**
     * Reads a whole payload with one of Avro's readers. Use this method if the reader may have another schema than the
     * writer: Avro 1.12.2 checks the length of an array or map against the size of the <i>reader's</i> items, and so
     * refuses valid data after a field was added to the items.
     *
     * @throws IOException if the payload was not written with the writer's schema
     */
    public static <T> T read(DatumReader<T> reader, Schema writer, byte[] bytes, int offset, int length)
            throws IOException {
        try {
            return readAll(reader, bytes, offset, length);
        } catch (EOFException e) {
            // The direct decoder checks no lengths, so the writer's own schema checks them first.
            readAll(
                    new GenericDatumReader<>(writer, writer, new GenericData().setFastReaderEnabled(false)),
                    bytes,
                    offset,
                    length);
            return reader.read(
                    null,
                    DecoderFactory.get().directBinaryDecoder(new ByteArrayInputStream(bytes, offset, length), null));
        }
    }

    private static <T> T readAll(DatumReader<T> reader, byte[] bytes, int offset, int length) throws IOException {
        BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, offset, length, null);
        try {
            T value = reader.read(null, in);
            if (!in.isEnd()) {
                throw new IOException("Bytes are left after the end of the value.");
            }
            return value;
        } catch (StackOverflowError e) {
            // Avro's readers have no limit on the depth of a recursive record.
            throw new IOException("The value has too many levels.");
        }
    }

    /**
     * Returns Avro's object, in which all references are resolved. The caller must not change it. It lacks properties
     * such as {@code java-class}, for which Avro's readers would load a class.
     */
    public Schema schema() {
        return schema;
    }

    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public ParsedSchema normalized() {
        return parse(identity, references);
    }

    @Override
    public String serialized() {
        return text;
    }

    @Override
    public String resolvedIdentity() {
        // Avro's compiler adds this property with stringType=String.
        return Json.sorted(Json.readSchema(schema.toString()
                .replace(",\"avro.java.string\":\"String\"", "")
                .replace("{\"type\":\"string\"}", "\"string\"")));
    }

    @Override
    public void requirePortableNames() {
        for (Schema type : namedTypes.values()) {
            requirePortable(type.getName());
            switch (type.getType()) {
                case RECORD -> type.getFields().forEach(field -> requirePortable(field.name()));
                case ENUM -> type.getEnumSymbols().forEach(AvroSchema::requirePortable);
                default -> {}
            }
        }
    }

    private static void requirePortable(String name) {
        if (!NameValidator.UTF_VALIDATOR.validate(name).isOK()) {
            throw new InvalidSchemaException("The name '" + Json.shorten(name)
                    + "' must begin with a letter or _, followed by these or digits.");
        }
    }

    /** Throws if a decimal has another scale or a time another unit, which Avro's readers ignore. */
    public static void requireSameUnits(Schema reader, Schema writer) {
        Comparison.requireNone(AvroRules.whyCannotRead(reader, List.of(), writer, Level.UNITS, Steps.forComparisons()));
    }

    @Override
    public UnaryOperator<byte[]> converterFrom(ParsedSchema writer, String message) {
        Comparison.requireNone(compare(writer, Level.COMPLETE, Steps.forComparisons()));
        Schema written = ((AvroSchema) writer).schema;
        var model = new GenericData().setFastReaderEnabled(false);
        var in = new GenericDatumReader<>(written, schema, model);
        var out = new GenericDatumWriter<>(schema, model);
        return payload -> {
            try (var bytes = new ByteArrayOutputStream()) {
                Object value = read(in, written, payload, 0, payload.length);
                out.write(value, EncoderFactory.get().directBinaryEncoder(bytes, null));
                return bytes.toByteArray();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    @Override
    public List<String> whyCannotRead(ParsedSchema writer, Steps shared) {
        return compare(writer, Level.COMPATIBLE, shared);
    }

    @Override
    public List<String> whyCannotReadExactly(ParsedSchema writer) {
        return compare(writer, Level.EXACT, Steps.forComparisons());
    }

    private List<String> compare(ParsedSchema writer, Level level, Steps shared) {
        return writer instanceof AvroSchema other
                ? AvroRules.whyCannotRead(schema, namedTypes.values(), other.schema, level, shared)
                : Comparison.otherFormat(this, writer);
    }

    @Override
    public String toJson(ByteBuffer payload) {
        return AvroToJson.convert(schema, payload, false);
    }

    @Override
    public String toRow(ByteBuffer payload) {
        return AvroToJson.convert(schema, payload, true);
    }

    @Override
    public Map<String, String> rowTypes(ByteBuffer payload) {
        return rowTypes;
    }

    @Override
    public byte[] fromJson(String json, @Nullable String message) {
        return AvroFromJson.convert(schema, json);
    }

    @Override
    public byte[] fromCells(String json, @Nullable String message) {
        return fromJson(AvroCells.typed(schema, json), message);
    }

    /** Avro walks the schema once for each named type, and resolves a name before its definition by recursion. */
    private static final class LimitedContext extends ParseContext {
        private static final int MAX_TYPES_TIMES_CHARS = 1_000_000_000;

        private final Set<String> undefined = new HashSet<>();
        private final int maxTypes;
        private int types;

        LimitedContext(int chars) {
            super(NameValidator.NO_VALIDATION);
            maxTypes = MAX_TYPES_TIMES_CHARS / Math.max(1, chars);
        }

        @Override
        public void put(Schema type) {
            SchemaType.requireAtMost(maxTypes, ++types, "named types, which is the limit for its size");
            super.put(type);
        }

        @Override
        public Schema find(String name, String namespace) {
            Schema type = super.find(name, namespace);
            if (SchemaResolver.isUnresolvedSchema(type)) {
                undefined.add(SchemaResolver.getUnresolvedSchemaName(type));
                SchemaType.requireAtMost(
                        Json.MAX_DEPTH, undefined.size(), "types that are used before their definition");
            }
            return type;
        }
    }

    private record Parsed(Schema schema, List<Schema> referencedTypes) {
        static Parsed of(String text, Map<String, String> references, boolean removesClasses) {
            int chars = text.length()
                    + references.values().stream().mapToInt(String::length).sum();
            Schema.Parser parser = new Schema.Parser(new LimitedContext(chars)).setValidateDefaults(false);
            references.forEach((name, reference) -> parse(parser, name, reference, removesClasses));
            List<Schema> referencedTypes = new ArrayList<>(parser.getTypes().values());
            return new Parsed(parse(parser, "", text, removesClasses), referencedTypes);
        }

        private static Schema parse(Schema.Parser parser, String name, String text, boolean removesClasses) {
            try {
                JsonNode tree = Json.readSchema(text);
                limitNamesAndRemoveClasses(tree);
                String json = removesClasses ? tree.toString() : text;
                // Only parse resolves names, and it does so for all texts that the parser has seen.
                return name.isEmpty() ? parser.parse(json) : parser.parseInternal(json);
            } catch (RuntimeException e) {
                throw InvalidSchemaException.of(e, name);
            }
        }

        private static void limitNamesAndRemoveClasses(JsonNode tree) {
            if (tree instanceof ObjectNode type && type.has("type")) {
                SchemaType.requireShortName(type.path("namespace").asString("").length()
                        + type.path("name").asString("").length());
                type.remove(CLASS_PROPERTIES);
            }
            tree.forEach(Parsed::limitNamesAndRemoveClasses);
        }
    }
}
