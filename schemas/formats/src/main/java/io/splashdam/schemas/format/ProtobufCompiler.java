package io.splashdam.schemas.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Turns a file and its references, as texts or descriptors in Base64, into linked descriptors. */
final class ProtobufCompiler {
    static final int MAX_FIELD_NUMBER = (1 << 29) - 1;

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=\\r\\n]*+");
    private static final Pattern KEY_TYPE = Pattern.compile("TYPE_(.*(32|64)|BOOL|STRING)");

    private final ProtobufSymbols symbols;
    private final Map<String, FileDescriptor> references = new HashMap<>();

    ProtobufCompiler(ProtobufSymbols symbols) {
        this.symbols = symbols;
    }

    ProtobufSymbols symbols() {
        return symbols;
    }

    static boolean isBase64(String text) {
        return BASE64.matcher(text.strip()).matches();
    }

    void addReference(String name, String text) {
        try {
            // Options only work with the library's own descriptor.proto.
            if (!ProtobufImports.isOfLibrary(name)) {
                references.put(name, compile(name, text));
            }
        } catch (RuntimeException e) {
            throw InvalidSchemaException.of(e, name);
        }
    }

    FileDescriptor compile(String name, String submitted) {
        require(!submitted.isBlank(), "The schema is empty.");
        // A registry stores the text, so a descriptor is only valid if its text is.
        String text =
                isBase64(submitted) ? ProtobufPrinter.print(link(name, decode(submitted)), symbols, false) : submitted;
        // Custom options and the types of fields need the symbols of the file itself, which the first pass provides.
        FileDescriptor first = link(name, ProtobufParser.parse(text, null, ""));
        return link(name, ProtobufParser.parse(text, symbols, first.getPackage()));
    }

    private static FileDescriptorProto decode(String base64) {
        try {
            return FileDescriptorProto.parseFrom(Base64.getMimeDecoder().decode(base64)).toBuilder()
                    .clearSourceCodeInfo()
                    .build();
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new InvalidSchemaException(
                    "The schema is neither the text of a Protobuf file nor its descriptor in Base64.");
        }
    }

    private FileDescriptor link(String name, FileDescriptorProto file) {
        check(file.toBuilder().clearName().build(), 0);
        require(Set.copyOf(file.getDependencyList()).size() == file.getDependencyCount(), "A file is imported twice.");
        FileDescriptor[] imports =
                file.getDependencyList().stream().map(this::imported).toArray(FileDescriptor[]::new);
        try {
            FileDescriptor linked =
                    FileDescriptor.buildFrom(file.toBuilder().setName(name).build(), imports);
            symbols.add(linked);
            return linked;
        } catch (DescriptorValidationException e) {
            throw new InvalidSchemaException("The schema is invalid at " + Json.firstLine(e));
        }
    }

    private FileDescriptor imported(String name) {
        FileDescriptor file = references.containsKey(name) ? references.get(name) : ProtobufImports.find(name);
        if (file == null) {
            throw new InvalidSchemaException(
                    "The schema imports " + Json.shorten(name) + ", but has no reference with this name.");
        }
        return file;
    }

    /** Checks the length of all names, and those rules of protoc that protobuf-java leaves out. */
    private static void check(Message element, int scopeChars) {
        int chars = scopeChars;
        // The name precedes the members, because it has a lower number.
        for (var part : element.getAllFields().entrySet()) {
            if (Set.of("name", "package").contains(part.getKey().getName()) && part.getValue() instanceof String name) {
                chars += name.length() + 1;
                SchemaType.requireShortName(chars);
            } else if (part.getValue() instanceof List<?> members) {
                for (Object member : members) {
                    if (member instanceof Message child) {
                        check(child, chars);
                    }
                }
            }
        }
        if (element instanceof DescriptorProto message) {
            checkFields(message);
        } else if (element instanceof FieldDescriptorProto field
                && !field.getType().name().matches("TYPE_(STRING|BYTES)")) {
            SchemaType.requireAtMost(Json.MAX_DIGITS, field.getDefaultValue().length(), "digits in a default");
        }
    }

    private static void checkFields(DescriptorProto message) {
        TreeMap<Integer, String> names = new TreeMap<>();
        Set<String> reservedNames = Set.copyOf(message.getReservedNameList());
        for (FieldDescriptorProto field : message.getFieldList()) {
            String name = "The field " + message.getName() + "." + field.getName();
            int number = field.getNumber();
            require(
                    number <= MAX_FIELD_NUMBER && number / 1000 != 19,
                    name + " has a number that Protobuf does not allow.");
            require(!reservedNames.contains(field.getName()), name + " has a reserved name.");
            names.put(number, name);
        }
        for (DescriptorProto.ReservedRange range : message.getReservedRangeList()) {
            var first = names.ceilingEntry(range.getStart());
            if (first != null && first.getKey() < range.getEnd()) {
                throw new InvalidSchemaException(first.getValue() + " has a reserved number.");
            }
        }
        if (message.getOptions().getMapEntry()) {
            List<FieldDescriptorProto> fields = message.getFieldList();
            boolean isEntry = fields.stream()
                            .map(FieldDescriptorProto::getNumber)
                            .toList()
                            .equals(List.of(1, 2))
                    && fields.stream().noneMatch(field -> field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED)
                    && KEY_TYPE.matcher(fields.get(0).getType().name()).matches();
            require(
                    isEntry,
                    "The map entry " + message.getName() + " needs an integer, bool or string as key, and a value.");
        }
    }

    private static void require(boolean isValid, String problem) {
        if (!isValid) {
            throw new InvalidSchemaException(problem);
        }
    }
}
