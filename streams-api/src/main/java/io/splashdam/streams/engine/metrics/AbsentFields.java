package io.splashdam.streams.engine.metrics;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields of a class that no examined record of an input has, which usually have a wrong name
 * (docs/internals/design/serialization.md). Thread-safe. The lock is only taken for samples.
 */
public final class AbsentFields {
    /** Fewer objects may lack a field by chance. */
    private static final int MIN_OBJECTS = 100;

    private final Set<String> present = new HashSet<>();
    private final Map<String, Absence> absent = new HashMap<>();

    private static final class Absence {
        long objects;
        boolean isOptional;

        @Nullable
        String similarName;
    }

    /** Notes the fields of a record. Returns true if a field has not occurred yet. */
    public synchronized boolean add(List<ExpectedField> fields) {
        for (ExpectedField field : fields) {
            String label = field.label();
            if (field.isPresent()) {
                present.add(label);
                absent.remove(label);
            } else if (!present.contains(label)) {
                Absence absence = absent.computeIfAbsent(label, any -> new Absence());
                absence.objects++;
                absence.isOptional = field.isOptional();
                absence.similarName = absence.similarName != null ? absence.similarName : field.similarName();
            }
        }
        return !absent.isEmpty();
    }

    /** Returns a warning for the label of each field. It follows the name of the step in a sentence. */
    synchronized Map<String, String> warnings() {
        Map<String, String> warnings = new TreeMap<>();
        absent.forEach((label, absence) -> {
            String finding = "has not found the field " + label + " in " + absence.objects + " examined "
                    + (absence.objects == 1 ? "object" : "objects");
            if (absence.similarName != null) {
                warnings.put(
                        label,
                        finding + ", but has found " + absence.similarName + ". Correct the name, or add @JsonAlias.");
            } else if (!absence.isOptional && absence.objects >= MIN_OBJECTS) {
                warnings.put(label, finding + ". Correct the name, or declare the field as an Optional.");
            }
        });
        return warnings;
    }
}
