package io.splashdam.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.coordinator.group.streams.StreamsStatus;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link StreamsSimulation} with several random seeds. {@code -Dseeds=} sets their number. */
class StreamsSimulationTest {
    private static final long FIRST_SEED = Long.getLong("seed", 1);
    private static final int STEPS = 300;

    @Test
    void theInvariantsHoldAndEveryStepIsTheSameAsInKafka() {
        assertThat(run(Integer.getInteger("seeds", 4))).containsKeys("at rest STABLE", "MISSING_INTERNAL_TOPICS");
    }

    @Test
    @Tag("soak")
    void manySeedsReachEveryStatusAndError() {
        Map<String, Integer> seen = run(Integer.getInteger("seeds", 100));
        assertThat(seen.keySet())
                .containsAll(
                        Stream.of(StreamsStatus.Code.values()).map(Enum::name).toList());
        assertThat(seen)
                .containsKeys(
                        "FENCED_MEMBER_EPOCH",
                        "UNKNOWN_MEMBER_ID",
                        "UNRELEASED_INSTANCE_ID",
                        "FENCED_INSTANCE_ID",
                        "GROUP_MAX_SIZE_REACHED",
                        "INVALID_REQUEST",
                        "commit with an old epoch NONE",
                        "commit with an old epoch STALE_MEMBER_EPOCH");
    }

    private static Map<String, Integer> run(int seeds) {
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            try {
                new StreamsSimulation(seed, seen).run(STEPS);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                        "Seed " + seed + "; alone: mvn -pl log-broker/core -am test -Dtest=StreamsSimulationTest "
                                + " -Dseed=" + seed + " -Dseeds=1",
                        e);
            }
        }
        System.out.println("streams groups: " + seeds + " seeds, " + seen);
        return seen;
    }
}
