package io.splashdam.broker.simulation;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.GroupCoordinatorFixture;
import io.splashdam.broker.coordinator.group.ManualPersister;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import io.splashdam.broker.coordinator.host.ShardLogs;
import io.splashdam.broker.coordinator.transaction.EmbeddedProducerResponse;
import io.splashdam.broker.coordinator.transaction.InitProducerRequest;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.coordinator.transaction.TransactionListener;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.local.SimulatedTransactions;
import io.splashdam.broker.local.TransactionalProducers;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.outcome.Event;
import io.splashdam.broker.outcome.Observations;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.InlineRing;
import io.splashdam.broker.ring.RingLimits;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Simulates applications that commit atomic transactions, successors that fence them, and other producers on the same
 * topics. Any disk operation can crash. The coordinators, ring, log, journal, checkpoint and recovery are real, and run
 * on one thread.
 *
 * <p>After each restart, the simulation checks the invariants of {@link io.splashdam.broker.outcome}, every log, and the
 * restored stores.
 */
final class WholeTransactionSimulation {
    private static final int STEPS = 250;
    private static final int CRASHES = 3;
    private static final int IDS = 2;
    private static final int MAX_STARTS_IN_A_ROW = 50;
    private static final int MAX_PUMPS = 2_000;

    private final SplittableRandom random;
    private final SimulatedDisk disk;
    private final Disk seenDisk;
    private final TransactionDefect defect;
    private final LogDirectoryConfig config;
    private final boolean isHeavy;
    private final boolean hasDirectWrites;
    private final Observations seen = new Observations();
    private final Map<TopicIdPartition, LogConfig> expected = new LinkedHashMap<>();
    private final List<TopicPartition> outputs = new ArrayList<>();
    private final List<SimulatedStore> stores = new ArrayList<>();
    private final List<SimulatedApplication> applications = new ArrayList<>();
    private ClusterImage image = ClusterImage.empty("simulated", 1);
    private Partitions partitions = new Partitions();
    private @Nullable World world;
    private long nowMs = 1_700_000_000_000L;
    private long nextProducerId = 1;
    private long nextOwner = 1;
    private int nextPlain;
    private int sweeps;
    private int powerLosses;
    private int starts;
    private int crashes;
    private int crashesInRecovery;

    /** The components that are created at each start of the broker. */
    private record World(
            LogDirectory directory,
            InlineRing ring,
            TransactionCoordinator transactions,
            GroupCoordinator groups,
            TransactionalProducers producers) {}

    record Outcome(int steps, int crashes, int crashesInRecovery, int powerLosses, int events) {}

    WholeTransactionSimulation(long seed, TransactionDefect defect) {
        this.random = new SplittableRandom(seed);
        this.disk = new SimulatedDisk(new SplittableRandom(seed + 1));
        this.defect = defect;
        this.seenDisk = defect.between(disk);
        this.hasDirectWrites = seed % 2 == 1;
        this.isHeavy = random.nextInt(4) == 0;
        int referenceBytes = isHeavy ? 100_000 : 300 + random.nextInt(3_000);
        this.config = new LogDirectoryConfig(
                1,
                null,
                64 * 1024,
                2,
                referenceBytes,
                1 + random.nextInt(2_000),
                Simulation.openFiles(1 + random.nextInt(8)),
                0);
        boolean isAllOs = random.nextInt(6) == 0;
        addTopic(ClusterImage.OFFSETS_TOPIC, 2, isAllOs);
        addTopic(ClusterImage.TRANSACTIONS_TOPIC, 2, isAllOs);
        addTopic("in", 1, isAllOs);
        addTopic("changelog", IDS, isAllOs || random.nextInt(3) == 0);
        addTopic("durable", 2, isAllOs);
        addTopic("fast", 2, true);
        for (TopicImage topic : List.of(topic("durable"), topic("fast"))) {
            for (int i = 0; i < topic.partitions(); i++) {
                outputs.add(new TopicPartition(topic.name(), i));
            }
        }
        for (int i = 0; i < IDS; i++) {
            stores.add(new SimulatedStore(new TopicPartition("changelog", i)));
        }
    }

    private void addTopic(String name, int count, boolean isOs) {
        UUID id = new UUID(1, random.nextLong());
        image = image.withTopic(new TopicImage(id, name, count, Map.of(), 0));
        LogConfig topic = LogConfigBuilder.fromDefaults()
                .withDurability(isOs ? Durability.OS : Durability.FSYNC)
                .withSegmentBytes(2_000 + random.nextInt(6_000))
                .withIndexIntervalBytes(random.nextInt(1_000))
                .build();
        for (int i = 0; i < count; i++) {
            expected.put(new TopicIdPartition(id, name, i), topic);
        }
    }

