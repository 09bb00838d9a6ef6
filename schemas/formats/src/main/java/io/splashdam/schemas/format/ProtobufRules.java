package io.splashdam.schemas.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FieldDescriptor.Type;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rules for Protobuf. Messages are matched by name, and fields by number.
 *
 * <p>These changes are incompatible:
 *
 * <ul>
 *   <li>another package, or a removed message
 *   <li>a field that becomes required, a removed required field, or a removed value of the enum of a required field
 *   <li>another encoding or message type of a field. The types int32, int64, uint32, uint64, bool and enums share one encoding
 *   <li>bytes that become a string which must be UTF-8, as in proto3
 *   <li>a number that becomes or stops being repeated
 *   <li>a removed member of a oneof, or two independent fields that end up in one oneof
 * </ul>
 */
final class ProtobufRules extends Comparison<Descriptor> {
    private static final Set<List<Type>> WIDENINGS = Set.of(
            List.of(Type.INT32, Type.INT64),
            List.of(Type.UINT32, Type.INT64),
            List.of(Type.UINT32, Type.UINT64),
            List.of(Type.SINT32, Type.SINT64));

    /** Each level includes the ones before it. */
    enum Level {
        /** No field has a type that the reader would skip or misread. */
        FIELDS,
        /** The rules of a registry, which also cover names, required fields and oneofs. */
        COMPATIBLE,
        /** No value is truncated, and no field has another number. */
        EXACT,
        /** No field is missing. */
        COMPLETE
    }

    private final Level level;

    private ProtobufRules(Level level, Steps shared) {
        super(shared);
        this.level = level;
    }

    static List<String> whyMisreads(Descriptor reader, Descriptor writer, Level level) {
        ProtobufRules rules = new ProtobufRules(level, Steps.forComparisons());
        rules.follow(reader, writer, FieldPath.ROOT.field(reader.getName()));
        return rules.reasons();
    }

