package io.splashdam.pipeline.internal.command;

import io.splashdam.shell.Terminal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Holds the option of {@code run} and {@code serve} that shows the records of a step. */
final class LookOptions {
    @Option(
            names = "--look",
            paramLabel = "STEP",
            description = "Print the first records that enter and leave a step, such as filter, Trips.java:19 or a name"
                    + " that you have given. Can be repeated.")
    private List<String> steps = new ArrayList<>();

    LookPrinter printer(Terminal terminal, boolean isJson) {
        return new LookPrinter(steps, terminal, isJson);
    }
}
