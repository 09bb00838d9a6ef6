package io.splashdam.shell;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Defines the option {@code -o}, which prints results as tables for people or as JSON for programs. */
public final class OutputOptions {
    /** Specifies the output format. */
    public enum Format {
        TABLE,
        JSON
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "table or json (default: ${DEFAULT-VALUE}).")
    private Format format = Format.TABLE;

    /** Returns whether results are printed as JSON. */
    public boolean isJson() {
        return format == Format.JSON;
    }

    /**
     * Prints that an operation was done for each of {@code names}: as one line each, or as {@code {"deleted": ["a",
     * "b"]}}.
     *
     * @param done the operation in the past tense, such as "deleted"
     */
    public void report(Terminal terminal, String done, List<String> names) {
        if (isJson()) {
            terminal.out().println(Json.line(Map.of(done.replace(' ', '_'), names)));
        } else {
            names.forEach(name -> terminal.out().println(done + " " + name));
        }
    }
}
