package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The messages about records that are out of order say each thing once, and only where the order matters. */
class LateMessagesIT extends SavedStateFixture {
    private static final long HOUR_MS = 3_600_000;

    @Test
    void olderInputAfterAFinishedRunGivesOneWarningForEachStepAndOneAdvice() throws Exception {
        broker.client().createTopic("sales", 4, Map.of());
        PipelineBuilder counts = pipeline(builder -> {
            var sales = builder.stream("sales").groupBy((key, value) -> "all");
            sales.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1))).count();
            sales.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(2))).count();
        });
        writeSales(1_000 * HOUR_MS, 1);
        runKeepingWindows(counts);
        writeSales(0, HOUR_MS / 100);

        try (LogCapture log = new LogCapture()) {
            assertThatThrownBy(() -> runKeepingWindows(counts))
                    .satisfies(failure -> assertThat(failure.getMessage())
                            .hasLineCount(3)
                            .containsOnlyOnce("An earlier run has closed their windows"));

            assertThat(log.text().lines().filter(line -> line.contains("WARN")))
                    .hasSize(2)
                    .allMatch(line -> line.contains("stream time 1970-02-11T16:00"))
                    .allMatch(line -> line.contains("closed by an earlier run. To count them, use"));
        }
    }

    @Test
    void unsortedInputIsNoWarningIfNoOperatorUsesTime() throws Exception {
        try (var writer = TopicWriter.of(broker, "in", TEXT, TEXT)) {
            writer.write("k", "ahead", HOUR_MS);
            for (int timeMs = 0; timeMs < 1_100; timeMs++) {
                writer.write("k", "behind", timeMs);
            }
        }

        try (LogCapture log = new LogCapture()) {
            runKeepingWindows(pipeline(builder ->
                    in(builder).selectKey((key, value) -> value).repartition().to("out")));

            assertThat(log.text()).doesNotContain("WARN");
        }
    }

    private void writeSales(long firstMs, long stepMs) {
        try (var writer = TopicWriter.of(broker, "sales", TEXT, TEXT)) {
            for (int sale = 0; sale < 2_000; sale++) {
                writer.write("id" + sale, "sale", firstMs + sale * stepMs);
            }
        }
    }

    private void runKeepingWindows(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.run();
        }
    }
}
