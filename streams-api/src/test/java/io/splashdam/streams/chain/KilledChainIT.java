package io.splashdam.streams.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.processor.StateRestoreListener;
import io.splashdam.streams.state.KeyValueIterator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills a chain of three topologies at random moments.
 *
 * <p>{@code -Dchain.rounds=100 -Dchain.records=100000 -Dchain.seed=N}; the soak's figures go to standard output.
 */
class KilledChainIT {
    private static final int ROUNDS = Integer.getInteger("chain.rounds", Soak.size(20, 3));
    private static final int RECORDS = Integer.getInteger("chain.records", Soak.size(100_000, 20_000));

    /**
     * The factor for the number of records in the first round, which ends when all of them are processed and flushed.
     */
    private static final int FIRST_ROUND = 5;

    private static final long SEED = Long.getLong("chain.seed", System.nanoTime());

    @TempDir
    Path temp;

    @Test
    void everyRecordCountsOnceAfterKills() throws Exception {
        killRounds("", false, 2, 4_000);
        checkEmbedded(false, "seed " + SEED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("soak")
    void everyRecordCountsOnceAfterManyKills(boolean isCaching) throws Exception {
        long beginNs = System.nanoTime();
        killRounds("", isCaching, ROUNDS, RECORDS);
        long records = checkEmbedded(isCaching, "seed " + SEED);
        print("embedded", isCaching, records, beginNs);
    }

    @Test
    @Tag("soak")
    void everyRecordCountsOnceOnOurBrokerOverTcp() throws Exception {
        long beginNs = System.nanoTime();
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            String bootstrap = splashdam.listen(0);
            killRounds(bootstrap, false, ROUNDS, RECORDS);
            print("tcp", false, check(bootstrap, KafkaCluster.at(bootstrap, Map.of()), false, "seed " + SEED), beginNs);
        }
    }

    @Test
    @Tag("soak")
    void everyRecordCountsOnceOnApacheKafka() throws Exception {
        long beginNs = System.nanoTime();
        try (KafkaProcess kafka = KafkaProcess.start(Files.createDirectories(temp.resolve("kafka")))) {
            killRounds(kafka.bootstrap(), false, ROUNDS, RECORDS);
            LogClient logClient = KafkaCluster.at(kafka.bootstrap(), Map.of());
            print("kafka", false, check(kafka.bootstrap(), logClient, false, "seed " + SEED), beginNs);
        }
    }

    private static void print(String where, boolean isCaching, long records, long beginNs) {
        System.out.printf(
                "chain %s: %d kills, %,d records in, cache %s, seed %d, %.0f s%n",
                where, ROUNDS, records, isCaching, SEED, (System.nanoTime() - beginNs) / 1e9);
    }

    private void killRounds(String where, boolean isCaching, int rounds, int records) throws Exception {
        Random random = new Random(SEED);
        for (int round = 0; round < rounds; round++) {
            String run = "round " + round + ", seed " + SEED;
            List<String> said = new ArrayList<>();
            try (ChainChild child = ChainChild.start(
                    temp, where, isCaching, round == 0 ? FIRST_ROUND * records : records, random.nextLong())) {
                child.await("running", said);
                if (round == 0) {
                    // From now on, no store may be restored from the beginning.
                    child.await("flushed", said);
                } else {
                    assertThat(said.stream().filter(line -> line.startsWith("restore")))
                            .as(run)
                            .allMatch(KilledChainIT::isTail);
                }
                assertThat(child.killAfter(random.nextInt(1500))).as(run).isTrue();
            }
        }
    }

    /** {@code restore TOPIC-PARTITION FROM TO REASON}: there is no reason where only the tail is replayed. */
    private static boolean isTail(String line) {
        return line.split(" ", 5)[4].isEmpty();
    }

    private long checkEmbedded(boolean isCaching, String run) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            return check(splashdam.listen(0), Embedded.on(splashdam).unwrap(LogClient.class), isCaching, run);
        }
    }

    /** Lets the chain finish, then compares. Returns how many records went in. */
    private long check(String bootstrap, LogClient logClient, boolean isCaching, String run) {
        Chain chain = new Chain(isCaching);
        Expected expected = new Expected(chain, bootstrap);
        Map<String, List<Long>> wanted = expected.out();
        assertThat(wanted).as(run).isNotEmpty();
        List<KafkaStreams> apps = chain.apps(temp.resolve("state"), logClient, new StateRestoreListener() {});
        try {
            apps.forEach(KafkaStreams::start);
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> apps.stream().anyMatch(app -> app.state().hasCompletedShutdown())
                            || Expected.last(expected.read("out")).equals(Expected.last(wanted)));
            expected.check(wanted, expected.read("out"), run);
            assertThat(table(apps.get(1), "folded-store"))
                    .as("%s: a store is the replay of its changelog", run)
                    .isEqualTo(Expected.last(expected.read("fold-folded-store-changelog")));
            assertThat(table(apps.get(2), "out-store"))
                    .as("%s: a store is the replay of its changelog", run)
                    .isEqualTo(Expected.last(expected.read("fold-again-out-store-changelog")))
                    .isEqualTo(Expected.last(wanted));
        } finally {
            apps.forEach(KafkaStreams::close);
        }
        return Expected.count(expected.read("in"));
    }

    private static Map<String, Long> table(KafkaStreams app, String store) {
        Map<String, Long> table = new HashMap<>();
        try (KeyValueIterator<String, Long> all = app.<String, Long>store(store).all()) {
            while (all.hasNext()) {
                KeyValue<String, Long> entry = all.next();
                table.put(entry.key, entry.value);
            }
        }
        return table;
    }
}
