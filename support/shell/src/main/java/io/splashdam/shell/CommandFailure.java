package io.splashdam.shell;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.failure.Printable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Ends a command with an exit code and one line of text that says what happened, where, and what to do. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;

    /**
     * Creates a failure. Line breaks in the texts are replaced by spaces, and other control characters are escaped.
     *
     * @param what what happened, and where
     * @param remedy what the user can do, without a full stop; empty if there is no advice
     */
    public CommandFailure(ExitCode exitCode, String what, String remedy) {
        super(Printable.line(oneLine(remedy.isEmpty() ? what : what + "; " + remedy)));
        this.exitCode = exitCode;
    }

    private CommandFailure(ExitCode exitCode, String lines) {
        super(Printable.lines(lines));
        this.exitCode = exitCode;
    }

    /** Returns a conflict whose explanation is a list, which keeps its lines. */
    public static CommandFailure conflicts(String lines) {
        return new CommandFailure(ExitCode.CONFLICT, lines);
    }

    /** Returns a failure caused by an invalid command line or value. */
    public static CommandFailure usage(String what, String remedy) {
        return new CommandFailure(ExitCode.USAGE, what, remedy);
    }

    /** Returns a failure caused by a topic, group, partition or file that does not exist. */
    public static CommandFailure notFound(String what, String remedy) {
        return new CommandFailure(ExitCode.NOT_FOUND, what, remedy);
    }

    /** Returns a failure caused by a file that is missing, forbidden or malformed. */
    public static CommandFailure unreadable(Path file, Exception cause, String remedy) {
        String text = cause instanceof IOException ? FailureText.of(cause) : String.valueOf(cause.getMessage());
        return notFound("cannot read " + (text.startsWith(file + ": ") ? text : file + ": " + text), remedy);
    }

    /** Returns a copy whose text continues with indented lines. */
    public CommandFailure withDetails(List<String> lines) {
        return new CommandFailure(
                exitCode,
                line() + "\n    "
                        + String.join(
                                "\n    ", lines.stream().map(Printable::line).toList()));
    }

    /** Returns the exit code of the process. */
    public ExitCode exitCode() {
        return exitCode;
    }

    /** Returns the line for standard error. */
    public String line() {
        return String.valueOf(getMessage());
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s*[\\r\\n]+\\s*", " ").strip();
    }
}
