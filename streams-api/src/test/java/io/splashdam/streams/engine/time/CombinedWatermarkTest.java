package io.splashdam.streams.engine.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.engine.watermark.CombinedWatermark;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import io.splashdam.streams.kstream.Watermarks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CombinedWatermarkTest {
    private static final Watermarks BOUND_5 = Watermarks.outOfOrderness(Duration.ofMillis(5));
    private static final Watermarks IDLE_10 = BOUND_5.idleAfter(Duration.ofMillis(10));

    private final CombinedWatermark combined = new CombinedWatermark();
    private final List<PartitionWatermark> partitions = new ArrayList<>();

    private PartitionWatermark add(Watermarks config) {
        PartitionWatermark partition = new PartitionWatermark(config, 0);
        combined.add(partition);
        partitions.add(partition);
        return partition;
    }

    private long watermarkAt(long nowMs, boolean isAtEnd) {
        partitions.forEach(partition -> partition.onWallClock(nowMs, () -> isAtEnd, true));
        return combined.update().watermarkMs();
    }

    @Test
    void isTheMinimumOfAllInputs() {
        add(BOUND_5).onRead(100, 0);
        PartitionWatermark other = add(BOUND_5);
        assertThat(watermarkAt(0, true)).isEqualTo(WatermarkInput.NONE);
        other.onRead(50, 0);
        assertThat(watermarkAt(0, true)).isEqualTo(45);
        other.onRead(200, 0);
        assertThat(watermarkAt(0, true)).isEqualTo(95);
    }

    @Test
    void idleInputIsIgnoredUntilItHasRecords() {
        PartitionWatermark active = add(IDLE_10);
        PartitionWatermark idle = add(IDLE_10);
        active.onRead(100, 8);
        assertThat(watermarkAt(9, true)).isEqualTo(WatermarkInput.NONE);
        assertThat(watermarkAt(10, true)).isEqualTo(95);
        active.onRead(200, 11);
        idle.onRead(140, 11);
        assertThat(watermarkAt(12, true)).isEqualTo(135);
    }

    @Test
    void slowInputIsNotIdle() {
        add(IDLE_10).onRead(100, 0);
        add(IDLE_10);
        assertThat(watermarkAt(1_000, false)).isEqualTo(WatermarkInput.NONE);
    }

    @Test
    void isTheMaximumWhenAllAreIdle() {
        add(IDLE_10).onRead(100, 0);
        add(IDLE_10).onRead(50, 0);
        assertThat(watermarkAt(10, true)).isEqualTo(95);
        assertThat(combined.isIdle()).isTrue();
        assertThat(watermarkAt(1_000, true)).isEqualTo(95);
    }

    @Test
    void followsTheWallClockWhenAllAreIdle() {
        add(IDLE_10.thenByWallClock()).onRead(100, 2);
        assertThat(watermarkAt(11, true)).isEqualTo(95);
        assertThat(watermarkAt(12, true)).isEqualTo(105);
        assertThat(watermarkAt(500, true)).isEqualTo(593);
    }

    @Test
    void neverFallsAndNeverPassesARecordThatKeepsItsBound() {
        Random random = new Random(0);
        long[] latest = random.longs(4, 0, 100).toArray();
        Arrays.stream(latest).forEach(any -> add(BOUND_5));
        long before = WatermarkInput.NONE;
        for (int step = 0; step < 10_000; step++) {
            int i = random.nextInt(latest.length);
            long timestampMs = Math.max(0, latest[i] - random.nextInt(6));
            assertThat(timestampMs).isGreaterThanOrEqualTo(before);
            partitions.get(i).onRead(timestampMs, step);
            assertThat(watermarkAt(step, true)).isGreaterThanOrEqualTo(before);
            before = combined.watermarkMs();
            latest[i] += random.nextInt(20);
        }
    }

    @Test
    void wallClockNeedsAnIdleTime() {
        assertThatThrownBy(BOUND_5::thenByWallClock)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("idleAfter");
    }

    @Test
    void theTimeOfAStopCountsFromTheLastArrival() {
        Watermarks config = Watermarks.outOfOrderness(Duration.ZERO)
                .idleAfter(Duration.ofSeconds(1))
                .thenByWallClock();
        var beforeStop = new PartitionWatermark(config, 100_000);
        beforeStop.onArrival(100_000, 100_000);
        beforeStop.onRead(100_000, 100_000);

        var afterStop = new PartitionWatermark(config, 143_000);
        afterStop.resume(100_000, beforeStop.arrivedMs());
        afterStop.onWallClock(143_000, () -> false, true);
        assertThat(afterStop.watermarkMs()).as("with an unread record").isEqualTo(100_000);

        afterStop.onArrival(110_000, 143_000);
        afterStop.onRead(110_000, 143_000);
        afterStop.onWallClock(143_000, () -> true, false);
        assertThat(afterStop.watermarkMs()).as("while a source is behind").isEqualTo(110_000);

        afterStop.onWallClock(143_000, () -> true, true);
        assertThat(afterStop.watermarkMs()).isEqualTo(143_000);
    }
}
