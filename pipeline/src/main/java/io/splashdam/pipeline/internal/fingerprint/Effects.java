package io.splashdam.pipeline.internal.fingerprint;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells parameters from state. A field or a collection that a function changes is a counter or a cache, whose value
 * depends on when the hash is computed. Immutable.
 */
final class Effects {
    private final Set<String> readFields = new HashSet<>();
    private final Set<String> fieldsOfCalledCode = new HashSet<>();
    private final Set<String> writtenFields = new HashSet<>();
    private final Set<Body.Container> changed = EnumSet.noneOf(Body.Container.class);

    Effects(List<Body> bodies) {
        List<Body> functions = new ArrayList<>();
        List<Body> entries = new ArrayList<>();
        for (Body body : bodies) {
            readFields.addAll(body.readFields);
            if (body.isFunction && !buildsTopology(body)) {
                functions.add(body);
            }
            if (body.isFunction || body.isCaller) {
                entries.add(body);
            }
        }
        for (Body body : Body.withCallees(functions)) {
            writtenFields.addAll(body.writtenFields);
            changed.addAll(body.changed);
        }
        for (Body body : Body.withCallees(entries)) {
            fieldsOfCalledCode.addAll(body.readFields);
        }
    }

    /** Such a function, for example {@code Application.topology}, has ended before the first record. */
    private static boolean buildsTopology(Body function) {
        return Body.withCallees(List.of(function)).stream().anyMatch(body -> body.callsDsl);
    }

    /** Returns true if any code reads a field, including the getters that a serde may call. */
    boolean mayBeRead(Field field) {
        return readFields.contains(name(field));
    }

    /** Returns true if the functions or the statements that build the topology read a field. */
    boolean isRead(Field field) {
        return fieldsOfCalledCode.contains(name(field));
    }

    /** Returns true if a field can change while the topology runs. */
    boolean isState(Field field) {
        return Modifier.isVolatile(field.getModifiers()) || writtenFields.contains(name(field));
    }

    /** Returns true if a function changes any container of this kind. */
    boolean changes(Body.Container kind) {
        return changed.contains(kind);
    }

    private static String name(Field field) {
        return name(UserClasses.nameOf(field.getDeclaringClass()), field.getName());
    }

    static String name(String owner, String field) {
        return owner + "." + field;
    }
}
