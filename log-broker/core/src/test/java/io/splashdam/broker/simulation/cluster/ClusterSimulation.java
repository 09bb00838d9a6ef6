package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.process.Soak;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs seeds: a cluster of three to five brokers works under faults, recovers when they end, and is checked throughout. */
public final class ClusterSimulation {
    private static final int FAULTS_MS = 10_000;

    private final Controllers.Factory controllers;
    private final String module;
    private final Class<?> test;
    private final Consumer<Cluster> scenario;

    /** The module and the test are named in the command that repeats a failed seed. */
    public ClusterSimulation(Controllers.Factory controllers, String module, Class<?> test) {
        this(controllers, module, test, ClusterSimulation::runFaults);
    }

    ClusterSimulation(Controllers.Factory controllers, String module, Class<?> test, Consumer<Cluster> scenario) {
        this.scenario = scenario;
        this.controllers = controllers;
        this.module = module;
        this.test = test;
    }

    /**
     * Holds the outcome of a seed.
     *
     * @param digest a hash of all steps
     * @param counts how often each kind of event has happened
     */
    public record Outcome(long digest, Map<String, Long> counts) {}

    /** Runs the seeds that the properties {@code simulation.seed} and {@code simulation.seeds} name. */
    public void soak() {
        run(Long.getLong("simulation.seed", 1_000), Integer.getInteger("simulation.seeds", Soak.size(2_000)));
    }

    /**
     * Runs consecutive seeds. Prints and returns the sums of their events. With {@code simulation.continue}, it prints
     * the seeds that fail and goes on.
     */
    public Map<String, Long> run(long firstSeed, int seeds) {
        Map<String, Long> sums = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            try {
                run(seed).counts().forEach((event, count) -> sums.merge(event, count, Long::sum));
            } catch (AssertionError e) {
                if (!Boolean.getBoolean("simulation.continue")) {
                    throw e;
                }
                System.out.println(e.getMessage().lines().findFirst().orElse(""));
                sums.merge("FAILED", 1L, Long::sum);
            }
        }
        System.out.println("Seeds " + firstSeed + " to " + (firstSeed + seeds - 1) + " ended: " + sums);
        if (sums.containsKey("FAILED")) {
            throw new AssertionError(sums.get("FAILED") + " seeds have failed");
        }
        return sums;
    }

    public Outcome run(long seed) {
        Timeline time = new Timeline(seed);
        LoggedErrors errors = new LoggedErrors();
        try (errors) {
            scenario.accept(new Cluster(time, time.between(3, 5), controllers));
            return new Outcome(time.digest(), time.counts());
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "Seed " + seed + " failed at " + time.nowMs() + " ms: " + e.getMessage() + "\nRepeat with: mvn -pl "
                            + module
                            + " -am verify -Dfast -Psoak -Dtest=" + test.getSimpleName()
                            + " -Dsimulation.seed=" + seed
                            + " -Dsimulation.seeds=1 -Dsimulation.trace",
                    e);
        }
    }

    private static void runFaults(Cluster cluster) {
        Workload workload = new Workload(cluster);
        Faults faults = new Faults(cluster);
        cluster.time.runFor(FAULTS_MS);
        workload.stop();
        if (faults.end()) {
            workload.finish();
        }
    }
}
