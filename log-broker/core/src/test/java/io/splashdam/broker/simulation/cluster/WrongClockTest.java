package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.record.BatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sets clocks a year ahead. Broker 1 leads a partition with the default retention of a week. */
class WrongClockTest {
    private static final long YEAR_MS = 365 * 86_400_000L;

    private final Script script = new Script(List.of(1, 2, 3), 2, Map.of());

    WrongClockTest() {
        BatchBuilder builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(128));
        builder.append(Cluster.START_WALL_MS, new byte[] {'k'}, new byte[1]);
        script.write(AppendRule.ACKS_ALL, builder.build());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void oneClockThatJumpsAheadDeletesNothing(int broker) throws IOException {
        script.cluster.machine(broker).setClockOffset(YEAR_MS);

        script.cluster.time.runFor(15_000);

        assertThat(script.keysOn(3)).containsExactly("k");
    }

    @Test
    void aLeaderThatStartsWithAWrongClockDeletesNothing() throws IOException {
        script.fail(1, KILL);
        script.cluster.machine(1).setClockOffset(YEAR_MS);
        script.heal();
        script.elect(1);

        script.cluster.time.runFor(15_000);

        assertThat(script.keysOn(1)).containsExactly("k");
    }

    @Test
    void recordsExpireOnAllReplicasIfMostClocksAgree() {
        script.cluster.machine(1).setClockOffset(YEAR_MS);
        script.cluster.machine(2).setClockOffset(YEAR_MS);
        script.partition.allowDeletionTo(1);

        script.cluster.await(
                "broker 3 has deleted the record", () -> script.replica(3).startOffset() == 1);
    }
}
