package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Damages the newest batches of a log with {@code durability=os}, which no checkpoint describes
 * (docs/internals/design/damage.md).
 */
class LostEndTest {

    enum Fault {
        CUT,
        MISSING_SEGMENT,
        WRONG_OFFSET,
        WRONG_EPOCH
    }

    @ParameterizedTest
    @EnumSource
    void theReplicaKnowsOfItsLossAndIsNotElected(Fault fault) throws IOException {
        Script script = new Script(List.of(1, 2), 2, Map.of("durability", "os"));
        script.commit("a", "b", "c");
        LogEnd end = script.replica(1).log().end();
        assertThat(script.replica(1).log().coverage().checkpointOffset()).isLessThan(end.offset());
        script.fail(2, KILL);
        script.fail(1, KILL);
        script.cluster.machine(1).setDamaged(true);
        inject(fault, script.cluster.machine(1).disk(), end.segment().file().path());

        script.start(1);
        assertThat(script.replica(1).log().damage().isIncomplete()).isTrue();
        script.heal();
        assertThat(script.keysOn(1)).containsExactly("a", "b", "c");
    }

    private static void inject(Fault fault, SimulatedDisk disk, String segment) throws IOException {
        switch (fault) {
            case CUT -> {
                try (DiskFile file = disk.open(segment)) {
                    file.truncate(0);
                }
            }
            case MISSING_SEGMENT -> disk.lose(segment);
            case WRONG_OFFSET -> disk.flip(segment, 7, 4);
            case WRONG_EPOCH -> disk.flip(segment, 15, 1);
        }
    }
}
