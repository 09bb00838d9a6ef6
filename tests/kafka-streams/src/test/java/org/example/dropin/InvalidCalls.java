package org.example.dropin;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Calls every public method of the types that build topologies, with an invalid value in each position. */
public final class InvalidCalls {
    /** Only these messages are compared. The others are the JVM's, or name internal classes. */
    private static final Pattern COMPARED_MESSAGE = Pattern.compile("\\w+ (cannot|can't) be null");

    private InvalidCalls() {}

    /** Returns the outcome of each call by its description. */
    public static Map<String, String> outcomes() throws ReflectiveOperationException {
        Map<String, String> outcomes = new TreeMap<>();
        for (Class<?> type : ValidValues.RECEIVERS) {
            List<Executable> all = new ArrayList<>(List.of(type.getMethods()));
            all.addAll(List.of(type.getConstructors()));
            for (Executable executable : all) {
                if (executable.getDeclaringClass() != Object.class && !executable.isSynthetic()) {
                    addOutcomes(type, executable, outcomes);
                }
            }
        }
        return outcomes;
    }

    private static void addOutcomes(Class<?> type, Executable executable, Map<String, String> outcomes)
            throws ReflectiveOperationException {
        Class<?>[] parameters = executable.getParameterTypes();
        // Printed.toFile would create a file for each name.
        if (executable.getName().equals("toFile") || !Arrays.stream(parameters).allMatch(ValidValues::exists)) {
            return;
        }
        String signature = type.getSimpleName() + "#" + (executable instanceof Method ? executable.getName() : "new")
                + Arrays.stream(parameters).map(Class::getSimpleName).collect(Collectors.joining(", ", "(", ")"));
        outcomes.put(signature, outcome(type, executable, -1, null));
        for (int position = 0; position < parameters.length; position++) {
            for (Map.Entry<String, Object> value : invalid(parameters[position]).entrySet()) {
                outcomes.put(
                        signature + " with " + value.getKey() + " at " + position,
                        outcome(type, executable, position, value.getValue()));
            }
        }
    }

    private static Map<String, Object> invalid(Class<?> type) {
        Map<String, Object> values = new LinkedHashMap<>();
        if (!type.isPrimitive()) {
            values.put("null", null);
        }
        if (type == int.class || type == long.class) {
            values.put("-1", -1);
            values.put("0", 0);
        } else if (type == Duration.class) {
            values.put("a negative duration", Duration.ofMillis(-1));
            values.put("no duration", Duration.ZERO);
            values.put("a day", Duration.ofDays(1));
            values.put("an overflow", Duration.ofSeconds(Long.MAX_VALUE));
        } else if (type == String.class) {
            values.put("an empty name", "");
            values.put("a name with a space", "a b");
            values.put("two dots", "..");
            values.put("a long name", "x".repeat(250));
            values.put("the name of a source", ValidValues.SOURCE);
            values.put("the name of a store", ValidValues.STORE);
            values.put("a topic that is read", ValidValues.TOPIC);
        } else if (type == String[].class) {
            values.put("no names", new String[0]);
            values.put("a null name", new String[] {null});
            values.put("an unknown name", new String[] {"unknown"});
            values.put("the name of a sink", new String[] {ValidValues.SINK});
            values.put("a topic that is read", new String[] {ValidValues.TOPIC});
        } else if (type == Collection.class) {
            values.put("no topics", List.of());
            values.put("a null topic", Collections.singletonList(null));
            values.put("overlapping topics", List.of(ValidValues.TOPIC, "other"));
        } else if (type == Pattern.class) {
            values.put("a pattern of a topic that is read", Pattern.compile(ValidValues.TOPIC + ".*"));
        } else if (type.getSimpleName().endsWith("ProcessorSupplier")) {
            Object processor = ((Supplier<?>) ValidValues.implementation(type)).get();
            values.put("a supplier of one instance", ValidValues.returning(type, processor));
            values.put("a supplier of null", ValidValues.returning(type, null));
        }
        return values;
    }

    private static String outcome(Class<?> type, Executable executable, int position, Object invalid)
            throws ReflectiveOperationException {
        ValidValues valid = new ValidValues();
        Object[] arguments = new Object[executable.getParameterCount()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = i == position ? invalid : valid.argument(executable, i);
        }
        try {
            if (executable instanceof Method method) {
                method.invoke(Modifier.isStatic(method.getModifiers()) ? null : valid.of(type), arguments);
            } else {
                ((Constructor<?>) executable).newInstance(arguments);
            }
        } catch (InvocationTargetException e) {
            return describe(e.getCause());
        }
        try {
            valid.build();
            return "accepted";
        } catch (RuntimeException e) {
            return "in build(): " + describe(e);
        }
    }

    private static String describe(Throwable thrown) {
        String message = String.valueOf(thrown.getMessage());
        return thrown.getClass().getSimpleName()
                + (COMPARED_MESSAGE.matcher(message).matches() ? ": " + message : "");
    }
}
