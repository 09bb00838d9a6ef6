package io.splashdam.pipeline.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.DroppedRecords.Cause;
import org.junit.jupiter.api.Test;

class RunnerTest {
    @Test
    void recordsThatAreLateForATableAreNotListedAsDropped() {
        assertThat(Runner.describe(new DroppedRecords("node", "join", Cause.LATE_FOR_TABLE, 3, "", "")))
                .contains("records joined out of order in join: 3");
    }

    @Test
    void recordsThatTheTableOfStepsCountsGetNoLine() {
        assertThat(Runner.describe(new DroppedRecords("node", "count", Cause.LATE, 3, "", "")))
                .isEmpty();
    }
}
