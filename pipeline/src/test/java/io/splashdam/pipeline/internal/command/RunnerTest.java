package io.splashdam.pipeline.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.DroppedRecords.Cause;
import org.junit.jupiter.api.Test;

class RunnerTest {
    @Test
    void recordsThatAreLateForATableAreNotListedAsDropped() {
        assertThat(Runner.describe(new DroppedRecords("node", "join", Cause.LATE_FOR_TABLE, 3, "", "")))
                .isEqualTo("joined records=3 cause=late_for_table operator=join");
        assertThat(Runner.describe(new DroppedRecords("node", "count", Cause.LATE, 3, "", "")))
                .isEqualTo("dropped records=3 cause=late operator=count");
    }
}
