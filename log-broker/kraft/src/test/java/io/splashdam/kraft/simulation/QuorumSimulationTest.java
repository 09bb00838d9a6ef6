package io.splashdam.kraft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.simulation.cluster.ClusterSimulation;
import io.splashdam.broker.simulation.cluster.Controllers;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulates clusters with real brokers and a quorum of Kafka's controllers. */
class QuorumSimulationTest {
    private static final int SEEDS = 32;
    private static final Controllers.Factory QUORUMS = new DeterministicClasses().quorums();

    private final ClusterSimulation simulation =
            new ClusterSimulation(QUORUMS, "log-broker/kraft", QuorumSimulationTest.class);

    @Test
    void theInvariantsHoldUnderFaults() {
        Map<String, Long> events = simulation.run(SEEDS + 1, SEEDS);

        assertThat(events)
                .containsKeys(
                        "controller crashed",
                        "controller emptied",
                        "election outside the ISR",
                        "ineligible replica",
                        "replica moved",
                        "transaction checked");
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        for (long seed = 1; seed <= 3; seed++) {
            assertThat(simulation.run(seed)).isEqualTo(simulation.run(seed));
        }
    }

    @Test
    @Tag("soak")
    void theInvariantsHoldForTheGivenSeeds() {
        simulation.soak();
    }
}
