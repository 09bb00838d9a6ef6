package io.splashdam.streams.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scales an application under load from one instance to four and then to two, and kills instances in between.
 *
 * <p>Options: {@code -Dgroup.rounds=100 -Dgroup.rate=2000 -Dgroup.seed=N}. Measurements are printed to standard output.
 */
class KilledGroupIT {
    private static final int ROUNDS = Integer.getInteger("group.rounds", Soak.size(20, 3));
    private static final int RATE = Integer.getInteger("group.rate", 1000);
    private static final long SEED = Long.getLong("group.seed", System.nanoTime());

    /** On a machine that cannot keep up with the rate, an unlimited backlog would make each round longer than the last. */
    private static final int MAX_BACKLOG = 20 * RATE;

    /** The number of instances at the end of each round. */
    private static final int[] SIZES = {1, 4, 2};

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path temp;

    private final List<Instance> instances = new ArrayList<>();
    private final List<Long> handOversMs = new ArrayList<>();
    private Random random = new Random(SEED);
    private int probes;

    @Test
    @Tag("soak")
    void instancesComeAndGoAndNothingIsLostOrDouble() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            run("tcp, short", splashdam.listen(0), new int[] {1, 2}, 2, 300);
        }
    }

    @Test
    @Tag("soak")
    void manyRoundsOnOurBroker() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            run("tcp", splashdam.listen(0), SIZES, ROUNDS, RATE);
        }
    }

    @Test
    @Tag("soak")
    void manyRoundsOnApacheKafka() throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(Files.createDirectories(temp.resolve("kafka")))) {
            run("kafka", kafka.bootstrap(), SIZES, ROUNDS, RATE);
        }
    }

    private void run(String where, String bootstrap, int[] sizes, int rounds, int rate) throws Exception {
        long beginNs = System.nanoTime();
        KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of());
        Shared.createTopics(cluster);
        cluster.close();
        for (int i = 0; i < 4; i++) {
            instances.add(new Instance(temp.resolve("instance-" + i), bootstrap, 0));
        }
        String run = where + ", seed " + SEED;
        try (Outcome outcome = new Outcome(bootstrap)) {
            try (Feeder feeder = new Feeder(bootstrap, rate, random.nextLong())) {
                for (int round = 0; round < rounds; round++) {
                    String what = round(sizes[round % sizes.length], round > 0);
                    long fromNs = System.nanoTime();
                    Duration pause = awaitProbes(feeder, outcome, run + ", round " + round + ": " + what);
                    handOversMs.add((System.nanoTime() - fromNs) / 1_000_000);
                    System.out.printf(
                            "  %s round %d: %s: %,d ms, at most %,d ms without progress, backlog %,d%n",
                            where,
                            round,
                            what,
                            handOversMs.get(round),
                            pause.toMillis(),
                            outcome.count("in") - outcome.completed());
                }
            }
            new Progress(run, outcome, instances).awaitAll();
            outcome.check(run);
            assertThat(instances.stream().flatMap(each -> each.rebuilt().stream()))
                    .as("%s: stores built anew that were there", run)
                    .isEmpty();
            System.out.printf(
                    "group %s: %d rounds, %,d records in, hand-over %,d ms at most, %,d in the middle, seed %d, %.0f s%n",
                    where,
                    rounds,
                    outcome.count("in"),
                    handOversMs.stream().mapToLong(Long::longValue).max().orElse(0),
                    handOversMs.stream()
                            .sorted()
                            .skip(handOversMs.size() / 2)
                            .findFirst()
                            .orElse(0L),
                    SEED,
                    (System.nanoTime() - beginNs) / 1e9);
        } finally {
            for (Instance each : instances) {
                if (each.isRunning()) {
                    each.kill();
                }
            }
        }
    }

    /** Kills one instance, restarts it if it is still needed, and scales the application to {@code size} instances. */
    private String round(int size, boolean isKilling) throws Exception {
        StringBuilder what = new StringBuilder();
        if (isKilling) {
            List<Instance> running =
                    instances.stream().filter(Instance::isRunning).toList();
            Instance killed = running.get(random.nextInt(running.size()));
            killed.kill();
            what.append("kill -9 ").append(instances.indexOf(killed));
            if (running.size() <= size) {
                killed.start();
                what.append(" and start");
            }
        }
        for (Instance each : instances) {
            if (count() < size && !each.isRunning()) {
                each.start();
                what.append(", start ").append(instances.indexOf(each));
            }
        }
        for (Instance each : instances) {
            if (count() > size && each.isRunning()) {
                assertThat(each.stop())
                        .as("instance %s stops", instances.indexOf(each))
                        .isTrue();
                what.append(", stop ").append(instances.indexOf(each));
            }
        }
        return what.append(", now ").append(size).toString();
    }

    private long count() {
        return instances.stream().filter(Instance::isRunning).count();
    }

    /**
     * Sends a unique record through every partition to verify that all tasks of the first sub-topology work. A unique
     * group key checks the second sub-topology. Returns the longest time without progress.
     */
    private Duration awaitProbes(Feeder feeder, Outcome outcome, String run) throws Exception {
        List<String> keys = new ArrayList<>();
        probes++;
        for (int partition = 0; partition < Shared.PARTITIONS; partition++) {
            keys.add("probe-" + probes + "-" + partition);
            feeder.send(partition, keys.get(partition), random.nextInt(1000));
        }
        return new Progress(run, outcome, instances).await(() -> {
            feeder.limit(outcome.completed() + MAX_BACKLOG);
            return outcome.hasFolded(keys);
        });
    }
}
