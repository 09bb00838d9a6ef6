package io.splashdam.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatermarksTest {
    private final Watermarks marks = new Watermarks(new Watermarks.Committed(0, 0), 0, -1);

    @Test
    void aTransactionStaysOpenUntilItsMarkerIsCommitted() {
        marks.onFlushed(10, 4);
        marks.onFlushed(11, -1);

        marks.advanceTo(10);
        assertThat(marks.lastStableOffset()).isEqualTo(4);

        marks.advanceTo(11);
        assertThat(marks.lastStableOffset()).isEqualTo(11);
    }

    @Test
    void theHighWatermarkNeitherFallsNorPassesTheFlushedEnd() {
        marks.onFlushed(10, -1);

        marks.advanceTo(20);
        marks.advanceTo(5);

        assertThat(marks.highWatermark()).isEqualTo(10);
    }

    @Test
    void aTruncationThatRemovesAMarkerOpensItsTransactionAgain() {
        assertThat(new Watermarks(new Watermarks.Committed(11, 11), 10, 4).committed())
                .isEqualTo(new Watermarks.Committed(10, 4));
    }

    @Test
    void theLastStableOffsetCatchesUpAfterManyUncommittedFlushes() {
        for (int offset = 1; offset <= 5_000; offset++) {
            marks.onFlushed(offset, -1);
        }

        marks.advanceTo(4_000);
        assertThat(marks.lastStableOffset()).isBetween(1L, 4_000L);

        marks.advanceTo(5_000);
        assertThat(marks.lastStableOffset()).isEqualTo(5_000);
    }
}