    private TopicImage topic(String name) {
        TopicImage found = image.topic(name);
        if (found == null) {
            throw new IllegalStateException("Expected a topic " + name);
        }
        return found;
    }

    private Partition partition(String topic, int number) {
        Partition found = partitions.of(topic(topic).id(), number);
        if (found == null) {
            throw new IllegalStateException("Expected partition " + number + " of " + topic);
        }
        return found;
    }

    private World world() {
        if (world == null) {
            throw new IllegalStateException("Expected a world");
        }
        return world;
    }

    // ---------------------------------------------------------------- the run

    Outcome run() throws IOException {
        start();
        int steps = 0;
        while (steps < STEPS || crashes < CRASHES) {
            if (random.nextInt(STEPS / 5) == 0 || steps > STEPS * 2) {
                disk.crashAfter(random.nextInt(60));
            }
            try {
                step();
                // The crash was caught before it reached this method.
                if (disk.isDown()) {
                    throw new SimulatedCrash();
                }
            } catch (SimulatedCrash crash) {
                crashes++;
                disconnect();
                if (random.nextInt(3) == 0) {
                    disk.restart();
                } else {
                    losePower();
                }
                start();
            }
            steps++;
            nowMs += random.nextInt(20);
        }
        disk.crashAfter(Long.MAX_VALUE);
        disk.failSometimes(0, 0);
        sweep();
        return new Outcome(
                steps, crashes, crashesInRecovery, powerLosses, seen.events().size());
    }

    private void step() throws IOException {
        if (hasFailed()) {
            disconnect();
            disk.restart();
            start();
        }
        int dice = random.nextInt(100);
        if (dice < 30) {
            act();
        } else if (dice < 40) {
            writePlain();
        } else if (dice < 55) {
            coordinate();
        } else if (dice < 65) {
            world().ring().stepAppend();
        } else if (dice < 87) {
            world().ring().stepFlush();
            noteStable();
        } else if (dice < 93) {
            checkpoint();
        } else if (dice < 98) {
            inherit(random.nextInt(IDS));
        } else if (random.nextInt(3) == 0) {
            fenceFromOutside(random.nextInt(IDS));
        } else {
            disk.failSometimes(random.nextInt(20), random.nextInt(10));
        }
    }

    private boolean hasFailed() {
        LogDirectory directory = world().directory();
        return directory.isFailed() || directory.logs().stream().anyMatch(PartitionLog::isFailed);
    }

    private void checkpoint() {
        try {
            world().ring().stepCheckpoint();
        } catch (IOException e) {
            // As on the checkpoint thread, the journal keeps its entries.
        }
    }

    private ClockReading now() {
        return new ClockReading(nowMs, nowMs);
    }

    private int coordinate() {
        return world().transactions().doWork(now()) + world().groups().doWork(now());
    }

    private void act() {
        applications.removeIf(SimulatedApplication::isDone);
        if (applications.isEmpty()) {
            inherit(random.nextInt(IDS));
        } else {
            applications.get(random.nextInt(applications.size())).act(outputs, isHeavy);
            if (random.nextInt(3) > 0) {
                coordinate();
            }
        }
    }

    /** Writes as a non-transactional producer. */
    private void writePlain() {
        TopicPartition to = outputs.get(random.nextInt(outputs.size()));
        String name = "plain." + nextPlain++;
        seen.add(new Event.Began(name, name, 0));
        seen.add(new Event.Wrote(name, to.topic() + "-" + to.partition(), name));
        if (to.topic().equals("fast") || expected.values().iterator().next().durability() == Durability.OS) {
            seen.add(new Event.MayBeLost(name));
        }
        seen.add(new Event.CommitRequested(name));
        String value = name + " " + "y".repeat(random.nextInt(isHeavy ? 1_500 : 100));
        AppendCallback reply = new AppendCallback() {
            @Override
            public void onAppended(long baseOffset, long logAppendTimeMs) {
                seen.add(new Event.Completed(name, Event.Outcome.COMMITTED));
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                // Nobody knows.
            }
        };
        world().ring()
                .tryAppend(partition(to.topic(), to.partition()), SimulatedApplication.batch("", value), true, reply);
    }

