package io.splashdam.pipeline.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ProgramCommandsTest {
    private final PipelineBuilder invalid = Pipeline.builder("p").set("keep.input", "long");

    @Test
    void noArgumentsFailLikeRun() {
        assertThat(execute(2)).isEqualTo(execute(2, "run")).contains("see `ProgramCommandsTest run --help`");
    }

    @Test
    void optionsWithoutACommandBelongToRun() {
        assertThat(execute(2, "--close-windows")).isEqualTo(execute(2, "run"));
    }

    @Test
    void helpAndSuggestionsKnowAllCommands() {
        assertThat(execute(0, "--help")).isEqualTo(execute(0, "-h")).contains("  serve ", "  rescale ", "  perf ");
        assertThat(execute(0, "--version")).isEqualTo(execute(0, "-V")).startsWith("splashdam ");
        assertThat(execute(2, "srve")).contains("did you mean serve?");
    }

    private String execute(int exitCode, String... args) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = invalid.execute(out, out, args);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text;
    }
}
