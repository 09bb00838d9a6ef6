package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that messages name a step as the summary does, and not by its generated nodes. */
class StepNamesIT {
    private static final String PLACE = " \\(StepNamesIT.java:\\d+\\)";

    private final Rig rig;

    StepNamesIT(@TempDir Path temp) {
        rig = new Rig(temp);
        rig.withoutWait();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void warningsNameTheStepsOfALateAndOfASkippedRecord() throws Exception {
        rig.lines.writeByKey("in", "k", "1", 60_000);
        rig.lines.writeByKey("in", "k", "2", 1_000);
        rig.lines.writeByKey("in", "k", "no number", 60_000);

        try (LogCapture log = new LogCapture()) {
            try (KafkaStreams app =
                    rig.start(Rig.Mode.EMBEDDED, StepNamesIT::sums, "processing.exception.handler", "continue")) {
                Rig.catchUp(app);
            }

            assertThat(log.text())
                    .containsPattern("Operator reduce sums" + PLACE + " has dropped records that arrived too late")
                    .containsPattern("Skipped a record .* operator filter" + PLACE)
                    .doesNotContain("KSTREAM-");
        }
    }

    @Test
    void aFailureNamesTheStepThatHasThrown() throws Exception {
        rig.lines.writeByKey("in", "k", "no number", 1_000);

        try (LogCapture log = new LogCapture()) {
            KafkaStreams app = rig.start(Rig.Mode.EMBEDDED, StepNamesIT::sums);

            assertThat(Rig.failureOf(app).getMessage())
                    .containsPattern("operator filter" + PLACE + ": java.lang.NumberFormatException")
                    .doesNotContain("KSTREAM-");
            assertThat(log.text()).doesNotContain("KSTREAM-");
        }
    }

    private static void sums(StreamsBuilder builder) {
        builder.<String, String>stream("in")
                .filter((key, value) -> Integer.parseInt(value) > 0)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(1)))
                .reduce(String::concat, Materialized.as("sums"));
    }
}
