package io.splashdam.broker.supervision;

import static io.splashdam.broker.supervision.Stall.Activity.IDLE;
import static io.splashdam.broker.supervision.Stall.Activity.RUNNABLE;
import static io.splashdam.broker.supervision.Stall.Activity.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.supervision.Stall.Activity;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StallTest {
    private static final long MS = 1_000_000;
    private static final int NEVER = -1;

    private final Stall stall = new Stall(20_000);

    /** Returns the first of 1,000 samples, 500 ms apart, after which the thread counts as stuck. */
    private int firstStuck(IntToLongFunction step, Activity activity, IntToLongFunction cpuNs) {
        return IntStream.range(0, 1_000)
                .filter(i -> stall.onSample(step.applyAsLong(i), activity, cpuNs.applyAsLong(i), 500))
                .findFirst()
                .orElse(NEVER);
    }

    @Test
    void aSystemCallThatDoesNotReturnIsStuckUntilTheNextStep() {
        assertThat(firstStuck(i -> 1, RUNNABLE, i -> 7)).isEqualTo(40);
        assertThat(stall.onSample(1, RUNNABLE, 8, 500)).isTrue();
        assertThat(stall.onSample(2, RUNNABLE, 8, 500)).isFalse();
    }

    @Test
    void anEndlessLoopIsStuck() {
        assertThat(firstStuck(i -> 1, RUNNABLE, i -> i * 500 * MS)).isEqualTo(40);
    }

    @Test
    void aLoopThatSleepsIsStuck() {
        assertThat(firstStuck(i -> 1, WAITING, i -> i)).isEqualTo(40);
    }

    @Test
    void aLongStepWithLittleCpuTimeIsNotStuck() {
        assertThat(firstStuck(i -> 1, RUNNABLE, i -> i * 10 * MS)).isEqualTo(NEVER);
    }

    @Test
    void aLongStepOfManySlowForcesIsNotStuck() {
        assertThat(firstStuck(i -> 1, RUNNABLE, i -> i / 30)).isEqualTo(NEVER);
    }

    @Test
    void aThreadThatNeverRestsIsNotStuck() {
        assertThat(firstStuck(i -> i / 30, RUNNABLE, i -> i * 500 * MS)).isEqualTo(NEVER);
    }

    @Test
    void anIdleThreadIsNotStuck() {
        assertThat(firstStuck(i -> 1, IDLE, i -> 7)).isEqualTo(NEVER);
    }
}
