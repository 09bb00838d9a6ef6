package io.splashdam.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the real code for appends, flushes, checkpoints and recovery on a simulated disk. */
@ExtendWith(QuietLogging.class)
class SimulationTest {
    private static final int SEEDS = 100;
    private static final int SOAK_SEEDS = Soak.size(10_000);

    @Test
    void nothingAcknowledgedIsLostOrDoubled() {
        run(Long.getLong("simulation.seed", 1), Integer.getInteger("simulation.seeds", SEEDS));
    }

    @Test
    @Tag("soak")
    void nothingAcknowledgedIsLostOrDoubledInManyWorlds() {
        run(1_000_000, SOAK_SEEDS);
    }

    private static void run(long firstSeed, int seeds) {
        int crashesInRecovery = 0;
        long failedForces = 0;
        int cleanings = 0;
        long surprises = 0;
        Map<String, Integer> reactions = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Simulation.Outcome outcome = simulate(seed, reactions);
            assertThat(outcome.steps()).isGreaterThanOrEqualTo(500);
            assertThat(outcome.crashes()).isGreaterThanOrEqualTo(3);
            crashesInRecovery += outcome.crashesInRecovery();
            failedForces += outcome.failedForces();
            cleanings += outcome.cleanings();
            surprises += outcome.surprises();
        }
        System.out.println(seeds + " seeds from " + firstSeed + ", " + crashesInRecovery + " crashes in recovery, "
                + failedForces + " failed forces, " + cleanings + " cleanings, " + surprises
                + " unexpected errors, after damage: " + reactions);
        assertThat(crashesInRecovery).isGreaterThan(seeds / 2);
        assertThat(cleanings).isGreaterThan(seeds);
        assertThat(surprises).isGreaterThan(seeds / 20);
        assertThat(reactions.getOrDefault("reported", 0)).isGreaterThanOrEqualTo(seeds / 10);
    }

    private static Simulation.Outcome simulate(long seed, Map<String, Integer> reactions) {
        try {
            Simulation simulation = new Simulation(seed, InjectedDefect.NONE);
            Simulation.Outcome outcome = simulation.run();
            reactions.merge(simulation.runWithDamage(), 1, Integer::sum);
            return outcome;
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "Seed " + seed + " found: " + e
                            + "\nRepeat with: mvn -pl log-broker/core test -Dtest=SimulationTest"
                            + " -Dsimulation.seed=" + seed + " -Dsimulation.seeds=1",
                    e);
        }
    }
}
