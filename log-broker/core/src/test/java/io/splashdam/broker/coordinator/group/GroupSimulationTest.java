package io.splashdam.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GroupSimulationTest {
    private static final long FIRST_SEED = Long.getLong("seed", 1);
    private static final int SEEDS = Integer.getInteger("seeds", Soak.size(400, 10));
    private static final int STEPS = Integer.getInteger("steps", 2_000);

    /**
     * Repeat a failed seed with {@code mvn -pl log-broker/core -am test -Dtest=GroupSimulationTest -Dseed=N
     * -Dseeds=1}.
     */
    @Test
    @Tag("scaled")
    void theInvariantsHoldUnderRandomSteps() {
        int stable = 0;
        int committed = 0;
        int fenced = 0;
        int reloads = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            GroupSimulation simulation = new GroupSimulation(seed);
            try {
                simulation.run(STEPS);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                        "Seed " + seed + "; alone: mvn -pl log-broker/core -am test -Dtest=GroupSimulationTest "
                                + " -Dseed=" + seed + " -Dseeds=1",
                        e);
            }
            stable += simulation.stable;
            committed += simulation.committed;
            fenced += simulation.fenced;
            reloads += simulation.reloads;
        }
        System.out.printf(
                "groups: %d seeds, %d assignments, %d commits, %d refused, %d reloads%n",
                SEEDS, stable, committed, fenced, reloads);
        assertThat(stable).isGreaterThan(10 * SEEDS);
        assertThat(committed).isGreaterThan(10 * SEEDS);
        assertThat(fenced).isGreaterThan(SEEDS);
        assertThat(reloads).isPositive();
    }
}
