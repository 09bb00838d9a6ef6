package io.splashdam.schemas.format;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;
import org.jspecify.annotations.Nullable;

/**
 * The rules of Avro's schema resolution. They also refuse a logical type that would give the same bytes another
 * meaning, such as a decimal with another scale.
 */
final class AvroRules extends Comparison<Schema> {
    private static final Map<Type, List<Type>> PROMOTIONS = Map.of(
            Type.INT, List.of(Type.LONG, Type.FLOAT, Type.DOUBLE),
            Type.LONG, List.of(Type.FLOAT, Type.DOUBLE),
            Type.FLOAT, List.of(Type.DOUBLE),
            Type.STRING, List.of(Type.BYTES),
            Type.BYTES, List.of(Type.STRING));

    private static final Set<List<Type>> WIDENINGS =
            Set.of(List.of(Type.INT, Type.LONG), List.of(Type.INT, Type.DOUBLE), List.of(Type.FLOAT, Type.DOUBLE));

    /** The reader's types by their aliases. {@link Schema#applyAliases} is not used, because it checks defaults. */
    private final Map<String, Schema> byAlias = new HashMap<>();

    private final Level level;
    private final boolean isExact;

    enum Level {
        /** No number has another unit or scale. Avro's reader reports all other differences itself. */
        UNITS,
        /** The rules of a registry. */
        COMPATIBLE,
        /** No value is rounded, or lost by a renamed field. */
        EXACT,
        /** In addition, the reader has all fields. */
        COMPLETE
    }

    private AvroRules(Level level, Steps shared) {
        super(shared);
        this.level = level;
        this.isExact = level == Level.EXACT || level == Level.COMPLETE;
    }

    static List<String> whyCannotRead(
            Schema reader, Collection<Schema> namedTypesOfReader, Schema writer, Level level, Steps shared) {
        AvroRules rules = new AvroRules(level, shared);
        namedTypesOfReader.forEach(type -> type.getAliases().forEach(alias -> rules.byAlias.put(alias, type)));
        rules.follow(reader, writer, FieldPath.ROOT);
        return rules.reasons();
    }

    /** Returns the type whose name the reader gives to a type of the writer. */
    private Schema renamed(Schema writer) {
        boolean isNamed =
                writer.getType() == Type.RECORD || writer.getType() == Type.ENUM || writer.getType() == Type.FIXED;
        return isNamed ? byAlias.getOrDefault(writer.getFullName(), writer) : writer;
    }

