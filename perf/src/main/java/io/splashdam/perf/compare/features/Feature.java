package io.splashdam.perf.compare.features;

import io.splashdam.perf.compare.Bench;
import java.nio.file.Path;

/**
 * Describes an operator or a connector, as users call it, together with a plain program that does the same job.
 *
 * @param name follows {@code features-} in {@code --workloads}; its parts before a hyphen select a group
 * @param baseline says what the plain program is, such as {@code a loop}
 * @param records the size of the large input of a quick run, which should take about half a second
 */
record Feature(String name, String title, String baseline, long records, Preparation preparation) {
    static final String WORKLOAD = "features";

    /** Generates an input. */
    interface Preparation {
        /** @param directory is empty, and is deleted after the trial has been closed */
        Trial prepare(long records, Path directory, Bench bench) throws Exception;
    }

    String workload() {
        return WORKLOAD + "-" + name;
    }

    /** Returns true if the word is the name of the workload, or its part before a hyphen. */
    boolean isSelectedBy(String word) {
        return (workload() + "-").startsWith(word + "-");
    }
}
