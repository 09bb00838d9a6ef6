package io.splashdam.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.schemas.format.RandomPairsTest.Choices;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;

/** Both readers of Avro decide, and its own check of compatibility must agree. */
final class RandomAvro implements RandomPairsTest.RandomFormat {
    private static final String[] KINDS = {
        "null", "boolean", "int", "long", "float", "double", "string", "bytes", "enum", "fixed", "array", "map",
        "record", "union", "union"
    };

    @Override
    public String schema(Choices choices) {
        return type(choices, "record", "T").replace('\'', '"');
    }

    private static String type(Choices choices, String kind, String at) {
        String name = choices.pick(at + "name", "'a.%s'", "'a.%s'", "'b.%s'", "'a.N%s'", "'a.N%s','aliases':['%1$s']")
                .formatted(at);
        return switch (kind) {
            case "enum" ->
                "{'type':'enum','name':%s,'symbols':%s}"
                        .formatted(
                                name,
                                choices.pick(
                                        at + "symbols",
                                        "['A']",
                                        "['B','A']",
                                        "['A','B','C']",
                                        "['A','C'],'default':'C'"));
            case "fixed" -> "{'type':'fixed','name':%s,'size':%d}".formatted(name, 1 + choices.pick(at + "size", 2));
            case "array" -> "{'type':'array','items':%s}".formatted(type(choices, kind(choices, at + "i"), at + "i"));
            case "map" -> "{'type':'map','values':%s}".formatted(type(choices, kind(choices, at + "v"), at + "v"));
            case "record" ->
                "{'type':'record','name':%s,'fields':[%s]}".formatted(name, fields(choices, at, name.split(",")[0]));
            case "union" ->
                IntStream.range(0, 3)
                        .mapToObj(i -> kind(choices, at + i).replace("union", "null"))
                        .distinct()
                        .map(branch -> type(choices, branch, at + branch.substring(0, 2)))
                        .collect(Collectors.joining(",", "[", "]"));
            default -> "'" + kind + "'";
        };
    }

    private static String kind(Choices choices, String at) {
        return KINDS[choices.pick(at + "kind", at.length() > 4 ? 10 : KINDS.length)];
    }

    private static String fields(Choices choices, String record, String recordName) {
        List<String> fields = new ArrayList<>();
        for (String name : List.of("x", "y", "z")) {
            String at = record + name;
            String type = switch (choices.pick(at + "form", 8)) {
                case 0, 1 -> "";
                case 2 -> "['null'," + recordName + "],'default':null";
                case 3 ->
                    choices.pick(at + "default", "'int','default':1", "'string','default':'a'", "'long','default':2");
                default -> type(choices, kind(choices, at), at);
            };
            if (!type.isEmpty()) {
                fields.add("{'name':%s,'type':%s}"
                        .formatted(
                                choices.pick(at + "field", "'%s'", "'%s'", "'n%s'", "'n%s','aliases':['%1$s']")
                                        .formatted(name),
                                type));
            }
        }
        return String.join(",", fields);
    }

    @Override
    public int writeAndRead(ParsedSchema writer, ParsedSchema reader, SplittableRandom random) throws IOException {
        Schema written = ((AvroSchema) writer).schema();
        Schema read = ((AvroSchema) reader).schema();
        for (int i = 0; i < 10; i++) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new GenericDatumWriter<>(written)
                    .write(datum(written, random, 0), EncoderFactory.get().directBinaryEncoder(bytes, null));
            GenericData model = new GenericData().setFastReaderEnabled(i % 2 == 0);
            Object value = AvroSchema.read(
                    new GenericDatumReader<>(written, read, model), written, bytes.toByteArray(), 0, bytes.size());
            assertThat(model.validate(read, value)).isTrue();
            String json = writer.toJson(ByteBuffer.wrap(bytes.toByteArray()));
            assertThat(writer.toJson(ByteBuffer.wrap(writer.fromJson(json, null))))
                    .isEqualTo(json);
        }
        if (reader.whyCannotRead(writer).isEmpty()) {
            assertThat(SchemaCompatibility.checkReaderWriterCompatibility(read, written)
                            .getResult()
                            .getIncompatibilities())
                    .isEmpty();
        }
        return 10;
    }

    private static Object datum(Schema type, SplittableRandom random, int depth) {
        return switch (type.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> random.nextInt();
            case LONG -> random.nextLong();
            case FLOAT -> random.nextInt(100) + 0.1f;
            case DOUBLE -> random.nextDouble();
            case STRING -> "é" + random.nextInt(10);
            case BYTES -> ByteBuffer.wrap(new byte[] {(byte) random.nextInt()});
            case FIXED -> new GenericData.Fixed(type, new byte[type.getFixedSize()]);
            case ENUM ->
                new GenericData.EnumSymbol(
                        type,
                        type.getEnumSymbols()
                                .get(random.nextInt(type.getEnumSymbols().size())));
            case ARRAY ->
                IntStream.range(0, random.nextInt(3))
                        .mapToObj(i -> datum(type.getElementType(), random, depth + 1))
                        .toList();
            case MAP ->
                random.nextInt(4) == 0
                        ? Map.of()
                        : Collections.singletonMap("k", datum(type.getValueType(), random, depth + 1));
            case UNION ->
                datum(
                        type.getTypes()
                                .get(
                                        depth > 4
                                                ? 0
                                                : random.nextInt(type.getTypes().size())),
                        random,
                        depth);
            case RECORD -> {
                GenericData.Record record = new GenericData.Record(type);
                type.getFields().forEach(field -> record.put(field.pos(), datum(field.schema(), random, depth + 1)));
                yield record;
            }
        };
    }
}
