package io.splashdam.streams.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.broker.simulation.QuietLogging;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs random pipelines on real engines with a simulated log, clock and group. See docs/internals/testing.md. */
@ExtendWith(QuietLogging.class)
class OrderSimulationTest {
    private static final int SEEDS = Soak.size(150, 9);

    /** The size of a short test whose seeds a soak test repeats and continues. */
    private static final int FEW_SEEDS = 4;

    private static final int SOAK_SEEDS = Soak.size(20_000);
    private static final Set<Path> PATHS_OF_SNAPSHOTS = Set.of(
            Path.SNAPSHOT_AWAITED_BEYOND_THE_WAIT,
            Path.SNAPSHOT_ABORTED,
            Path.SNAPSHOT_CONTINUED,
            Path.FURTHER_SNAPSHOT);

    @Test
    @Tag("scaled")
    void everyDeploymentGivesTheResultsOfOneThread() {
        run(Long.getLong("simulation.seed", -SEEDS / 3), Integer.getInteger("simulation.seeds", SEEDS));
    }

    @Test
    void joinsWithSharedTablesLoseNoHeldRecord() {
        run(Simulation.FIRST_SEED_WITH_TABLES, FEW_SEEDS);
    }

    @Test
    void inputInAnyOrderGivesTheResultsOfPlainLoops() {
        run(Simulation.FIRST_SEED_WITH_INPUT_HOLDS, FEW_SEEDS);
    }

    @Test
    @Tag("soak")
    void manyInputsInAnyOrderGiveTheResultsOfPlainLoops() {
        run(Simulation.FIRST_SEED_WITH_INPUT_HOLDS, SOAK_SEEDS / 2);
    }

    @Test
    void snapshotsOfASourceGiveTheResultsOfPlainLoops() {
        assertThat(run(Simulation.FIRST_SEED_OF_SNAPSHOTS, 8)).containsAll(PATHS_OF_SNAPSHOTS);
    }

    @Test
    @Tag("soak")
    void manySnapshotsOfASourceGiveTheResultsOfPlainLoops() {
        assertThat(run(Simulation.FIRST_SEED_OF_SNAPSHOTS, Soak.size(5_000, 8))).containsAll(PATHS_OF_SNAPSHOTS);
    }

    @Test
    void stoppedWritersLoseNoRecord() {
        assertThat(run(Simulation.FIRST_SEED_OF_STOPS, 6)).contains(Path.STOP_HELD, Path.STOP_PASSED);
    }

    @Test
    @Tag("soak")
    void manyStoppedWritersLoseNoRecord() {
        assertThat(run(Simulation.FIRST_SEED_OF_STOPS, Soak.size(5_000, 6))).contains(Path.STOP_HELD, Path.STOP_PASSED);
    }

    @Test
    void timersGiveTheResultsOfPlainLoops() {
        run(Simulation.FIRST_SEED_OF_TIMERS, 8);
    }

    @Test
    @Tag("soak")
    void manyTimersGiveTheResultsOfPlainLoops() {
        run(Simulation.FIRST_SEED_OF_TIMERS, SOAK_SEEDS / 4);
    }

    @Test
    void timersWaitForInputThatArrivesInBatches() {
        run(Simulation.FIRST_SEED_OF_DELIVERIES, 10);
    }

    @Test
    @Tag("soak")
    void manyTimersWaitForInputThatArrivesInBatches() {
        run(Simulation.FIRST_SEED_OF_DELIVERIES, SOAK_SEEDS / 4);
    }

    @Test
    void patternsHaveTheMatchesOfTheModelInAnyOrderAndUnderKills() {
        run(Simulation.FIRST_SEED_OF_PATTERNS, 8);
    }

    @Test
    @Tag("soak")
    void manyPatternsHaveTheMatchesOfTheModelInAnyOrderAndUnderKills() {
        run(Simulation.FIRST_SEED_OF_PATTERNS, SOAK_SEEDS / 4);
    }

    @Test
    void undeclaredChainsLoseNoRecord() {
        run(Simulation.FIRST_SEED_OF_CHAINS, FEW_SEEDS);
    }

    @Test
    @Tag("soak")
    void manyUndeclaredChainsLoseNoRecord() {
        run(Simulation.FIRST_SEED_OF_CHAINS, SOAK_SEEDS / 4);
    }

    @Test
    void instancesThatComeAndGoChangeNoResult() {
        assertThat(runWithChangingInstances(FEW_SEEDS)).contains(Path.BYPASS_AFTER_TOPICS, Path.BYPASS_ENDED);
    }

    @Test
    @Tag("soak")
    void manyInstancesThatComeAndGoChangeNoResult() {
        runWithChangingInstances(Integer.getInteger("simulation.seeds", SOAK_SEEDS / 20));
    }

