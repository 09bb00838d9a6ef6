package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Converts the failure of a pipeline to an exit code and a text that contains the cause once.
 *
 * <pre>
 *   Topic orders, partition 0, offset 4, operator join (Revenue.java:26, …): java.lang.ArithmeticException: / by zero
 *       at Revenue.unitPrice(Revenue.java:17)
 * </pre>
 */
public final class FailureReport {
    private static final int MAX_CAUSES = 20;
    private static final int MAX_FRAMES = 12;

    private FailureReport() {}

    /** Returns the message and the exit code. */
    public static CommandFailure of(PipelineException e) {
        String message = String.valueOf(e.getMessage());
        return switch (e.reason()) {
            case INVALID -> CommandFailure.usage(message, "");
            case NOT_FOUND -> CommandFailure.notFound(message, "");
            case UNREACHABLE -> new CommandFailure(ExitCode.UNREACHABLE, message, "");
            case CONFLICT -> CommandFailure.conflicts(message);
            case INCOMPLETE, STOPPED, FAILED -> new CommandFailure(ExitCode.FAILED, message, "");
        };
    }

    /** Also lists the lines of the user's code through which the exception has passed. */
    static CommandFailure of(PipelineException e, Predicate<StackTraceElement> isOfUser) {
        CommandFailure failure = of(e);
        List<Throwable> causes = Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        List<StackTraceElement> frames = e.reason() == Reason.FAILED ? shownFrames(causes, isOfUser) : List.of();
        if (frames.isEmpty()) {
            return failure;
        }
        List<String> lines = new ArrayList<>();
        String printed = "";
        for (Throwable cause : causes) {
            String text = Objects.requireNonNullElse(
                    cause.getMessage(), cause.getClass().getSimpleName());
            if (!printed.isEmpty() && !printed.contains(text)) {
                lines.add("caused by " + cause);
            }
            printed += text;
        }
        frames.stream().distinct().limit(MAX_FRAMES).forEach(frame -> lines.add("at " + withoutLoader(frame)));
        return failure.withDetails(lines);
    }

    private static List<StackTraceElement> shownFrames(List<Throwable> causes, Predicate<StackTraceElement> isOfUser) {
        for (int i = causes.size() - 1; i >= 0; i--) {
            List<StackTraceElement> own =
                    aboveCommand(causes.get(i)).filter(isOfUser).toList();
            if (!own.isEmpty()) {
                return own;
            }
        }
        Throwable root = causes.getLast();
        return isDefect(root) ? aboveCommand(root).toList() : List.of();
    }

    /** Returns true for exceptions such as a {@link NullPointerException}, whose message alone explains nothing. */
    private static boolean isDefect(Throwable root) {
        return root.getClass().getPackageName().startsWith("java.")
                && !(root instanceof IllegalArgumentException || root instanceof DateTimeException)
                && (root instanceof RuntimeException || root instanceof Error);
    }

    /** The call of {@code main} is not a part of the cause. */
    private static Stream<StackTraceElement> aboveCommand(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().startsWith(FailureReport.class.getPackageName()));
    }

    private static StackTraceElement withoutLoader(StackTraceElement frame) {
        return new StackTraceElement(
                frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
    }
}
