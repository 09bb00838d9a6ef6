package io.splashdam.pipeline.internal.fingerprint;

import io.splashdam.pipeline.internal.fingerprint.ReachedCode.StaticField;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/**
 * Describes the values that a topology has been given: its windows and limits, and the variables and fields that its
 * functions use. It calls no code of the user, except for static initializers. Used once, by one thread.
 */
final class CapturedValues {
    private static final int MAX_DEPTH = 200;
    private static final String LAMBDA = "$$Lambda";
    private static final String STREAMS = "io.splashdam.streams.";

    /** The objects of these packages describe operators. Other objects of Splashdam are clients with state. */
    private static final Pattern OPERATORS = Pattern.compile("io[.]splashdam[.](state|streams[.]"
            + "(kstream|pattern|processor|serde|state|engine[.](async|delay|dsl|operator|processor|serde|stores|time|topology)))"
            + "[.].*");

    /** The graph leads to all other nodes, and the declared types include those of other applications. */
    private static final Pattern SKIPPED =
            Pattern.compile(".*[.]engine[.]\\w+[.](Graph|TopologyBuilder|TaggedCodec|DeclaredTypes)");

    /** Says what holds an object, which decides how much of it counts. */
    private enum Holder {
        /** Its texts and flags are names and details that may differ in the next release. */
        ENGINE,
        FUNCTION,
        /** The function that has built the topology may also have captured the settings of other parts. */
        DEFINITION
    }

    private final UserClasses classes;
    private final Effects effects;
    private final FoundCode found = new FoundCode();
    private final Map<Object, String> described = new IdentityHashMap<>();
    private final Set<Object> partsOfNode = Collections.newSetFromMap(new IdentityHashMap<>());
    private int depth;

    CapturedValues(UserClasses classes, Effects effects) {
        this.classes = classes;
        this.effects = effects;
    }

    /** Returns the classes and lambdas of the objects that have been described. */
    FoundCode found() {
        return found;
    }

    /** Describes a node or a store. */
    String ofEngine(@Nullable Object part) {
        partsOfNode.clear();
        return text(part, Holder.ENGINE);
    }

    /** Describes the values of static fields, which other code may have assigned. */
    String ofStatics(Collection<StaticField> fields) {
        StringBuilder text = new StringBuilder();
        for (StaticField each : fields) {
            if (!mayHaveOwnValue(each)) {
                continue;
            }
            try {
                Field field = classes.load(each.owner().name).getDeclaredField(each.field().name);
                if (!effects.isState(field)) {
                    text.append("\nvalue ").append(text(read(field, null), Holder.FUNCTION));
                }
            } catch (NoSuchFieldException e) {
                throw new IllegalStateException("Expected the class file of the loaded " + each.owner().name, e);
            }
        }
        return text.toString();
    }

    /** Reading a field initializes its class, which should not happen for a client of a database, for example. */
    private boolean mayHaveOwnValue(StaticField each) {
        UserField field = each.field();
        if (field.constant() != null || field.isSynthetic() || field.has(AccessFlag.ENUM)) {
            return false;
        }
        if (Body.withCallees(List.of(each.initializer())).stream().anyMatch(body -> body.isUnrepeatable)) {
            return false;
        }
        if (!field.has(AccessFlag.FINAL) || !field.descriptor.startsWith("L")) {
            return true;
        }
        String name = field.descriptor.substring(1, field.descriptor.length() - 1);
        return name.matches("java/(lang|math|time|util)/.*") || classes.find(name) != null;
    }

    /** Describes the variables of the function that has built the topology. Must be called last. */
    String ofDefinition(@Nullable Object definition) {
        if (definition == null) {
            return "";
        }
        described.clear();
        return "\ndefinition " + fields(definition, Holder.DEFINITION);
    }

    private String text(@Nullable Object value, Holder holder) {
        if (holder == Holder.ENGINE && (value == null || value instanceof String || value instanceof Boolean)) {
            return "";
        }
        if (value == null || depth == MAX_DEPTH) {
            return "null ";
        }
        String plain = PlainValues.text(value);
        if (plain != null) {
            return plain + " ";
        }
        depth++;
        try {
            return ofObject(value, holder);
        } finally {
            depth--;
        }
    }

    private String ofObject(Object value, Holder holder) {
        if (value instanceof Enum<?> constant) {
            return className(constant.getDeclaringClass()) + constant.name() + " ";
        } else if (value instanceof Class<?> type) {
            return className(type) + " ";
        }
        Class<?> type = value.getClass();
        if (isOfUser(type) || type.getName().startsWith("kotlin.jvm.internal.Ref$")) {
            return once(value, holder == Holder.DEFINITION ? holder : Holder.FUNCTION);
        } else if (type.getName().startsWith("io.splashdam.") || value instanceof Serdes.WrapperSerde) {
            return holder == Holder.DEFINITION ? "" : ofOperator(value);
        } else if (value instanceof Optional<?> optional) {
            return text(optional.orElse(null), holder);
        } else if (holder == Holder.DEFINITION) {
            return "";
        } else if (holder == Holder.ENGINE && (value instanceof Collection || value instanceof Map || type.isArray())) {
            return partsOfNode.add(value) && !isConcurrent(type) ? elements(value, holder) : "";
        }
        return once(value, Holder.FUNCTION);
    }

    private String className(Class<?> type) {
        if (classes.contains(type)) {
            found.addType(type);
            return type.getSimpleName();
        }
        return type.getName().startsWith("io.splashdam.") ? "" : type.getName();
    }

    private boolean isOfUser(Class<?> type) {
        return classes.find(host(type)) != null;
    }