    private static Set<Path> runWithChangingInstances(int seedsOfEachKind) {
        return LongStream.of(
                        1_000_000,
                        Simulation.FIRST_SEED_WITH_FOREIGN_KEYS,
                        Simulation.FIRST_SEED_WITH_STAGES,
                        Simulation.FIRST_SEED_WITH_TABLES,
                        Simulation.FIRST_SEED_WITH_INPUT_HOLDS,
                        Simulation.FIRST_SEED_OF_SNAPSHOTS,
                        Simulation.FIRST_SEED_OF_STOPS,
                        Simulation.FIRST_SEED_OF_TIMERS,
                        Simulation.FIRST_SEED_OF_MOVED_KEYS,
                        Simulation.FIRST_SEED_OF_CHAINS)
                .mapToObj(first -> run(first, seedsOfEachKind, true))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    @Test
    void movedKeysChangeNoResult() {
        run(Simulation.FIRST_SEED_OF_MOVED_KEYS, FEW_SEEDS);
    }

    @Test
    void afterASwitchEachRecordIsProcessedOnceOrIsLate() {
        run(Simulation.FIRST_SEED_OF_SWITCHES, FEW_SEEDS);
    }

    @Test
    @Tag("soak")
    void afterManySwitchesEachRecordIsProcessedOnceOrIsLate() {
        run(Simulation.FIRST_SEED_OF_SWITCHES, SOAK_SEEDS / 4);
    }

    @Test
    void laterWindowsGetAllResultsAndCloseWithoutRecords() {
        run(Simulation.FIRST_SEED_WITH_STAGES, FEW_SEEDS);
    }

    @Test
    void foreignKeyJoinsEndRightAlthoughProducersLag() {
        run(Simulation.FIRST_SEED_WITH_FOREIGN_KEYS, FEW_SEEDS);
    }

    @Test
    @Tag("soak")
    void manyMovedKeysChangeNoResult() {
        run(Simulation.FIRST_SEED_OF_MOVED_KEYS, SOAK_SEEDS / 4);
    }

    @Test
    @Tag("soak")
    void manyLaterWindowsGetAllResultsAndCloseWithoutRecords() {
        run(Simulation.FIRST_SEED_WITH_STAGES, SOAK_SEEDS / 4);
    }

    @Test
    @Tag("soak")
    void manyForeignKeyJoinsEndRightAlthoughProducersLag() {
        run(Simulation.FIRST_SEED_WITH_FOREIGN_KEYS, SOAK_SEEDS / 4);
    }

    /** All timestamps are in the future, so tasks restart at tentative positions (docs/internals/order.md#the-order). */
    @Test
    @Tag("scaled")
    void clockThatIsSteadilyBehindLosesNoHeldRecord() {
        for (int i = 0; i < Soak.size(7, 2); i++) {
            new Simulation(Simulation.FIRST_SEED_WITH_TABLES + i, 1_000).run();
        }
    }

    /** These found overlapping joins with different numbers of partitions, and records that overtook a watermark or a hold. */
    @ParameterizedTest
    @ValueSource(
            longs = {
                1_000_627,
                1_015_168,
                1_871,
                3_354,
                3_935,
                1_001_168,
                1_001_415,
                1_001_492,
                1_001_831,
                1_001_957,
                1_004_110,
                1_004_474,
                1_001_078,
                1_001_642,
                1_002_509,
                1_002_518,
                1_002_949,
                1_003_322,
                1_003_408,
                1_003_908,
                1_004_136,
                1_004_768,
                1_004_926,
                5_001_259,
                9_000_272,
                9_001_153,
                9_001_611,
                700_001_568,
                10_000_117,
                10_000_330,
                10_000_599,
                10_000_781,
                10_000_423,
                10_001_722,
                10_003_970,
                10_008_133,
                410_000_731,
                410_002_782,
                410_002_877,
                410_005_906,
                420_000_216,
                420_002_906,
                440_000_076,
                440_000_410,
                470_000_364,
                470_000_584,
                470_000_675,
                470_001_444
            })
    void seedThatHasFailedInTheSoak(long seed) {
        run(seed, 1);
    }

    @Test
    @Tag("soak")
    void manyDeploymentsGiveTheResultsOfOneThread() {
        run(Long.getLong("simulation.seed", 1_000_000), Integer.getInteger("simulation.seeds", SOAK_SEEDS));
    }

    @Test
    @Tag("soak")
    void manyJoinsWithSharedTablesLoseNoHeldRecord() {
        run(Simulation.FIRST_SEED_WITH_TABLES, SOAK_SEEDS / 4);
    }

    @Test
    @Tag("soak")
    void otherSerdesGiveTheResultsOfOneThread() {
        run(-SOAK_SEEDS / 4, SOAK_SEEDS / 4);
    }

    /** Returns the paths that any of the seeds has taken. */
    private static Set<Path> run(long firstSeed, int seeds) {
        return run(firstSeed, seeds, Boolean.getBoolean("simulation.bypass"));
    }

    private static Set<Path> run(long firstSeed, int seeds, boolean changesInstances) {
        Map<Path, Integer> paths = new EnumMap<>(Path.class);
        long results = 0;
        List<Long> failed = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Simulation simulation = null;
            try {
                simulation = changesInstances ? new Simulation(seed).withChangingInstances() : new Simulation(seed);
                results += simulation.run();
                simulation.paths().forEach(path -> paths.merge(path, 1, Integer::sum));
            } catch (RuntimeException | AssertionError e) {
                String message = "Seed " + seed + " found: " + e + "\n" + simulation
                        + "\nRepeat with: mvn -pl streams-api -am test -Dtest=OrderSimulationTest"
                        + " -Dsimulation.seed=" + seed + " -Dsimulation.seeds=1"
                        + (changesInstances ? " -Dsimulation.bypass=true" : "");
                if (System.getProperty("simulation.continue") == null) {
                    throw new AssertionError(message, e);
                }
                System.out.println(message);
                failed.add(seed);
            }
        }
        System.out.println(seeds + " seeds from " + firstSeed + ", " + results + " equal results, " + failed.size()
                + " failed, paths " + paths);
        assertThat(failed).isEmpty();
        return paths.keySet();
    }
}
