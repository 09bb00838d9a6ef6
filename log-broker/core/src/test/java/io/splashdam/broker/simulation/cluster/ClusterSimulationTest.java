package io.splashdam.broker.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates clusters with real brokers and a model of the controller. */
class ClusterSimulationTest {
    private static final int SEEDS = 24;

    private final ClusterSimulation simulation =
            new ClusterSimulation(ModelController::new, "log-broker/core", ClusterSimulationTest.class);

    @Test
    void theInvariantsHoldUnderFaults() {
        Map<String, Long> events = simulation.run(1, SEEDS);

        for (String each : List.of(
                "election",
                "election outside the ISR",
                "divergence",
                "fetch out of range",
                "cleaning",
                "replica moved",
                "crash within a step",
                "healed",
                "disk hangs",
                "producer replaced",
                "stable offset checked",
                "transaction checked")) {
            assertThat(events.get(each)).as(each).isGreaterThan(SEEDS / 2);
        }
        assertThat(events.get("partition protected")).isGreaterThan(10 * events.get("partition unprotected"));
    }

    @ParameterizedTest
    @ValueSource(longs = {1_766, 3_598, 4_556, 6_523, 9_132, 14_197})
    void theInvariantsHoldForSeedsThatHaveFoundDefects(long seed) {
        assertThat(simulation.run(seed).counts()).containsKey("partition protected");
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(simulation.run(seed)).isEqualTo(simulation.run(seed));
        }
    }

    @Test
    @Tag("soak")
    void theInvariantsHoldForTheGivenSeeds() {
        simulation.soak();
    }
}
