package io.splashdam.pipeline.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunStateTest {
    @Test
    void noRecordFlowsWithoutTheChecks() {
        assertThat(reachableWithout(RunState.CHECKING)).containsExactly(RunState.CREATED);
    }

    @Test
    void noInputIsProcessedBeforeTheSnapshot() {
        assertThat(reachableWithout(RunState.SNAPSHOTTING))
                .containsExactly(RunState.CREATED, RunState.CHECKING, RunState.OPENING, RunState.REPLAYING);
    }

    @Test
    void eachStateCanBeReached() {
        assertThat(reachableWithout(RunState.CLOSED)).isEqualTo(EnumSet.complementOf(EnumSet.of(RunState.CLOSED)));
    }

    private static Set<RunState> reachableWithout(RunState avoided) {
        Set<RunState> reached = EnumSet.of(RunState.CREATED);
        for (int round = 0; round < RunState.values().length; round++) {
            Stream.of(RunState.values())
                    .filter(next -> next != avoided && reached.stream().anyMatch(each -> each.canPrecede(next)))
                    .forEach(reached::add);
        }
        return reached;
    }
}
