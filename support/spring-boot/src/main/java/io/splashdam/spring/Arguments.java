package io.splashdam.spring;

import io.splashdam.pipeline.internal.command.ProgramCommands;
import java.util.List;
import java.util.stream.Stream;

/**
 * Holds the command of a pipeline that the arguments of the process name. Spring's settings, such as {@code --server.port=8081}, have a
 * dot in their names, and may be anywhere among these arguments.
 *
 * @param words the command and its options; empty if the arguments are meant for the application
 */
record Arguments(List<String> words) {
    private static final String SERVE = "serve";

    static Arguments of(String... args) {
        List<String> words = Stream.of(args)
                .filter(word -> !word.matches("(?s)--[\\w-]+\\..*"))
                .toList();
        return new Arguments(!words.isEmpty() && ProgramCommands.isCommand(words.getFirst()) ? words : List.of());
    }

    /** Returns true if the application starts as usual, and false if the process only runs a command. */
    boolean isService() {
        return words.isEmpty() || (words.getFirst().equals(SERVE) && !words.contains("--help"));
    }

    List<String> options() {
        return words.stream().skip(1).toList();
    }
}
