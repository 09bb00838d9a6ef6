package io.splashdam.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.splashdam.schemas.format.RandomPairsTest.Choices;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import tools.jackson.databind.ObjectMapper;

/** protobuf-java decides. Fields with the same number must keep their values, with the documented conversions. */
final class RandomProtobuf implements RandomPairsTest.RandomFormat {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String[] TYPES =
            "int32 int64 uint32 uint64 sint32 sint64 fixed32 sfixed32 fixed64 sfixed64 float double bool string string bytes E E A B"
                    .split(" ");

    @Override
    public String schema(Choices choices) {
        String syntax = choices.pick("syntax", "proto2", "proto3");
        boolean isProto2 = syntax.equals("proto2");
        StringBuilder text = new StringBuilder("syntax = '" + syntax + "'; enum E { Z = 0; "
                + choices.pick("enum", "", "X = 1;", "X = 1; Y = -2;") + " }");
        for (String message : List.of("A", "B")) {
            StringBuilder oneof = new StringBuilder();
            text.append(" message ").append(message).append(" {");
            for (int number = 1; number <= 4; number++) {
                String at = message + number;
                String type = choices.pick(at + "type", TYPES);
                String field = " " + choices.pick(at + "name", "f_", "g") + number + " = " + number + ";";
                switch (choices.pick(
                        at + "form", "absent", "plain", "optional", "required", "repeated", "map", "oneof", "oneof")) {
                    case "plain" ->
                        text.append(isProto2 ? " optional " : " ").append(type).append(field);
                    case "optional" -> text.append(" optional ").append(type).append(field);
                    case "required" ->
                        text.append(isProto2 && !type.matches("A|B") ? " required " : " optional ")
                                .append(type)
                                .append(field);
                    case "repeated" -> text.append(" repeated ").append(type).append(field);
                    case "map" ->
                        text.append(" map<")
                                .append(choices.pick(at + "key", "string", "uint32", "int64"))
                                .append(", ")
                                .append(type)
                                .append(">")
                                .append(field);
                    case "oneof" -> oneof.append(" ").append(type).append(field);
                    default -> {}
                }
            }
            text.append(oneof.isEmpty() ? "" : " oneof o {" + oneof + " }").append(" }");
        }
        return text.toString();
    }

    @Override
    public int writeAndRead(ParsedSchema writer, ParsedSchema reader, SplittableRandom random) throws IOException {
        for (int i = 0; i < 10; i++) {
            String name = i % 2 == 0 ? "A" : "B";
            Message written = message(((ProtobufSchema) writer).message(name), random, 0);
            assertSameValues(
                    written, DynamicMessage.parseFrom(((ProtobufSchema) reader).message(name), written.toByteString()));
            byte[] payload = ByteString.copyFrom(ProtobufSchema.messageIndexes(written.getDescriptorForType()))
                    .concat(written.toByteString())
                    .toByteArray();
            String json = writer.toJson(ByteBuffer.wrap(payload));
            assertThat(JSON.readTree(json))
                    .isEqualTo(JSON.readTree(JsonFormat.printer()
                            .preservingProtoFieldNames()
                            .alwaysPrintFieldsWithNoPresence()
                            .print(written)));
            assertThat(writer.fromJson(json, name)).isEqualTo(payload);
        }
        return 10;
    }

    private static Message message(Descriptor type, SplittableRandom random, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean isNeeded = field.isRequired() || type.getOptions().getMapEntry();
            int count = isNeeded ? 1 : depth > 2 ? 0 : random.nextInt(field.isMapField() ? 2 : 3);
            for (int i = 0; i < count; i++) {
                if (field.isRepeated()) {
                    message.addRepeatedField(field, value(field, random, depth));
                } else {
                    message.setField(field, value(field, random, depth));
                }
            }
        }
        return message.build();
    }

    private static Object value(FieldDescriptor field, SplittableRandom random, int depth) {
        return switch (field.getJavaType()) {
            case INT -> random.nextInt() >> random.nextInt(32);
            case LONG -> random.nextLong() >> random.nextInt(64);
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextDouble();
            case BOOLEAN -> random.nextBoolean();
            case STRING -> "é" + random.nextInt(10);
            case BYTE_STRING -> ByteString.copyFrom(new byte[] {(byte) random.nextInt()});
            case ENUM ->
                field.getEnumType()
                        .getValues()
                        .get(random.nextInt(field.getEnumType().getValues().size()));
            case MESSAGE -> message(field.getMessageType(), random, depth + 1);
        };
    }

    private static void assertSameValues(Message written, Message read) {
        written.getAllFields().forEach((from, value) -> {
            FieldDescriptor to = read.getDescriptorForType().findFieldByNumber(from.getNumber());
            // A closed enum keeps a number that it does not have as an unknown field.
            if (to == null
                    || (to.legacyEnumFieldTreatedAsClosed()
                            && read.getUnknownFields().hasField(to.getNumber()))) {
                return;
            }
            List<?> expected = from.isRepeated() ? (List<?>) value : List.of(value);
            List<?> actual = to.isRepeated() ? (List<?>) read.getField(to) : List.of(read.getField(to));
            if (!to.isRepeated() && expected.size() > 1) {
                // A single field merges all messages, and takes the last of other values.
                expected = last(expected) instanceof Message ? List.of() : List.of(last(expected));
            } else {
                assertThat(actual).hasSameSizeAs(expected);
            }
            for (int i = 0; i < expected.size(); i++) {
                if (expected.get(i) instanceof Message message) {
                    assertSameValues(message, (Message) actual.get(i));
                } else if (from.getType() != FieldDescriptor.Type.SINT64
                        || to.getType() != FieldDescriptor.Type.SINT32) {
                    assertThat(plain(to, actual.get(i)))
                            .as(to.getFullName())
                            .isEqualTo(cast(plain(from, expected.get(i)), to));
                }
            }
        });
    }

    private static Object last(List<?> values) {
        return values.getLast();
    }

    private static Object plain(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> (long) (Integer) value;
            case UINT32, FIXED32 -> Integer.toUnsignedLong((Integer) value);
            case BOOL -> (Boolean) value ? 1L : 0L;
            case ENUM -> (long) ((EnumValueDescriptor) value).getNumber();
            case STRING -> ByteString.copyFromUtf8((String) value);
            default -> value;
        };
    }

    /** Converts as a cast in C++ does. Without validation, Java replaces the bytes of a string that are not UTF-8. */
    private static Object cast(Object value, FieldDescriptor to) {
        return switch (to.getType()) {
            case INT32, SINT32, SFIXED32, ENUM -> (long) ((Long) value).intValue();
            case UINT32, FIXED32 -> (Long) value & 0xffffffffL;
            case BOOL -> (Long) value == 0 ? 0L : 1L;
            case STRING -> ByteString.copyFromUtf8(((ByteString) value).toStringUtf8());
            default -> value;
        };
    }
}
