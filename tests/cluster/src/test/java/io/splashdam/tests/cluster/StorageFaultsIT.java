package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Damages one kind of file of one node in each round, under load. The next round begins when the node has the same
 * records as the others again. {@code -Dcluster.files=REGEX} selects kinds of files, and {@code -Dcluster.seconds} ends
 * the test early.
 */
class StorageFaultsIT extends ClusterFixture {
    private static final String KINDS = System.getProperty("cluster.files", ".*");
    private static final int MAX_SECONDS = Integer.getInteger("cluster.seconds", Integer.MAX_VALUE);
    private static final int FILES_PER_ROUND = 3;

    private final Random random = new Random(SEED);
    private final Deque<String> kinds = new ArrayDeque<>();

    /** The state of a node when its files are damaged. */
    private enum Moment {
        RUNNING,
        KILLED,
        STOPPED
    }

    @BeforeEach
    void start() throws Exception {
        cluster.add(
                        3,
                        Product.SPLASHDAM,
                        NodeProcess.Roles.BOTH,
                        "log.scrub.interval.ms=1000",
                        "log.scrub.bytes.per.second=100mb",
                        "log.index.interval.bytes=256",
                        "journal.bytes=4mb",
                        "metadata.log.max.record.bytes.between.snapshots=20000",
                        "offsets.topic.num.partitions=2",
                        "transaction.state.log.num.partitions=1")
                .start();
        startLoad();
        for (String topic : List.of(IdempotentWriter.TOPIC, TransactionalWriter.TOPIC)) {
            output("configs --alter --entity-type topics --entity-name " + topic + " --add-config segment.ms=5000");
        }
    }

    @Test
    void damageOfAnyFileOfOneNodeLosesNothing() throws Exception {
        List<String> commands = new ArrayList<>();
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_SECONDS);
        int round = 0;
        while (round < ROUNDS && System.nanoTime() - endNs < 0) {
            round++;
            NodeProcess victim = cluster.node(1 + random.nextInt(3));
            String damage = damage(victim);
            System.out.printf("%tT round %d: %s%n", System.currentTimeMillis(), round, damage);
            for (String command : heal(victim)) {
                commands.add(damage + ": " + command);
                System.out.println("  needed a command: " + command);
            }
        }
        load.stopAndVerify();
        System.out.printf(
                "%d rounds: %d healed by themselves, %d needed a command, none lost data%n",
                round, round - commands.size(), commands.size());
        commands.forEach(System.out::println);
    }

    private String damage(NodeProcess victim) throws Exception {
        Moment moment = Moment.values()[random.nextInt(Moment.values().length)];
        if (moment != Moment.RUNNING) {
            end(victim, moment);
        }
        Map<String, List<Path>> files = FileDamage.filesByKind(victim.data());
        String kind = nextKind(files.keySet());
        FileDamage damage = FileDamage.values()[random.nextInt(FileDamage.values().length)];
        Collections.shuffle(files.get(kind), random);
        for (Path file : files.get(kind).stream().limit(FILES_PER_ROUND).toList()) {
            try {
                damage.apply(file, random);
            } catch (NoSuchFileException e) {
                System.out.println("  the node has removed " + file);
            }
        }
        // The scrubber finds damage in segments. Only a start reads the other files.
        if (moment == Moment.RUNNING && !kind.matches("logs/.*\\.log")) {
            load.awaitProgress();
            end(victim, random.nextBoolean() ? Moment.KILLED : Moment.STOPPED);
        }
        return damage + " in " + kind + " of node " + victim.id() + ", " + moment;
    }

    private static void end(NodeProcess node, Moment how) throws InterruptedException {
        if (how == Moment.KILLED) {
            node.kill().join();
        } else {
            node.stop();
        }
    }

    /** Takes each kind once before any is repeated. */
    private String nextKind(Set<String> present) {
        kinds.retainAll(present);
        if (kinds.isEmpty()) {
            List<String> all = new ArrayList<>(present);
            all.removeIf(kind -> !kind.matches(KINDS));
            Collections.shuffle(all, random);
            kinds.addAll(all);
        }
        return kinds.remove();
    }

    /** Returns the reason if the node has needed an operator, who gives it an empty directory. */
    private List<String> heal(NodeProcess victim) throws Exception {
        List<String> commands = List.of();
        if (!victim.isUp()) {
            victim.launch();
        }
        try {
            awaitHealthy(victim);
        } catch (IllegalStateException e) {
            if (victim.isAlive()) {
                throw e;
            }
            commands = List.of(victim.log().lines().reduce("", (earlier, last) -> last));
            victim.reinstall(Product.SPLASHDAM);
            victim.launch();
            awaitHealthy(victim);
        }
        return commands;
    }

    private void awaitHealthy(NodeProcess victim) throws IOException {
        victim.awaitReady();
        for (var partition : cluster.partitions()) {
            NodeProcess other = cluster.node(victim.id() % 3 + 1);
            Eventually.holds(partition.topicPartition + " is repaired", () -> {
                victim.requireAlive();
                byte[] sound = StoredRecords.bytesOf(other, partition.topicPartition);
                byte[] found = StoredRecords.bytesOf(victim, partition.topicPartition);
                assertThat(Arrays.mismatch(sound, found)).isIn(-1, sound.length);
                assertThat(victim.directoryOf(partition.topicPartition).resolve("damage"))
                        .doesNotExist();
            });
        }
        cluster.awaitSettled();
        cluster.awaitQuorum();
        load.awaitProgress();
    }
}
