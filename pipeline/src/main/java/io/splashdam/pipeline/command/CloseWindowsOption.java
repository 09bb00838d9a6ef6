package io.splashdam.pipeline.command;

import picocli.CommandLine.Option;

/** Defines the option with which a run to the end closes the last windows. */
public final class CloseWindowsOption {
    @Option(
            names = "--close-windows",
            description =
                    "Close the last windows and write their final results. Later records of these windows are late.")
    private boolean closesWindows;

    public Runner.Goal goal() {
        return closesWindows ? Runner.Goal.END : Runner.Goal.END_KEEPING_WINDOWS;
    }
}
