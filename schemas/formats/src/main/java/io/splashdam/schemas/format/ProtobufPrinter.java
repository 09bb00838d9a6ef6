package io.splashdam.schemas.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions.OptionRetention;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Prints a descriptor as a Protobuf file. The text does not depend on the file's name, on the spelling of types, or on
 * the order of imports, options and fields.
 */
final class ProtobufPrinter {
    private static final int MAX_OPTIONS_BYTES = 65_536;

    private final StringBuilder out = new StringBuilder();
    private final FileDescriptorProto file;
    private final ProtobufSymbols symbols;
    private final boolean isAsGenerated;
    private String indent = "";

    private ProtobufPrinter(FileDescriptorProto file, ProtobufSymbols symbols, boolean isAsGenerated) {
        this.isAsGenerated = isAsGenerated;
        this.file = file;
        this.symbols = symbols;
    }

    /** @param isAsGenerated leaves out the options that protoc removes from generated classes */
    static String print(FileDescriptor file, ProtobufSymbols symbols, boolean isAsGenerated) {
        ProtobufPrinter printer = new ProtobufPrinter(file.toProto(), symbols, isAsGenerated);
        printer.header();
        file.getMessageTypes().forEach(printer::message);
        file.getEnumTypes().forEach(printer::enumeration);
        file.getExtensions().forEach(printer::extension);
        file.getServices().forEach(printer::service);
        return printer.out.toString();
    }

    private void header() {
        line(
                file.getSyntax().equals("editions")
                        ? "edition = " + quote(file.getEdition().name().replace("EDITION_", "")) + ";"
                        : "syntax = " + quote(file.getSyntax().isEmpty() ? "proto2" : file.getSyntax()) + ";");
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        IntStream.range(0, file.getDependencyCount())
                .mapToObj(i ->
                        (file.getPublicDependencyList().contains(i) ? "public " : "") + quote(file.getDependency(i)))
                .sorted()
                .forEach(name -> line("import " + name + ";"));
        file.getOptionDependencyList().stream().sorted().forEach(name -> line("import option " + quote(name) + ";"));
        optionStatements(file.getOptions());
    }

    private static String keyword(SymbolVisibility visibility) {
        return switch (visibility) {
            case VISIBILITY_EXPORT -> "export ";
            case VISIBILITY_LOCAL -> "local ";
            case VISIBILITY_UNSET -> "";
        };
    }

    private void message(Descriptor message) {
        DescriptorProto proto = message.toProto();
        block(keyword(proto.getVisibility()) + "message " + message.getName(), proto.getOptions(), () -> {
            proto.getReservedRangeList().forEach(range -> range("reserved", range.getStart(), range.getEnd() - 1));
            proto.getReservedNameList().forEach(this::reservedName);
            fieldsAndMessages(message);
            message.getEnumTypes().forEach(this::enumeration);
            proto.getExtensionRangeList().forEach(range -> range("extensions", range.getStart(), range.getEnd() - 1));
            message.getExtensions().forEach(this::extension);
        });
    }

    /** A map also declares a nested message. The other nested messages keep their indexes among these entries. */
    private void fieldsAndMessages(Descriptor message) {
        Set<Descriptor> entries = message.getFields().stream()
                .filter(ProtobufPrinter::isMap)
                .map(FieldDescriptor::getMessageType)
                .collect(Collectors.toSet());
        Deque<Descriptor> nested = new ArrayDeque<>(message.getNestedTypes());
        Set<OneofDescriptor> printed = new HashSet<>();
        for (FieldDescriptor field : byNumber(message.getFields())) {
            OneofDescriptor oneof = field.getRealContainingOneof();
            if (isMap(field)) {
                for (Descriptor next = nested.remove(); !entries.contains(next); next = nested.remove()) {
                    message(next);
                }
            }
            if (oneof == null) {
                field(field);
            } else if (printed.add(oneof)) {
                block(
                        "oneof " + oneof.getName(),
                        oneof.toProto().getOptions(),
                        () -> byNumber(oneof.getFields()).forEach(this::field));
            }
        }
        nested.forEach(this::message);
    }

    private static List<FieldDescriptor> byNumber(List<FieldDescriptor> fields) {
        return fields.stream()
                .sorted(Comparator.comparingInt(FieldDescriptor::getNumber))
                .toList();
    }

    private static boolean isMap(FieldDescriptor field) {
        return field.isMapField()
                && !field.isExtension()
                && field.getContainingType().equals(field.getMessageType().getContainingType())
                && field.getMessageType().getName().equals(ProtobufParser.entryName(field.getName()));
    }

    private void field(FieldDescriptor field) {
        List<String> options = new ArrayList<>();
        if (field.hasDefaultValue()) {
            options.add("default = " + value(field, field.getDefaultValue()));
        }
        if (!field.getJsonName().isEmpty() && !field.getJsonName().equals(ProtobufParser.jsonName(field.getName()))) {
            options.add("json_name = " + quote(field.getJsonName()));
        }
        options.addAll(options(field.toProto().getOptions()));
        List<FieldDescriptor> entry = isMap(field) ? field.getMessageType().getFields() : List.of();
        String type = entry.isEmpty()
                ? label(field) + typeName(field)
                : "map<" + typeName(entry.get(0)) + ", " + typeName(entry.get(1)) + ">";
        numbered(type + " " + field.getName(), field.getNumber(), options);
    }

