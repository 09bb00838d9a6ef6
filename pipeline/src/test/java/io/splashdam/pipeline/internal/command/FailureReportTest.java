package io.splashdam.pipeline.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.PipelineException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureReportTest {
    private static final StackTraceElement OWN = new StackTraceElement("shop.Main", "parse", "Main.java", 7);
    private static final StackTraceElement OTHER = new StackTraceElement("engine.Task", "run", "Task.java", 9);

    private static List<String> report(Throwable cause) {
        var failure = new PipelineException(PipelineException.Reason.FAILED, "join: " + cause.getMessage(), cause);
        return FailureReport.of(failure, OWN::equals)
                .line()
                .lines()
                .map(String::strip)
                .toList();
    }

    private static Throwable thrown(Throwable failure, StackTraceElement... frames) {
        failure.setStackTrace(frames);
        return failure;
    }

    @Test
    void eachCauseAppearsOnceBeforeTheLinesOfTheUser() {
        Throwable root = thrown(new NumberFormatException("3x"), OTHER, OWN, OTHER);

        assertThat(report(new Exception("outer", new Exception("customer 17", root))))
                .containsExactly(
                        "join: outer",
                        "caused by java.lang.Exception: customer 17",
                        "caused by java.lang.NumberFormatException: 3x",
                        "at " + OWN);
    }

    @Test
    void withoutLinesOfTheUserOnlyADefectHasAStackTrace() {
        assertThat(report(thrown(new IOException("full"), OTHER))).containsExactly("join: full");
        assertThat(report(thrown(new NullPointerException("key"), OTHER))).containsExactly("join: key", "at " + OTHER);
    }
}
