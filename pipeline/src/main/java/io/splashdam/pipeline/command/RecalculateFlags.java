package io.splashdam.pipeline.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** Defines the options of a recalculation, for the command {@code recalculate} and for a service. */
public final class RecalculateFlags {
    @Option(
            names = "--all",
            description =
                    "Also recalculate the applications in which no change has been noticed, or whose changes were accepted.")
    private boolean includesAll;

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "NAME",
            description = "Accept an obstacle that `plan` names, such as sink.alerts. Repeatable.")
    private List<String> allowed = new ArrayList<>();

    @Option(
            names = "--resend",
            split = ",",
            paramLabel = "NAME",
            description = "Send the results of old input to this sink or share group, which otherwise skips them. Repeatable.")
    private List<String> resent = new ArrayList<>();

    boolean includesAll() {
        return includesAll;
    }

    Set<String> allowed() {
        return Set.copyOf(allowed);
    }

    Set<String> resent() {
        return Set.copyOf(resent);
    }

    boolean isEmpty() {
        return !includesAll && allowed.isEmpty() && resent.isEmpty();
    }
}
