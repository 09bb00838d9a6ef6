package io.splashdam.broker.config.setting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects all errors of a configuration, so that they can be reported together. Not thread-safe. */
public final class ConfigProblems {
    private final List<ConfigException> found = new ArrayList<>();

    /** Runs a check. If it fails, its exception is kept for {@link #throwAll}. */
    public void check(Runnable check) {
        try {
            check.run();
        } catch (ConfigException e) {
            found.add(e);
        }
    }

    /**
     * Throws an exception if a check has failed.
     *
     * @param origins the source of each value; keys may be missing
     * @throws ConfigException with one line for each failed check
     */
    public void throwAll(Map<String, String> origins) {
        if (!found.isEmpty()) {
            throw ConfigException.of(found.stream()
                    .map(problem -> problem.from(origins.getOrDefault(problem.key(), "")))
                    .distinct()
                    .toList());
        }
    }
}
