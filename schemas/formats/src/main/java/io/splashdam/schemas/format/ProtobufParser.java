package io.splashdam.schemas.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Parses proto2, proto3 and the editions 2023 and 2024 into the descriptor that protoc creates
 * (docs/internals/design/schemas.md).
 */
final class ProtobufParser {
    private static final Map<String, Type> SCALARS =
            EnumSet.complementOf(EnumSet.of(Type.TYPE_GROUP, Type.TYPE_MESSAGE, Type.TYPE_ENUM)).stream()
                    .collect(Collectors.toMap(
                            type -> type.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT), type -> type));

    /** With this cost, a file has at most 25,000 parts of options. */
    private static final int STEPS_PER_OPTION = 40;

    private final Steps steps = new Steps(0);
    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    private final ProtobufTokens in;
    private final @Nullable ProtobufSymbols symbols;

    /** The full name of the package or message that is being parsed. */
    private String scope;

    private ProtobufParser(String text, @Nullable ProtobufSymbols symbols, String packageName) {
        this.scope = packageName;
        this.in = new ProtobufTokens(text);
        this.symbols = symbols;
    }

    /**
     * Parses a file. Without symbols, custom options are skipped and the names of types stay as they are written.
     *
     * @param packageName from the pass without symbols, because the package also applies to the statements before it
     */
    static FileDescriptorProto parse(String text, @Nullable ProtobufSymbols symbols, String packageName) {
        ProtobufParser parser = new ProtobufParser(text, symbols, packageName);
        parser.syntax();
        try {
            while (!parser.in.isAt("")) {
                parser.topLevelStatement();
            }
        } catch (Steps.Exhausted e) {
            throw parser.in.error("The file has too many options");
        }
        return parser.file.build();
    }

    private void syntax() {
        boolean isEdition = in.accept("edition");
        if (isEdition || in.accept("syntax")) {
            in.expect("=");
            String version = (isEdition ? "edition " : "syntax ") + in.string();
            switch (version) {
                case "syntax proto2" -> {}
                case "syntax proto3" -> file.setSyntax("proto3");
                case "edition 2023" -> file.setSyntax("editions").setEdition(Edition.EDITION_2023);
                case "edition 2024" -> file.setSyntax("editions").setEdition(Edition.EDITION_2024);
                default ->
                    throw in.error("The " + Json.shorten(version)
                            + " is not supported; use proto2, proto3, or edition 2023 or 2024");
            }
            in.expect(";");
        }
    }

    private void topLevelStatement() {
        if (in.accept("package")) {
            if (file.hasPackage()) {
                throw in.error("The package must be declared only once");
            }
            scope = in.name();
            file.setPackage(scope);
            in.expect(";");
        } else if (in.accept("import")) {
            if (in.accept("public")) {
                file.addPublicDependency(file.getDependencyCount());
            } else if (in.accept("weak")) {
                file.addWeakDependency(file.getDependencyCount());
            }
            if (file.getEdition() == Edition.EDITION_2024 && in.accept("option")) {
                file.addOptionDependency(in.string());
            } else {
                file.addDependency(in.string());
            }
            in.expect(";");
        } else if (isAtType()) {
            type(file::addMessageTypeBuilder, file::addEnumTypeBuilder);
        } else if (in.accept("service")) {
            service(file.addServiceBuilder());
        } else if (in.accept("extend")) {
            extend(file::addExtension);
        } else if (!acceptOption(file::getOptionsBuilder) && !in.accept(";")) {
            throw in.unexpected("a message or another declaration");
        }
    }

    private boolean isAtType() {
        boolean hasVisibility = file.getEdition() == Edition.EDITION_2024 && (in.isAt("export") || in.isAt("local"));
        return hasVisibility || in.isAt("message") || in.isAt("enum");
    }

    private void type(Supplier<DescriptorProto.Builder> messages, Supplier<EnumDescriptorProto.Builder> enums) {
        SymbolVisibility visibility = in.accept("export")
                ? SymbolVisibility.VISIBILITY_EXPORT
                : in.accept("local") ? SymbolVisibility.VISIBILITY_LOCAL : null;
        if (in.accept("enum")) {
            enumeration(visibility == null ? enums.get() : enums.get().setVisibility(visibility));
        } else {
            in.expect("message");
            message(visibility == null ? messages.get() : messages.get().setVisibility(visibility));
        }
    }

    private void message(DescriptorProto.Builder message) {
        String outer = scope;
        scope = qualified(scope, message.setName(in.identifier()).getName());
        // This also limits the depth of the recursion.
        SchemaType.requireShortName(scope.length());
        block(message::getOptionsBuilder, () -> member(message));
        scope = outer;
        // An optional field of proto3 is the only member of a oneof. These follow the declared ones.
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) {
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName((field.getName().startsWith("_") ? "X" : "_") + field.getName());
            }
        }
    }

    private void member(DescriptorProto.Builder message) {
        if (isAtType()) {
            type(message::addNestedTypeBuilder, message::addEnumTypeBuilder);
        } else if (in.accept("extend")) {
            extend(message::addExtension);
        } else if (in.accept("oneof")) {
            int index = message.getOneofDeclCount();
            var oneof = message.addOneofDeclBuilder().setName(in.identifier());
            block(
                    oneof::getOptionsBuilder,
                    () -> message.addField(
                            field(FieldDescriptorProto.newBuilder().setOneofIndex(index), null)));
        } else if (in.accept("reserved")) {
            reserved(
                    message::addReservedName,
                    ProtobufCompiler.MAX_FIELD_NUMBER,
                    (first, last) ->
                            message.addReservedRangeBuilder().setStart(first).setEnd(last + 1));
        } else if (in.accept("extensions")) {
            ranges(
                    ProtobufCompiler.MAX_FIELD_NUMBER,
                    (first, last) ->
                            message.addExtensionRangeBuilder().setStart(first).setEnd(last + 1));
            // The options of a range only concern protoc, which removes them from generated code.
            optionsInBrackets(() -> option(DescriptorProto.ExtensionRange.newBuilder()::getOptionsBuilder));
        } else {
            message.addField(field(FieldDescriptorProto.newBuilder(), message));
        }
    }

    private void extend(Consumer<FieldDescriptorProto.Builder> extensions) {
        String extendee = in.name();
        block(
                null,
                () -> extensions.accept(field(FieldDescriptorProto.newBuilder().setExtendee(extendee), null)));
    }

    /** Parses a field. The owner receives the entry of a map, and is null where maps are not allowed. */
    private FieldDescriptorProto.Builder field(
            FieldDescriptorProto.Builder field, DescriptorProto.@Nullable Builder owner) {
        boolean hasLabel = !field.hasOneofIndex() && label(field);
        String type = in.name();
        if (type.equals("map") && owner != null && !hasLabel && in.accept("<")) {
            type = mapEntry(field, owner.addNestedTypeBuilder());
        } else if (type.equals("group") && !file.hasSyntax()) {
            throw in.error("Groups are not supported; use a nested message");
        } else if (!hasLabel && !field.hasOneofIndex() && !file.hasSyntax()) {
            throw in.error("A field of proto2 must be optional, required or repeated; declare the syntax for proto3");
        } else {
            field.setName(in.identifier());
        }
        in.expect("=");
        FieldDescriptor linked = complete(field.setNumber(in.integer()), type, scope);
        optionsInBrackets(() -> fieldOption(field));
        if (linked != null
                && linked.hasDefaultValue()
                && field.getType() != Type.TYPE_STRING
                && field.getType() != Type.TYPE_BYTES) {
            field.setDefaultValue(ProtobufPrinter.value(linked, linked.getDefaultValue()));
        }
        return field;
    }

    private boolean label(FieldDescriptorProto.Builder field) {
        if (in.accept("repeated")) {
            field.setLabel(Label.LABEL_REPEATED);
        } else if (in.isAt("required") ? file.hasSyntax() : in.isAt("optional") && file.hasEdition()) {
            throw in.unexpected("a label that " + file.getSyntax() + " allows");
        } else if (in.accept("required")) {
            field.setLabel(Label.LABEL_REQUIRED);
        } else if (in.accept("optional")) {
            field.setLabel(Label.LABEL_OPTIONAL);
            if (file.hasSyntax()) {
                field.setProto3Optional(true);
            }
        }
        return field.hasLabel();
    }

    private String mapEntry(FieldDescriptorProto.Builder field, DescriptorProto.Builder entry) {
        String key = in.name();
        in.expect(",");
        String value = in.name();
        in.expect(">");
        field.setLabel(Label.LABEL_REPEATED).setName(in.identifier());
        entry.setName(entryName(field.getName())).getOptionsBuilder().setMapEntry(true);
        complete(entry.addFieldBuilder().setName("key").setNumber(1), key, qualified(scope, entry.getName()));
        complete(entry.addFieldBuilder().setName("value").setNumber(2), value, qualified(scope, entry.getName()));
        return entry.getName();
    }

    /** Sets what protoc sets for each field, and returns the field of the first pass. */
    private @Nullable FieldDescriptor complete(FieldDescriptorProto.Builder field, String type, String owner) {
        field.setLabel(field.getLabel()).setJsonName(jsonName(field.getName()));
        FieldDescriptor linked = symbols == null
                ? null
                : field.hasExtendee()
                        ? symbols.extension(qualified(owner, field.getName()))
                        : Objects.requireNonNull(symbols.message(owner)).findFieldByName(field.getName());
        if (SCALARS.containsKey(type)) {
            field.setType(SCALARS.get(type));
        } else if (linked == null) {
            field.setTypeName(type);
        } else {
            field.setType(linked.getType() == FieldDescriptor.Type.ENUM ? Type.TYPE_ENUM : Type.TYPE_MESSAGE);
            field.setTypeName(ProtobufPrinter.typeName(linked));
        }
        if (linked != null && linked.isExtension()) {
            field.setExtendee("." + linked.getContainingType().getFullName());
        }
        return linked;
    }

    private void fieldOption(FieldDescriptorProto.Builder field) {
        if (in.accept("json_name")) {
            in.expect("=");
            field.setJsonName(in.string());
        } else if (in.accept("default")) {
            if (file.getSyntax().equals("proto3")) {
                throw in.error("The field " + field.getName() + " has a default, which proto3 does not allow");
            }
            in.expect("=");
            field.setDefaultValue(
                    switch (field.getType()) {
                        case TYPE_STRING -> in.string();
                        case TYPE_BYTES -> TextFormat.escapeBytes(in.bytes());
                        case TYPE_FLOAT, TYPE_DOUBLE -> in.floating();
                        default -> in.value(0);
                    });
        } else {
            option(field::getOptionsBuilder);
        }
    }

    private void enumeration(EnumDescriptorProto.Builder type) {
        type.setName(in.identifier());
        block(type::getOptionsBuilder, () -> {
            if (in.accept("reserved")) {
                reserved(
                        type::addReservedName,
                        Integer.MAX_VALUE,
                        (first, last) ->
                                type.addReservedRangeBuilder().setStart(first).setEnd(last));
                return;
            }
            var value = type.addValueBuilder().setName(in.identifier());
            in.expect("=");
            value.setNumber(in.integer());
            if (type.getValueCount() == 1
                    && value.getNumber() != 0
                    && file.getSyntax().equals("proto3")) {
                throw in.error("The first value of the enum " + type.getName() + " must be 0 in proto3");
            }
            optionsInBrackets(() -> option(value::getOptionsBuilder));
        });
    }

    private void service(ServiceDescriptorProto.Builder service) {
        service.setName(in.identifier());
        block(service::getOptionsBuilder, () -> {
            in.expect("rpc");
            var method = service.addMethodBuilder().setName(in.identifier());
            method.setInputType(parameter(method::setClientStreaming));
            in.expect("returns");
            method.setOutputType(parameter(method::setServerStreaming));
            if (!in.accept(";")) {
                block(method::getOptionsBuilder, () -> in.expect("option"));
            }
        });
    }

    private String parameter(Consumer<Boolean> isStreaming) {
        in.expect("(");
        if (in.accept("stream")) {
            isStreaming.accept(true);
        }
        String type = in.name();
        in.expect(")");
        String fullName = symbols == null ? null : resolve(type, symbols::message);
        return fullName == null ? type : "." + fullName;
    }

    private void reserved(Consumer<String> names, int max, BiConsumer<Integer, Integer> ranges) {
        if (in.isAtNumber()) {
            ranges(max, ranges);
        } else {
            do {
                names.accept(file.hasEdition() ? in.identifier() : in.string());
            } while (in.accept(","));
        }
        in.expect(";");
    }

    private void ranges(int max, BiConsumer<Integer, Integer> ranges) {
        do {
            int first = in.integer();
            ranges.accept(first, !in.accept("to") ? first : in.accept("max") ? max : in.integer());
        } while (in.accept(","));
    }

    private void block(@Nullable Supplier<Message.Builder> options, Runnable statement) {
        in.expect("{");
        while (!in.accept("}")) {
            if (!in.accept(";") && (options == null || !acceptOption(options))) {
                statement.run();
            }
        }
    }

    /** Parses the rest of a statement. */
    private void optionsInBrackets(Runnable option) {
        if (in.accept("[")) {
            do {
                option.run();
            } while (in.accept(","));
            in.expect("]");
        }
        in.expect(";");
    }

    private boolean acceptOption(Supplier<Message.Builder> options) {
        boolean isOption = in.accept("option");
        if (isOption) {
            option(options);
            in.expect(";");
        }
        return isOption;
    }

    /** Parses {@code (a).b = 1} as {@code [a] { b: 1 }}. Skips an undeclared custom option, which affects no record. */
    private void option(Supplier<Message.Builder> options) {
        List<String> path = new ArrayList<>();
        boolean isKnown = true;
        do {
            if (in.accept("(")) {
                String name = in.name();
                String fullName = symbols == null ? null : resolve(name, symbols::extension);
                isKnown &= fullName != null;
                path.add("[" + fullName + "]");
                in.expect(")");
            } else {
                path.add(in.identifier());
            }
        } while (in.accept("."));
        in.expect("=");
        String text = String.join(" { ", path) + ": " + in.value(path.size()) + " }".repeat(path.size() - 1);
        long parts = 1 + text.chars().filter(c -> c == '{' || c == '<').count();
        steps.spend(parts * (STEPS_PER_OPTION + scope.length() / 4 + (symbols == null ? 0 : symbols.mostOneofs() / 8)));
        try {
            // A value can name extensions in brackets.
            if (isKnown && (symbols != null || !text.contains("["))) {
                TextFormat.merge(
                        text,
                        symbols == null ? ExtensionRegistry.getEmptyRegistry() : symbols.extensions(),
                        options.get());
            }
        } catch (TextFormat.ParseException e) {
            throw in.error("The option " + Json.shorten(text) + " is unknown or has an invalid value");
        }
    }

    /** Returns the full name of a symbol, from the innermost scope that has it. */
    private @Nullable String resolve(String name, Function<String, @Nullable Object> lookup) {
        boolean isAbsolute = name.startsWith(".");
        for (String at = isAbsolute ? "" : scope; ; at = at.substring(0, Math.max(0, at.lastIndexOf('.')))) {
            String fullName = qualified(at, isAbsolute ? name.substring(1) : name);
            if (lookup.apply(fullName) != null) {
                return fullName;
            } else if (at.isEmpty()) {
                return null;
            }
        }
    }

    private static String qualified(String scope, String name) {
        return scope.isEmpty() ? name : scope + "." + name;
    }

    static String entryName(String field) {
        return jsonName("_" + field) + "Entry";
    }

    static String jsonName(String field) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < field.length(); i++) {
            char c = field.charAt(i);
            if (c != '_') {
                name.append(i > 0 && field.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
            }
        }
        return name.toString();
    }
}
