package org.example.dropin.dsl;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Runs all programs of this package. */
public final class DslPrograms {
    private DslPrograms() {}

    /** Returns what each program has observed. */
    public static Map<String, List<String>> observe() {
        Map<String, Supplier<List<String>>> programs = new LinkedHashMap<>();
        DeprecatedPrograms.observe(programs);
        OwnWindowPrograms.observe(programs);
        SuppressPrograms.observe(programs);
        ConfigPrograms.observe(programs);
        WrapperPrograms.observe(programs);
        GlobalHandlerPrograms.observe(programs);
        DefaultSerdePrograms.observe(programs);
        InheritedSerdePrograms.observe(programs);
        LibraryPrograms.observe(programs);
        RetentionPrograms.observe(programs);
        OrderPrograms.observe(programs);
        Map<String, List<String>> seen = new LinkedHashMap<>();
        programs.forEach((name, program) -> {
            try {
                seen.put(name, program.get());
            } catch (RuntimeException e) {
                throw new IllegalStateException("The program '" + name + "' has failed", e);
            }
        });
        return seen;
    }
}