    private void noteStable() {
        if (random.nextInt(5) == 0) {
            expected.forEach((id, topic) -> {
                Partition at = partition(id.topic(), id.partition());
                String name = id + (topic.durability() == Durability.OS ? "@" + powerLosses : "");
                seen.add(new Event.Stable(name, at.lastStableOffset(), at.highWatermark()));
            });
        }
    }

    /** Steps all components until the response arrives. Returns null if a disk failure prevents it. */
    private <T> @Nullable T answer(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        for (int i = 0; i < MAX_PUMPS && !future.isDone(); i++) {
            coordinate();
            world().ring().stepAppend();
            world().ring().stepFlush();
            nowMs++;
        }
        return future.isDone() && !future.isCompletedExceptionally() ? future.join() : null;
    }

    /** Starts a new instance, which takes over the transactional id and continues where its predecessor stopped. */
    private void inherit(int number) {
        String id = "id" + number;
        EmbeddedProducerResponse answer = answer(world().transactions().initEmbedded(id, 60_000));
        if (answer == null || answer.producer() == null) {
            return;
        }
        long owner = nextOwner++;
        seen.add(new Event.Initialized(id, owner));
        Long position = committedOffset("g-" + id);
        if (position != null && !hasFailed()) {
            applications.add(new SimulatedApplication(
                    seen,
                    random,
                    stores.get(number),
                    id,
                    owner,
                    SimulatedTransactions.of(world().producers(), answer.producer()),
                    defect,
                    restore(number),
                    Math.max(0, position)));
        }
    }

    private void fenceFromOutside(int number) {
        String id = "id" + number;
        var answer = answer(world().transactions().initProducer(new InitProducerRequest(id, 60_000, -1, (short) -1)));
        if (answer != null && answer.error().isNone()) {
            seen.add(new Event.Initialized(id, nextOwner++));
        }
    }

    /** Returns the committed offset, -1 if the group has none, or null if it is currently unavailable. */
    private @Nullable Long committedOffset(String group) {
        FetchOffsetsResponse found = answer(world().groups().fetchOffsets(FetchOffsetsRequest.of(group, null)));
        for (int i = 0; i < 3 && found != null && !found.error().isNone(); i++) {
            // The group coordinator reloads its log after the disk was full.
            nowMs += 2_000;
            coordinate();
            found = answer(world().groups().fetchOffsets(FetchOffsetsRequest.of(group, null)));
        }
        if (found == null || !found.error().isNone()) {
            return null;
        }
        return found.offsets().isEmpty() ? -1L : found.offsets().get(0).offset();
    }

