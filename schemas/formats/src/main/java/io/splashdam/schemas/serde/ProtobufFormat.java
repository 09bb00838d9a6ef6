package io.splashdam.schemas.serde;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.splashdam.schemas.client.BoundedCache;
import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.ProtobufSchema;
import io.splashdam.schemas.format.SchemaType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Writes the indexes of a message in its file, and then the message. */
enum ProtobufFormat implements Format {
    INSTANCE;

    /** The parser refuses messages that are nested 100 times. */
    private static final int MAX_KEPT_DEPTH = 32;

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public String title() {
        return "Protobuf";
    }

    @Override
    public String settingPrefix() {
        return "specific.protobuf";
    }

    @Override
    public Binding bind(Object source) {
        Message prototype = source instanceof Descriptor dynamic
                ? DynamicMessage.getDefaultInstance(dynamic)
                : prototype((Class<?>) source);
        Descriptor type = prototype.getDescriptorForType();
        List<SchemaFiles.File> files = new ArrayList<>();
        addFile(type.getFile(), "", files);
        var schema = new SchemaFiles(type(), files);
        byte[] indexes = ProtobufSchema.messageIndexes(type);
        var fields = new BoundedCache<Descriptor, List<FieldDescriptor>>();
        Predicate<Object> preserved = value -> prototype.getClass().isInstance(value)
                && ((Message) value).isInitialized()
                && isPreserved((Message) value, fields, 0);
        return new Binding(
                prototype.getClass(),
                type.getFullName(),
                schema,
                schema,
                value -> write(indexes, type, (Message) value),
                writer -> reader((ProtobufSchema) writer, prototype),
                source instanceof Descriptor ? null : preserved);
    }

    private static Message prototype(Class<?> type) {
        try {
            return (Message) type.getMethod("getDefaultInstance").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Expected a generated Protobuf class, but found " + type.getName(), e);
        }
    }

    private static void addFile(FileDescriptor file, String name, List<SchemaFiles.File> files) {
        List<String> imports = new ArrayList<>();
        for (FileDescriptor imported : file.getDependencies()) {
            if (!ProtobufSchema.isBuiltIn(imported.getName())) {
                imports.add(imported.getName());
                if (files.stream().noneMatch(each -> each.name().equals(imported.getName()))) {
                    addFile(imported, imported.getName(), files);
                }
            }
        }
        files.add(new SchemaFiles.File(name, ProtobufSchema.of(file).text(), imports));
    }

    private static byte[] write(byte[] indexes, Descriptor type, Message message) throws IOException {
        if (!message.getDescriptorForType().equals(type) || !message.isInitialized()) {
            throw new IOException("the message has another descriptor than its serde, or lacks required fields: "
                    + message.findInitializationErrors());
        }
        byte[] bytes = Arrays.copyOf(indexes, indexes.length + message.getSerializedSize());
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, indexes.length, bytes.length - indexes.length);
        // Equal keys need equal bytes, also if they contain maps.
        out.useDeterministicSerialization();
        message.writeTo(out);
        return bytes;
    }

    private static Binding.Reader reader(ProtobufSchema writer, Message prototype) {
        var misfits = new BoundedCache<Descriptor, List<String>>();
        return payload -> {
            List<String> reasons = misfits.get(
                    writer.readMessageIndexes(payload), written -> misfits(prototype.getDescriptorForType(), written));
            if (!reasons.isEmpty()) {
                throw new IOException(reasons.get(0));
            }
            return prototype.getParserForType().parseFrom(payload);
        };
    }

    /** The parser accepts the bytes of any message, and skips fields of other types without an error. */
    private static List<String> misfits(Descriptor expected, Descriptor written) {
        return nameInFile(written).equals(nameInFile(expected))
                ? ProtobufSchema.whyMisreads(expected, written)
                : List.of("it is a " + written.getFullName() + ", and not a " + expected.getFullName());
    }

    private static String nameInFile(Descriptor type) {
        return type.getContainingType() == null
                ? type.getName()
                : nameInFile(type.getContainingType()) + "." + type.getName();
    }

    /** Messages are immutable, but UTF-8 does not preserve each string, and a map is read in the order of its keys. */
    private static boolean isPreserved(
            Message message, BoundedCache<Descriptor, List<FieldDescriptor>> fields, int depth) {
        if (depth == MAX_KEPT_DEPTH || message.getDescriptorForType().isExtendable()) {
            return false;
        }
        for (FieldDescriptor field : fields.get(message.getDescriptorForType(), ProtobufFormat::stringsAndMessages)) {
            boolean isNested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            List<?> values = field.isRepeated()
                    ? (List<?>) message.getField(field)
                    : isNested && !message.hasField(field) ? List.of() : List.of(message.getField(field));
            if (field.isMapField() && values.size() > 1) {
                return false;
            }
            for (Object value : values) {
                if (isNested
                        ? !isPreserved((Message) value, fields, depth + 1)
                        : !Binding.isPreserved((String) value)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static List<FieldDescriptor> stringsAndMessages(Descriptor type) {
        return type.getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.STRING
                        || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .toList();
    }

    @Override
    public Object sourceOf(Object value) {
        return value instanceof DynamicMessage dynamic ? dynamic.getDescriptorForType() : value.getClass();
    }

    /** Deterministic serialization sorts only the maps of generated classes. */
    @Override
    public Object sorted(Object key) {
        if (!(key instanceof DynamicMessage message)) {
            return key;
        }
        DynamicMessage.Builder copy = message.toBuilder();
        message.getAllFields()
                .forEach((field, value) -> copy.setField(
                        field,
                        field.isRepeated()
                                ? items(field, (List<?>) value).stream()
                                        .map(this::sorted)
                                        .toList()
                                : sorted(value)));
        return copy.buildPartial();
    }

    private static Collection<?> items(FieldDescriptor field, List<?> items) {
        if (!field.isMapField()) {
            return items;
        }
        FieldDescriptor key = field.getMessageType().findFieldByNumber(1);
        Map<Object, Object> byKey = new TreeMap<>();
        items.forEach(entry -> byKey.put(((Message) entry).getField(key), entry));
        return byKey.values();
    }

    @Override
    public Binding.Reader genericReader(ParsedSchema writer) {
        return payload -> DynamicMessage.getDefaultInstance(((ProtobufSchema) writer).readMessageIndexes(payload))
                .getParserForType()
                .parseFrom(payload);
    }
}
