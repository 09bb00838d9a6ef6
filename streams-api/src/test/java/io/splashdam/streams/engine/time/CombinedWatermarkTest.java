package io.splashdam.streams.engine.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.kstream.Watermarks;
import java.time.Duration;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class CombinedWatermarkTest {
    private static final Predicate<String> TO_END = name -> true;
    private static final Predicate<String> NOT_TO_END = name -> false;
    private static final Watermarks BOUND_5 = Watermarks.outOfOrderness(Duration.ofMillis(5));
    private static final Watermarks IDLE_10 = BOUND_5.idleAfter(Duration.ofMillis(10));

    private final CombinedWatermark inputs = new CombinedWatermark();

    @Test
    void isTheMinimumOfAllInputs() {
        inputs.addSource("a", BOUND_5, 0);
        inputs.addSource("b", BOUND_5, 0);
        inputs.addTask("0_1");
        inputs.onRecordsRead("a", 100, 0);
        inputs.onRecordsRead("b", 50, 0);
        inputs.combine(0, TO_END);
        assertThat(inputs.watermarkMs()).as("nothing is known of the task").isEqualTo(CombinedWatermark.NONE);
        inputs.onTaskWatermark("0_1", 70, false);
        inputs.combine(0, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(45);
        inputs.onRecordsRead("b", 200, 0);
        inputs.combine(0, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(70);
    }

    @Test
    void idleInputIsIgnoredUntilItHasRecords() {
        inputs.addSource("a", IDLE_10, 0);
        inputs.addSource("b", IDLE_10, 0);
        inputs.onRecordsRead("a", 100, 8);
        inputs.combine(9, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(CombinedWatermark.NONE);
        inputs.combine(10, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(95);
        inputs.onRecordsRead("b", 40, 11);
        inputs.onRecordsRead("a", 200, 11);
        inputs.combine(11, TO_END);
        assertThat(inputs.watermarkMs()).as("it never falls").isEqualTo(95);
        inputs.onRecordsRead("b", 140, 12);
        inputs.combine(12, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(135);
    }

    @Test
    void slowInputIsNotIdle() {
        inputs.addSource("a", IDLE_10, 0);
        inputs.addSource("b", IDLE_10, 0);
        inputs.onRecordsRead("a", 100, 0);
        inputs.combine(1_000, NOT_TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(CombinedWatermark.NONE);
    }

    @Test
    void isTheMaximumWhenAllAreIdle() {
        inputs.addSource("a", IDLE_10, 0);
        inputs.addSource("b", IDLE_10, 0);
        inputs.onRecordsRead("a", 100, 0);
        inputs.onRecordsRead("b", 50, 0);
        inputs.combine(10, TO_END);
        assertThat(inputs.isIdle()).isTrue();
        assertThat(inputs.watermarkMs()).isEqualTo(95);
        inputs.combine(1_000, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(95);
    }

    @Test
    void followsTheWallClockWhenAllAreIdle() {
        inputs.addSource("a", IDLE_10.thenByWallClock(), 0);
        inputs.onRecordsRead("a", 100, 2);
        inputs.combine(11, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(95);
        inputs.combine(12, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(105);
        inputs.combine(500, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(593);
    }

    @Test
    void includesRestoredTimestamps() {
        inputs.addSource("a", BOUND_5, 0);
        inputs.restore("a", 300);
        inputs.combine(0, TO_END);
        assertThat(inputs.watermarkMs()).isEqualTo(295);
    }

    @Test
    void neverFallsAndNeverPassesARecordThatKeepsItsBound() {
        for (long seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            CombinedWatermark some = new CombinedWatermark();
            long[] latest = new long[1 + random.nextInt(4)];
            for (int i = 0; i < latest.length; i++) {
                some.addSource("p" + i, BOUND_5, 0);
                latest[i] = random.nextInt(100);
            }
            long before = CombinedWatermark.NONE;
            for (int step = 0; step < 200; step++) {
                int i = random.nextInt(latest.length);
                long timestampMs = Math.max(0, latest[i] - random.nextInt(6));
                assertThat(timestampMs).as("seed %d", seed).isGreaterThanOrEqualTo(some.watermarkMs());
                some.onRecordsRead("p" + i, timestampMs, step);
                some.combine(step, TO_END);
                assertThat(some.watermarkMs()).as("seed %d", seed).isGreaterThanOrEqualTo(before);
                before = some.watermarkMs();
                latest[i] += random.nextInt(20);
            }
        }
    }

    @Test
    void wallClockNeedsAnIdleTime() {
        assertThatThrownBy(BOUND_5::thenByWallClock)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("idleAfter");
    }
}