    /** The last sum in the changelog. */
    private int restore(int number) {
        int[] sum = {0};
        try {
            WholeLogWalk.walk(
                    partition("changelog", number), false, (offset, key, value) -> sum[0] = Integer.parseInt(key));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return sum[0];
    }

    // ---------------------------------------------------------------- checks

    private void sweep() throws IOException {
        String reader = "reader" + sweeps++;
        // Completes the requests in flight.
        for (int i = 0; i < 20; i++) {
            coordinate();
            world().ring().stepAppend();
            world().ring().stepFlush();
        }
        if (hasFailed()) {
            return;
        }
        for (TopicIdPartition id : expected.keySet()) {
            boolean isInternal = topic(id.topic()).isInternal();
            String name = id.topic() + "-" + id.partition();
            WholeLogWalk.Visitor read = (offset, key, value) ->
                    seen.add(new Event.Read(reader, name, offset, value.substring(0, value.indexOf(' '))));
            WholeLogWalk.walk(partition(id.topic(), id.partition()), true, isInternal ? null : read);
        }
        for (int i = 0; i < IDS; i++) {
            Long offset = committedOffset("g-id" + i);
            if (offset == null) {
                throw new AssertionError("Expected an answer for g-id" + i);
            }
            seen.add(new Event.FoundOffset(reader, "g-id" + i, "in-0", offset));
            checkChangelog(i);
        }
        seen.add(new Event.Swept(reader));
        seen.check();
    }

    /** One after the other, from the first. */
    private void checkChangelog(int number) throws IOException {
        int[] last = {0};
        WholeLogWalk.walk(partition("changelog", number), true, (offset, key, value) -> {
            if (Integer.parseInt(key) != last[0] + 1) {
                throw new AssertionError("Expected " + (last[0] + 1) + " next in changelog " + number + ", but found "
                        + key + " of " + value.trim());
            }
            last[0]++;
        });
    }

    private void checkStores() throws IOException {
        for (int i = 0; i < IDS; i++) {
            SimulatedStore store = stores.get(i);
            SimulatedStore.Version found = store.crash(random);
            Partition changelog = partition("changelog", i);
            if (found.position() > changelog.endOffset()) {
                throw new AssertionError("Expected store " + i + " to lag its changelog, which ends at "
                        + changelog.endOffset() + ", but it is at " + found);
            }
            int[] sum = {found.sum()};
            WholeLogWalk.walk(changelog, false, (offset, key, value) -> {
                if (offset >= found.position()) {
                    sum[0] = Integer.parseInt(key);
                }
            });
            if (sum[0] != restore(i)) {
                throw new AssertionError("Expected store " + i + " at " + found + " and the changelog's tail to give "
                        + restore(i) + ", but they give " + sum[0]);
            }
            store.restored(sum[0], changelog.endOffset());
        }
    }

    // ---------------------------------------------------------------- stops and starts

    private void losePower() {
        disk.losePower();
        powerLosses++;
    }

    private void disconnect() {
        applications.clear();
        world = null;
        partitions = new Partitions();
    }

    private void start() throws IOException {
        // In half of the runs, a journal that was written directly is continued through the page cache, and the
        // reverse.
        disk.allowDirect(hasDirectWrites && crashes % 3 != 1);
        for (int attempt = 0; attempt < MAX_STARTS_IN_A_ROW; attempt++) {
            if (attempt < 5 && random.nextInt(3) == 0) {
                disk.crashAfter(random.nextInt(150));
            }
            starts++;
            try {
                recover();
                break;
            } catch (SimulatedCrash crash) {
                crashesInRecovery++;
                if (random.nextInt(3) == 0) {
                    disk.restart();
                } else {
                    losePower();
                }
            } catch (IOException e) {
                if (e instanceof CorruptLogException || !String.valueOf(e).contains("(simulated)")) {
                    throw e;
                }
                disk.restart();
            }
        }
        disk.crashAfter(Long.MAX_VALUE);
        disk.failSometimes(0, 0);
        serve();
        checkStores();
        sweep();
    }

    private @Nullable LogDirectory recovered;

    private void recover() throws IOException {
        LogDirectory opened = defect.open(seenDisk, config, clock(), random);
        opened.recover(expected, id -> false);
        recovered = opened;
    }

    private InstantSource clock() {
        return () -> Instant.ofEpochMilli(nowMs);
    }

    private void serve() {
        LogDirectory directory = recovered;
        if (directory == null) {
            throw new IllegalStateException("Expected a directory");
        }
        partitions = new Partitions();
        for (TopicImage topic : image.topics()) {
            List<Partition> all = new ArrayList<>();
            for (int i = 0; i < topic.partitions(); i++) {
                PartitionLog log = directory.log(topic.id(), i);
                if (log == null) {
                    throw new AssertionError("Expected a log of " + topic + " after recovery");
                }
                all.add(new Partition(log, starts));
            }
            all.forEach(partitions::put);
        }
        InlineRing ring = InlineRing.manual(directory, RingLimits.of(64, 16 << 20), clock());
        DefectiveRing seenRing = new DefectiveRing(ring, defect);
        BrokerConfig settings = BrokerConfig.defaults();
        GroupCoordinator groups = new GroupCoordinator(
                settings.group(),
                ShardPartitioner.of(2),
                1_000_000,
                random,
                GroupListener.NONE,
                () -> image,
                Budgets.unlimited(),
                GroupCoordinatorFixture.swapFile(),
                new ManualPersister());
        TransactionCoordinator transactions = new TransactionCoordinator(
                settings.transaction(),
                ShardPartitioner.of(2),
                1_000_000,
                (markers, term) -> CompletableFuture.completedFuture(Set.of()),
                () -> CompletableFuture.completedFuture(nextProducerId++),
                () -> true,
                TransactionListener.NONE,
                Budget.unlimited());
        for (int shard = 0; shard < 2; shard++) {
            groups.elect(shard, starts, ShardLogs.of(i -> partition(ClusterImage.OFFSETS_TOPIC, i), seenRing, clock()));
            transactions.elect(
                    shard, starts, ShardLogs.of(i -> partition(ClusterImage.TRANSACTIONS_TOPIC, i), seenRing, clock()));
        }
        Partitions served = partitions;
        TransactionalProducers producers = new TransactionalProducers(
                () -> image, served, seenRing, transactions, groups, settings.transaction(), clock());
        world = new World(directory, ring, transactions, groups, producers);
        coordinate();
    }
}
