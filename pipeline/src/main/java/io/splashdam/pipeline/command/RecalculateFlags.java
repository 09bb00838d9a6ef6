package io.splashdam.pipeline.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** Defines the options of the command {@code recalculate}. */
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
            names = "--take-over",
            split = ",",
            paramLabel = "SINK",
            description =
                    "Replace the table or folder of a sink, such as sink.revenue, although another log has written it."
                            + " That log is refused from then on. Repeatable.")
    private List<String> takenOver = new ArrayList<>();

    @Option(
            names = "--close-windows",
            description =
                    "Close the last windows and write their final results. Later records of these windows are late.")
    private boolean closesWindows;

    boolean includesAll() {
        return includesAll;
    }

    Set<String> allowed() {
        return Set.copyOf(allowed);
    }

    Set<String> takenOver() {
        return Set.copyOf(takenOver);
    }

    Runner.Goal goal() {
        return closesWindows ? Runner.Goal.END : Runner.Goal.END_KEEPING_WINDOWS;
    }
}