    private String label(FieldDescriptor field) {
        FieldDescriptorProto proto = field.toProto();
        if (proto.getType() == FieldDescriptorProto.Type.TYPE_GROUP) {
            throw new InvalidSchemaException(
                    "The field " + field.getFullName() + " is a group, which is not supported.");
        }
        boolean isProto2 = file.getSyntax().isEmpty() || file.getSyntax().equals("proto2");
        return switch (proto.getLabel()) {
            case LABEL_REPEATED -> "repeated ";
            case LABEL_REQUIRED -> "required ";
            case LABEL_OPTIONAL -> proto.getProto3Optional() || (isProto2 && !proto.hasOneofIndex()) ? "optional " : "";
        };
    }

    static String typeName(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> "." + field.getMessageType().getFullName();
            case ENUM -> "." + field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private void enumeration(EnumDescriptor type) {
        block(
                keyword(type.toProto().getVisibility()) + "enum " + type.getName(),
                type.toProto().getOptions(),
                () -> {
                    type.toProto()
                            .getReservedRangeList()
                            .forEach(range -> range("reserved", range.getStart(), range.getEnd()));
                    type.toProto().getReservedNameList().forEach(this::reservedName);
                    type.toProto()
                            .getValueList()
                            .forEach(
                                    value -> numbered(value.getName(), value.getNumber(), options(value.getOptions())));
                });
    }

    private void extension(FieldDescriptor field) {
        block(
                "extend ." + field.getContainingType().getFullName(),
                DescriptorProto.getDefaultInstance(),
                () -> field(field));
    }

    private void service(ServiceDescriptor service) {
        block("service " + service.getName(), service.toProto().getOptions(), () -> {
            for (MethodDescriptor method : service.getMethods()) {
                String input = (method.isClientStreaming() ? "stream ." : ".")
                        + method.getInputType().getFullName();
                String output = (method.isServerStreaming() ? "stream ." : ".")
                        + method.getOutputType().getFullName();
                block(
                        "rpc " + method.getName() + "(" + input + ") returns (" + output + ")",
                        method.toProto().getOptions(),
                        () -> {});
            }
        });
    }

    private void range(String keyword, int first, int last) {
        line(keyword + " " + first + (last == first ? "" : " to " + last) + ";");
    }

    private void reservedName(String name) {
        line("reserved " + (file.hasEdition() && name.matches("\\w+") ? name : quote(name)) + ";");
    }

    private void numbered(String declaration, int number, List<String> options) {
        line(declaration + " = " + number + (options.isEmpty() ? "" : " [" + String.join(", ", options) + "]") + ";");
    }

    private void block(String head, Message options, Runnable body) {
        String outer = indent;
        line((outer.isEmpty() ? "\n" : "") + head + " {");
        indent += "  ";
        optionStatements(options);
        body.run();
        indent = outer;
        line("}");
    }

    private void optionStatements(Message options) {
        options(options).forEach(option -> line("option " + option + ";"));
    }

    private List<String> options(Message options) {
        SchemaType.requireAtMost(MAX_OPTIONS_BYTES, options.getSerializedSize(), "bytes of options in one place");
        List<String> printed = new ArrayList<>();
        try {
            // Custom options are unknown fields until they are parsed with their declarations.
            var parser =
                    DiscardUnknownFieldsParser.wrap(DynamicMessage.getDefaultInstance(options.getDescriptorForType())
                            .getParserForType());
            Message parsed = parser.parsePartialFrom(options.toByteString(), symbols.extensions());
            (isAsGenerated ? withoutSourceOptions(parsed) : parsed)
                    .getAllFields()
                    .forEach((field, values) -> {
                        String name = field.isExtension() ? "(" + field.getFullName() + ")" : field.getName();
                        for (Object value : values instanceof List<?> list ? list : List.of(values)) {
                            printed.add(name + " = " + value(field, value));
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return printed;
    }

    private static Message withoutSourceOptions(Message options) {
        Message.Builder kept = options.toBuilder();
        options.getAllFields().forEach((field, value) -> {
            Object rest = value instanceof Message nested ? withoutSourceOptions(nested) : value;
            if (field.getOptions().getRetention() == OptionRetention.RETENTION_SOURCE
                    || (rest instanceof Message nested && nested.getSerializedSize() == 0)) {
                kept.clearField(field);
            } else {
                kept.setField(field, rest);
            }
        });
        return kept.buildPartial();
    }

    static String value(FieldDescriptor field, Object value) {
        if (value instanceof Message message) {
            return "{ "
                    + TextFormat.printer()
                            .emittingSingleLine(true)
                            .printToString(message)
                            .strip() + " }";
        } else if (value instanceof Float || value instanceof Double) {
            return value.toString()
                    .replace("Infinity", "inf")
                    .replace("NaN", "nan")
                    .replaceFirst("\\.0$", "");
        }
        StringBuilder text = new StringBuilder();
        try {
            TextFormat.printer().printFieldValue(field, value, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static String quote(String text) {
        return '"' + TextFormat.escapeBytes(ByteString.copyFromUtf8(text)) + '"';
    }

    private void line(String text) {
        out.append(indent).append(text).append('\n');
        SchemaType.requireAtMost(SchemaType.MAX_CHARS_WITH_REFERENCES, out.length(), "characters with qualified names");
    }
}
