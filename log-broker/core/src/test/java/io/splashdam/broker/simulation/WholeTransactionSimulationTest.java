package io.splashdam.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a transaction in one journal entry stays atomic if the power fails at any step of its commit. */
@ExtendWith(QuietLogging.class)
class WholeTransactionSimulationTest {
    private static final int SEEDS = 100;
    private static final int SOAK_SEEDS = Soak.size(10_000);
    private static final int DETECTION_SEEDS = 200;

    /** The number of seeds that must detect a defect before the search stops. */
    private static final int REQUIRED_DETECTIONS = Integer.getInteger("simulation.detections", 1);

    @Test
    void aTransactionIsThereWholeOrNotAtAll() {
        run(Long.getLong("simulation.seed", 1), Integer.getInteger("simulation.seeds", SEEDS));
    }

    /**
     * Repeats seeds that have revealed bugs.
     *
     * <p>61: rejecting a zombie's offsets also discarded those of its successor.
     *
     * <p>1,000,361: the checkpoint that undid an atomic write on a full disk kept an earlier write without its entry.
     *
     * <p>1,007,859: recovery crashed between filling a hole and deleting the segments in it, and the next recovery kept
     * them.
     */
    @ParameterizedTest
    @ValueSource(longs = {61, 1_000_361, 1_007_859})
    void seedsThatFoundSomething(long seed) {
        assertThat(simulate(seed).crashes()).isGreaterThanOrEqualTo(3);
    }

    @Test
    @Tag("soak")
    void aTransactionIsThereWholeOrNotAtAllInManyWorlds() {
        run(1_000_000, SOAK_SEEDS);
    }

    private static void run(long firstSeed, int seeds) {
        long powerLosses = 0;
        long crashesInRecovery = 0;
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            WholeTransactionSimulation.Outcome outcome = simulate(seed);
            powerLosses += outcome.powerLosses();
            crashesInRecovery += outcome.crashesInRecovery();
        }
        System.out.println(seeds + " seeds from " + firstSeed + ", " + powerLosses + " power losses, "
                + crashesInRecovery + " crashes in recovery");
        assertThat(powerLosses).isGreaterThan(seeds);
    }

    private static WholeTransactionSimulation.Outcome simulate(long seed) {
        try {
            return new WholeTransactionSimulation(seed, TransactionDefect.NONE).run();
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "Seed " + seed + " found: " + e
                            + "\nRepeat with: mvn -pl log-broker/core test -Dtest=WholeTransactionSimulationTest"
                            + " -Dsimulation.seed=" + seed + " -Dsimulation.seeds=1",
                    e);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void anInjectedDefectIsDetected(TransactionDefect defect) {
        int found = 0;
        long first = -1;
        for (long seed = 1; seed <= DETECTION_SEEDS && found < REQUIRED_DETECTIONS; seed++) {
            try {
                new WholeTransactionSimulation(seed, defect).run();
            } catch (IOException | RuntimeException | AssertionError e) {
                found++;
                first = first < 0 ? seed : first;
            }
        }
        System.out.println(defect + ": found first by seed " + first + " of " + DETECTION_SEEDS
                + (REQUIRED_DETECTIONS > 1 ? ", in all by " + found : ""));
        assertThat(found).isPositive();
    }
}