    static List<String> whyCannotRead(FileDescriptor reader, FileDescriptor writer, Level level, Steps shared) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of("The package is '" + writer.getPackage() + "' in the writer's schema, and '"
                    + reader.getPackage() + "' in the reader's.");
        }
        ProtobufRules rules = new ProtobufRules(level, shared);
        Map<String, Descriptor> known = ProtobufSymbols.messages(reader).stream()
                .collect(Collectors.toMap(Descriptor::getFullName, message -> message));
        for (Descriptor written : ProtobufSymbols.messages(writer)) {
            Descriptor read = known.get(written.getFullName());
            if (written.getOptions().getMapEntry()) {
                continue;
            }
            if (read == null) {
                rules.refuse("The message " + written.getFullName() + " is missing in the reader's schema.");
            } else {
                String name =
                        written.getFullName().substring(writer.getPackage().length());
                rules.follow(read, written, FieldPath.ROOT.field(name.startsWith(".") ? name.substring(1) : name));
            }
        }
        return rules.reasons();
    }

    @Override
    void compare(Descriptor reader, Descriptor writer, FieldPath path) {
        steps.spend((long) reader.getFields().size() + writer.getFields().size());
        for (FieldDescriptor written : writer.getFields()) {
            FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
            if (read != null) {
                compareField(read, written, path.field(read.getName()));
            }
        }
        if (level != Level.FIELDS) {
            comparePresence(reader, writer, path);
        }
    }

    private boolean isExact() {
        return level == Level.EXACT || level == Level.COMPLETE;
    }

    private void comparePresence(Descriptor reader, Descriptor writer, FieldPath path) {
        for (FieldDescriptor written : writer.getFields()) {
            if (reader.findFieldByNumber(written.getNumber()) != null) {
                continue;
            }
            if (isExact() && reader.findFieldByName(written.getName()) != null) {
                refuse(path.field(written.getName()).says("has another number, so its values would be lost"));
            } else if (level == Level.COMPLETE) {
                refuse(path.field(written.getName())
                        .says("is missing in the reader's schema, so its values would be lost"));
            } else if (written.isRequired()) {
                refuse(path.field(written.getName())
                        .says("is required in the writer's schema, and is missing in the reader's"));
            } else if (written.getRealContainingOneof() != null) {
                refuse(path.field(written.getName())
                        .says("is in a oneof in the writer's schema, and is missing in the reader's"));
            }
        }
        for (FieldDescriptor read : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
            if (read.isRequired() && (written == null || !written.isRequired())) {
                refuse(path.field(read.getName()).says("is required in the reader's schema, but not in the writer's"));
            }
        }
        reader.getRealOneofs().forEach(oneof -> compareOneof(oneof, writer, path));
    }

    private void compareField(FieldDescriptor reader, FieldDescriptor writer, FieldPath path) {
        boolean isNumber = writer.getLiteType().isPackable();
        if (encoding(reader) != encoding(writer)
                || (isExact() && !keepsValues(reader, writer))
                || (isNumber && reader.isRepeated() != writer.isRepeated())
                || (writer.getType() == Type.BYTES && reader.needsUtf8Check())
                || (writer.getJavaType() == JavaType.MESSAGE
                        && level != Level.FIELDS
                        && !isSameMessage(reader, writer))) {
            refuseChange(path, describe(reader), describe(writer));
        } else if (writer.getJavaType() == JavaType.MESSAGE) {
            follow(reader.getMessageType(), writer.getMessageType(), path);
        } else if (level != Level.FIELDS
                && reader.isRequired()
                && reader.legacyEnumFieldTreatedAsClosed()
                && !hasAllValues(reader, writer)) {
            // The reader would treat the field as absent, and reject the whole message.
            refuse(path.says(
                    "is required, and can have a value in the writer's schema that the reader's enum does not have"));
        }
    }

    /** Protobuf lets an int64 become an int32, and a list of strings a single one. */
    private static boolean keepsValues(FieldDescriptor reader, FieldDescriptor writer) {
        return reader.isRepeated() == writer.isRepeated()
                && (reader.getType() == writer.getType()
                        || WIDENINGS.contains(List.of(writer.getType(), reader.getType())));
    }

    /** Returns one type for all types that Protobuf's documentation calls compatible. */
    private static Type encoding(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, UINT32, UINT64, BOOL, ENUM -> Type.INT64;
            case SINT32 -> Type.SINT64;
            case SFIXED32 -> Type.FIXED32;
            case SFIXED64 -> Type.FIXED64;
            case STRING -> Type.BYTES;
            default -> field.getType();
        };
    }

    // The name of an entry changes with the name of its map.
    private static boolean isSameMessage(FieldDescriptor reader, FieldDescriptor writer) {
        return (reader.isMapField() && writer.isMapField())
                || reader.getMessageType()
                        .getFullName()
                        .equals(writer.getMessageType().getFullName());
    }

    private boolean hasAllValues(FieldDescriptor reader, FieldDescriptor writer) {
        return writer.legacyEnumFieldTreatedAsClosed()
                && writer.getEnumType().getValues().stream().allMatch(value -> {
                    steps.spend(1);
                    return reader.getEnumType().findValueByNumber(value.getNumber()) != null;
                });
    }

    private void compareOneof(OneofDescriptor oneof, Descriptor writer, FieldPath path) {
        List<FieldDescriptor> written = oneof.getFields().stream()
                .map(field -> writer.findFieldByNumber(field.getNumber()))
                .filter(Objects::nonNull)
                .toList();
        for (int i = 1; i < written.size(); i++) {
            OneofDescriptor former = written.get(i).getContainingOneof();
            if (former == null || !former.equals(written.get(0).getContainingOneof())) {
                refuse(path.field(written.get(i).getName())
                        .says("shares a oneof with " + written.get(0).getName()
                                + " in the reader's schema, but the writer can set both"));
            }
        }
    }

    private static String describe(FieldDescriptor field) {
        String type = ProtobufPrinter.typeName(field).replaceFirst("^\\.", "");
        return field.isMapField() ? "a map" : field.isRepeated() ? "repeated " + type : type;
    }
}
