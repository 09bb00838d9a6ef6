package io.splashdam.broker.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulates clusters whose producers write more than the network or the disks can take. */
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

    @Test
    @Tag("soak")
    void overloadIsNotMultipliedAndEndsForTheGivenSeeds() {
        simulation(Overload::run).soak();
    }
}
