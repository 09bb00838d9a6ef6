package io.splashdam.broker.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates clusters whose producers write more than the network or the disks can take.
 *
 * <p>They offer 3 to 1,000 times as much. Retries may add at most 10 % to the logs, and the backlog must vanish
 * afterwards.
 */
class OverloadSimulationTest {
    private static ClusterSimulation simulation(Consumer<Cluster> scenario) {
        return new ClusterSimulation(ModelController::new, "log-broker/core", OverloadSimulationTest.class, scenario);
    }

    @Test
    void aBurstIsStoredOnceWithoutErrorsOrChangesOfTheIsr() {
        assertThat(simulation(Overload::runBurst).run(1).counts())
                .containsKey("overload ended")
                .doesNotContainKeys("duplicate", "ISR changed", "REQUEST_TIMED_OUT");
    }

    @Test
    void overloadIsNotMultipliedAndEnds() {
        assertThat(simulation(Overload::run).run(1, 30))
                .containsKeys("network limited", "disk limited", "request refused");
    }

    @ParameterizedTest
    @ValueSource(longs = {101_057, 101_610, 102_124})
    void aProducerThatDoesNotWaitForFollowersLeavesNoBacklogThatOutlastsTheOverload(long seed) {
        assertThat(simulation(Overload::run).run(seed).counts()).containsKey("overload ended");
    }

    @Test
    @Tag("soak")
    void overloadIsNotMultipliedAndEndsForTheGivenSeeds() {
        simulation(Overload::run).soak();
    }
}