    @Override
    void compare(Schema reader, Schema writer, FieldPath path) {
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> follow(reader, branch, path));
            return;
        }
        Schema target = reader.isUnion() ? branchFor(writer, reader) : reader;
        if (level == Level.UNITS && (target == null || !matches(target, writer))) {
            return;
        }
        if (target == null
                || !matches(target, writer)
                || !hasSameMeaning(target, writer)
                || (isExact && !keepsValues(target, writer))) {
            refuseChange(path, describe(target == null ? reader : target), describe(writer));
            return;
        }
        switch (target.getType()) {
            case RECORD -> compareFields(target, writer, path);
            case ARRAY -> follow(target.getElementType(), writer.getElementType(), path.item(""));
            case MAP -> follow(target.getValueType(), writer.getValueType(), path.item(""));
            case ENUM -> compareSymbols(target, writer, path);
            default -> {}
        }
    }

    /** Returns the branch that Avro's reader selects. That reader does not try another branch if this one fails. */
    private @Nullable Schema branchFor(Schema writer, Schema union) {
        Integer sameName = union.getIndexNamed(renamed(writer).getFullName());
        if (sameName != null) {
            return union.getTypes().get(sameName);
        }
        steps.spend(union.getTypes().size());
        List<Schema> branches = union.getTypes().stream()
                .filter(branch -> matches(branch, writer))
                .toList();
        return switch (writer.getType()) {
            case ENUM, FIXED -> null;
            case RECORD -> branches.size() == 1 ? branches.get(0) : null;
            default -> branches.isEmpty() ? null : branches.get(0);
        };
    }

    private boolean matches(Schema reader, Schema writer) {
        if (reader.getType() != writer.getType()) {
            return PROMOTIONS.getOrDefault(writer.getType(), List.of()).contains(reader.getType());
        }
        return reader.getName().equals(renamed(writer).getName())
                && (reader.getType() != Type.FIXED || reader.getFixedSize() == writer.getFixedSize());
    }

    private boolean hasSameMeaning(Schema reader, Schema writer) {
        String readerType = reader.getProp("logicalType");
        String writerType = writer.getProp("logicalType");
        // The bytes of a decimal are not its text.
        return (readerType == null && !("decimal".equals(writerType) && reader.getType() == Type.STRING))
                || writerType == null
                || (writerType.equals(readerType)
                        && number(reader, "scale") == number(writer, "scale")
                        && (level == Level.UNITS || number(reader, "precision") >= number(writer, "precision")));
    }

    /** Avro lets a long become a timestamp or a rounded double, and a string a UUID or bytes. */
    private static boolean keepsValues(Schema reader, Schema writer) {
        return Objects.equals(reader.getProp("logicalType"), writer.getProp("logicalType"))
                && (reader.getType() == writer.getType()
                        || WIDENINGS.contains(List.of(writer.getType(), reader.getType())));
    }

    private static int number(Schema type, String property) {
        return "decimal".equals(type.getProp("logicalType")) && type.getObjectProp(property) instanceof Integer value
                ? value
                : 0;
    }

    private void compareFields(Schema reader, Schema writer, FieldPath path) {
        Map<String, String> newNames = new HashMap<>();
        if (reader.getFullName().equals(renamed(writer).getFullName())) {
            reader.getFields().forEach(field -> field.aliases().forEach(alias -> newNames.put(alias, field.name())));
        }
        steps.spend((long) newNames.size()
                + reader.getFields().size()
                + writer.getFields().size());
        Map<String, Schema.Field> written = new HashMap<>();
        for (Schema.Field field : writer.getFields()) {
            String name = newNames.getOrDefault(field.name(), field.name());
            if (written.put(name, field) != null) {
                refuse(path.field(name).says("matches two fields in the writer's schema, because of its aliases"));
            }
        }
        reader.getFields().forEach(field -> compareField(field, written.get(field.name()), path.field(field.name())));
        if (isExact) {
            refuseRenaming(reader, written.keySet(), path);
        }
    }

    /** A renamed field with a default is compatible, but loses its values. */
    private void refuseRenaming(Schema reader, Set<String> written, FieldPath path) {
        Optional<String> removed = written.stream()
                .filter(name -> reader.getField(name) == null)
                .sorted()
                .findFirst();
        Optional<Schema.Field> added = reader.getFields().stream()
                .filter(field -> field.hasDefaultValue() && !written.contains(field.name()))
                .findFirst();
        if (removed.isPresent() && level == Level.COMPLETE) {
            refuse(path.field(removed.get()).says("is missing in the reader's schema, so its values would be lost"));
        } else if (removed.isPresent() && added.isPresent()) {
            refuse(path.field(removed.get())
                    .says("is gone, and " + added.get().name()
                            + " is new; if it was renamed, its values would be lost"));
        }
    }

    private void compareField(Schema.Field field, Schema.@Nullable Field written, FieldPath path) {
        if (written != null) {
            follow(field.schema(), written.schema(), path);
        } else if (level != Level.UNITS && !field.hasDefaultValue()) {
            refuse(path.says("is missing in the writer's schema, and has no default in the reader's"));
        } else if (level != Level.UNITS && !AvroFromJson.hasValidDefault(field, steps)) {
            refuse(path.says("is missing in the writer's schema, and has an invalid default in the reader's"));
        }
    }

    private void compareSymbols(Schema reader, Schema writer, FieldPath path) {
        steps.spend(writer.getEnumSymbols().size());
        for (String symbol : writer.getEnumSymbols()) {
            if (level == Level.COMPLETE && !reader.hasEnumSymbol(symbol)) {
                refuse(path.says("can be " + Json.shorten(symbol) + ", but the reader's enum lacks this symbol"));
            } else if (level != Level.UNITS && !reader.hasEnumSymbol(symbol) && reader.getEnumDefault() == null) {
                refuse(path.says("can be " + Json.shorten(symbol)
                        + " in the writer's schema, but the reader's enum has neither this symbol nor a default"));
            }
        }
    }

    static String describe(Schema type) {
        String plain = switch (type.getType()) {
            case UNION ->
                String.join(
                        " or ",
                        type.getTypes().stream()
                                .limit(10)
                                .map(AvroRules::describe)
                                .toList());
            case RECORD, ENUM -> type.getType().getName() + " " + type.getFullName();
            case FIXED -> "fixed " + type.getFullName() + " of " + type.getFixedSize() + " bytes";
            default -> type.getName();
        };
        String logical = Objects.requireNonNullElse(type.getProp("logicalType"), plain);
        return Json.shorten(
                logical.equals("decimal")
                        ? "decimal(" + number(type, "precision") + ", " + number(type, "scale") + ")"
                        : logical);
    }
}