    /** Returns the class that has created a lambda, or the one that a proxy extends, or else the class itself. */
    private static String host(Class<?> type) {
        String name = UserClasses.nameOf(type);
        if (type.isHidden() && name.contains(LAMBDA)) {
            return name.substring(0, name.indexOf(LAMBDA));
        }
        return PlainValues.isGenerated(type) ? host(Objects.requireNonNull(type.getSuperclass())) : name;
    }

    /** Describes an object once. A reference back to it has a fixed text. */
    private String once(Object value, Holder holder) {
        String known = described.putIfAbsent(value, "cycle ");
        if (known != null) {
            return known;
        }
        String text = CodeFingerprint.hash(contents(value, holder)) + " ";
        described.put(value, text);
        return text;
    }

    private String contents(Object value, Holder holder) {
        Class<?> type = value.getClass();
        if (isOfUser(type)) {
            addCode(type, holder);
            return (PlainValues.isGenerated(type) ? "" : type.getSimpleName()) + fields(value, holder);
        } else if (type.getName().startsWith("kotlin.jvm.internal.Ref$")) {
            // This object holds a variable that a lambda of Kotlin has captured.
            return fields(value, holder);
        } else if (isConstantContainer(value)) {
            return elements(value, holder);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return text(entry.getKey(), holder) + text(entry.getValue(), holder);
        } else if (value instanceof Comparator<?> comparator && type.getName().startsWith("java.")) {
            return elements(PlainValues.partsOf(comparator), holder);
        } else if (type.getName().startsWith("java.util.function.") && type.getDeclaredFields().length > 0) {
            found.addHiddenLambdas();
        }
        return PlainValues.className(value);
    }

    private void addCode(Class<?> type, Holder holder) {
        // A definition has called the code that it needs.
        if (holder == Holder.DEFINITION) {
            return;
        }
        if (type.isHidden()) {
            found.addLambda(host(type), type);
        } else {
            found.addType(classes.load(host(type)));
        }
    }

    /** Describes an object of Splashdam by the values in it, so that its own structure can change. */
    private String ofOperator(Object value) {
        String name = host(value.getClass()).replace('/', '.');
        boolean describesOperator = OPERATORS.matcher(name).matches() || value instanceof Serdes.WrapperSerde;
        if (!describesOperator || SKIPPED.matcher(value.getClass().getName()).matches() || !partsOfNode.add(value)) {
            return "";
        }
        boolean isOfDsl = name.startsWith(STREAMS + "kstream.") || name.startsWith(STREAMS + "pattern.");
        Holder holder = isOfDsl ? Holder.FUNCTION : Holder.ENGINE;
        StringBuilder text = new StringBuilder();
        for (Field field : instanceFields(value.getClass())) {
            if (Modifier.isFinal(field.getModifiers())) {
                text.append(text(read(field, value), holder));
            }
        }
        return text.toString();
    }

    private String fields(Object value, Holder holder) {
        StringBuilder text = new StringBuilder();
        for (Field field : instanceFields(value.getClass())) {
            if (isParameter(field, holder)) {
                text.append(text(read(field, value), holder));
            }
        }
        return text.toString();
    }

    private boolean isParameter(Field field, Holder holder) {
        Class<?> owner = field.getDeclaringClass();
        if (owner.isHidden()) {
            return true;
        }
        if (effects.isState(field)) {
            return false;
        }
        if (holder == Holder.DEFINITION) {
            return effects.isRead(field);
        }
        // A serde writes public fields, and a serde of Kafka holds the user's serializer.
        return effects.mayBeRead(field)
                || Modifier.isPublic(field.getModifiers())
                || owner == Serdes.WrapperSerde.class;
    }

    private static List<Field> instanceFields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null && each.getClassLoader() != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    /** Returns null if the module of the field is not open. */
    private static @Nullable Object read(Field field, @Nullable Object owner) {
        try {
            return field.trySetAccessible() ? field.get(owner) : null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("Expected access to " + field, e);
        }
    }

    /** Returns true for an immutable collection, and for a plain one of a kind that no function changes. */
    private boolean isConstantContainer(Object value) {
        Class<?> type = value.getClass();
        if (type.isArray()) {
            // Libraries write into buffers.
            boolean isBuffer = value instanceof byte[] || value instanceof char[];
            return !isBuffer && !effects.changes(Body.Container.ARRAY);
        }
        if (!(value instanceof Collection) && !(value instanceof Map)) {
            return false;
        }
        if (type.getName().matches(".*(Immutable|Unmodifiable|Singleton|Empty).*")) {
            return true;
        }
        Body.Container kind = value instanceof Map ? Body.Container.MAP : Body.Container.COLLECTION;
        return type.getPackageName().equals("java.util") && !isConcurrent(type) && !effects.changes(kind);
    }

    /** Such a collection is meant to change while the topology runs. */
    private static boolean isConcurrent(Class<?> type) {
        return type.getName().contains(".concurrent.") || type.getName().contains("Synchronized");
    }

    private String elements(Object container, Holder holder) {
        List<String> texts = new ArrayList<>();
        if (container instanceof Map<?, ?> map) {
            map.forEach((key, value) -> texts.add(text(key, holder) + text(value, holder)));
        } else {
            Object array = container instanceof Collection<?> collection ? collection.toArray() : container;
            for (int i = 0; i < Array.getLength(array); i++) {
                texts.add(text(Array.get(array, i), holder));
            }
        }
        if (container instanceof Map || container instanceof Set) {
            Collections.sort(texts);
        }
        return String.join("", texts);
    }
}
