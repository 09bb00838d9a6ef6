package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.recalculate.Choices;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** Defines the options of a recalculation, for the command {@code recalculate} and for a service. */
final class RecalculateFlags {
    @Option(
            names = "--all",
            description =
                    "Also recalculate the applications in which no change has been noticed, or whose changes were accepted."
                            + " Without applications, write the tables and files again.")
    private boolean includesAll;

    @Option(
            names = "--reread",
            split = ",",
            paramLabel = "SOURCE",
            description =
                    "Let this source read again what its files or its table still have. Its other records stay. Repeatable.")
    private List<String> reread = new ArrayList<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "NAME",
            description = "Allow an obstacle that `plan` names, such as sink.alerts. Repeatable.")
    private List<String> allowed = new ArrayList<>();

    @Option(
            names = "--resend",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Send the results of old input to this sink or share group, which otherwise skips them. Repeatable.")
    private List<String> resent = new ArrayList<>();

    @Option(
            names = "--take-over",
            split = ",",
            paramLabel = "SINK",
            description =
                    "Replace the table or folder of a sink, such as sink.revenue, although another log has written it."
                            + " That log is refused from then on. Repeatable.")
    private List<String> takenOver = new ArrayList<>();

    Choices choices() {
        return new Choices(
                Set.copyOf(allowed), Set.copyOf(reread), Set.copyOf(resent), Set.copyOf(takenOver), includesAll);
    }

    boolean isEmpty() {
        return !includesAll && allowed.isEmpty() && reread.isEmpty() && resent.isEmpty() && takenOver.isEmpty();
    }
}
