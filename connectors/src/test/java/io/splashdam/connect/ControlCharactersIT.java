package io.splashdam.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a file name cannot have control characters")
class ControlCharactersIT {
    private static final String TEXT = "a\033[2J\nb";
    private static final String ESCAPED = "a\\u001b[2J\\nb";

    @TempDir
    Path temp;

    record Order(String cents) {}

    private PipelineBuilder orders(String content, CsvLines format) throws IOException {
        Path in = Files.createDirectories(temp.resolve("in"));
        Files.writeString(in.resolve(TEXT + ".csv"), content);
        return Pipeline.builder("shop")
                .set("state.dir", temp.resolve("state").toString())
                .source("orders", DataFiles.feed(in).as(format));
    }

    private static String failureOf(PipelineBuilder builder) {
        try (var log = Splashdam.inMemory();
                var pipeline = builder.build(Embedded.on(log))) {
            return catchThrowable(pipeline::run).getMessage();
        }
    }

    @Test
    void aSourceEscapesTheFileTheColumnAndTheValue() throws IOException {
        String quoted = '"' + TEXT + '"';

        String message = failureOf(
                orders(quoted + "\n" + quoted + "\n", CsvLines.of(null).withLocale(Locale.GERMANY, TEXT)));

        assertThat(message)
                .contains(ESCAPED + ".csv line 3", ESCAPED + " is \"" + ESCAPED + "\"")
                .doesNotContain("\033", "\n");
    }

    @Test
    void anApplicationEscapesTheFileAndTheExceptionOfAFunction() throws IOException {
        PipelineBuilder builder = orders("cents\n\"" + TEXT + "\"\n", CsvLines.of(null))
                .application(
                        "sum",
                        topology -> topology.stream("orders", Consumed.of(Order.class))
                                .mapValues(order -> Long.parseLong(order.cents()))
                                .foreach((key, cents) -> {}));

        assertThat(failureOf(builder))
                .contains(ESCAPED + ".csv line 2", '"' + ESCAPED + '"')
                .doesNotContain("\033", "\n");
    }
}
