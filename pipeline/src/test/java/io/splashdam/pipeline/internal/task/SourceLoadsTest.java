package io.splashdam.pipeline.internal.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.log.LoadState;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class SourceLoadsTest {
    private final SourceLoads loads =
            new SourceLoads("revenue", "orders", InstantSource.fixed(Instant.ofEpochMilli(500)));

    @Test
    void firstRecordOfEachPartitionAndTransactionNamesTheLoad() {
        loads.begin();
        assertThat(add(0)).isTrue();
        assertThat(add(0)).isFalse();
        assertThat(add(1)).isTrue();
        assertThat(loads.onPolled(true)).isFalse();
        assertThat(loads.commit()).isEqualTo(new LoadState(500, 1, true));

        assertThat(add(0)).isTrue();
        assertThat(loads.onPolled(false)).isTrue();
        assertThat(loads.commit()).isEqualTo(new LoadState(500, 2, false));

        assertThat(add(0)).isFalse();
        assertThat(loads.commit()).isNull();
    }

    @Test
    void loadWithoutRecordsIsNotRecorded() {
        loads.begin();

        assertThat(loads.onPolled(false)).isFalse();
        assertThat(loads.commit()).isNull();
    }

    @Test
    void interruptedLoadEndsEvenIfNothingIsLeft() {
        loads.resume(new LoadState(900, 3, true));

        assertThat(loads.onPolled(false)).isTrue();
        assertThat(loads.commit()).isEqualTo(new LoadState(900, 4, false));
    }

    @Test
    void numbersAscendWhenTheClockIsSetBack() {
        loads.resume(new LoadState(900, 3, false));
        loads.begin();
        add(0);

        assertThat(loads.commit()).isEqualTo(new LoadState(901, 1, true));
    }

    /** Returns true if the record names a load. */
    private boolean add(int partition) {
        boolean isNamed = loads.header(partition, true) != null;
        if (isNamed) {
            loads.onNamed(partition);
        }
        return isNamed;
    }
}
