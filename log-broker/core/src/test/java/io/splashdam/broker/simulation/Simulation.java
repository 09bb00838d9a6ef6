package io.splashdam.broker.simulation;

import io.splashdam.broker.compaction.CleanablePart;
import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.log.CompactionConfig;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.cleaner.CleanerConfig;
import io.splashdam.broker.log.cleaner.LogCleaning;
import io.splashdam.broker.log.directory.FaultyLog;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.ring.InlineRing;
import io.splashdam.broker.ring.RingLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a broker for one seed, with retrying producers, readers, truncation, retention and topic deletion. Any disk
 * operation can fail or crash, even during recovery. All checkers run after each restart.
 */
final class Simulation {
    private static final int STEPS = 500;
    private static final int CRASHES = 3;
    private static final int TOPICS = 3;
    private static final int MAX_STARTS_IN_A_ROW = 50;

    private final SplittableRandom random;
    private final SimulatedDisk disk;
    private final Disk seenDisk;
    /** Is used by every third seed. */
    private final WindowsDisk windows;

    private final InjectedDefect defect;
    private final LogDirectoryConfig config;

    // The simulation treats the metadata as always durable.
    private final Map<TopicIdPartition, LogConfig> expected = new LinkedHashMap<>();
    private final Set<UUID> deleted = new HashSet<>();

    private final List<SimulatedProducer> producers = new ArrayList<>();
    private final Map<TopicIdPartition, Partition> partitions = new LinkedHashMap<>();
    private @Nullable LogDirectory directory;
    private @Nullable InlineRing ring;
    private @Nullable LogCleaning cleaning;
    private long nowMs = 1_700_000_000_000L;
    /** Large batches, all inline, and a checkpoint only when the journal is full. */
    private final boolean isHeavy;

    private final boolean hasDirectWrites;

    /** With some seeds, the append and flush threads encounter unexpected errors. */
    private final int surprisePerMille;

    private long nextId = 1;
    private long nextTopic = 1;
    private int crashes;
    private int starts;
    private int cleanings;
    private int crashesInRecovery;
    private boolean wasInDoubt;
    private Busy busy = Busy.ALL;

    /** Marks the simulated threads that are inside an operation. The others continue in the meantime. */
    private enum Busy {
        FLUSH,
        CHECKPOINT,
        CLEANER,
        ALL
    }

    Simulation(long seed, InjectedDefect defect) {
        this.random = new SplittableRandom(seed);
        this.disk = new SimulatedDisk(new SplittableRandom(seed + 1));
        this.defect = defect;
        this.windows = new WindowsDisk(disk);
        this.seenDisk = defect == InjectedDefect.NONE && seed % 3 == 0 ? windows : defect.between(disk);
        this.hasDirectWrites = seed % 2 == 1;
        this.isHeavy = random.nextInt(3) == 0;
        this.surprisePerMille = seed % 4 == 0 ? 3 : 0;
        int referenceBytes = isHeavy ? 100_000 : 600 + random.nextInt(3000);
        this.config = new LogDirectoryConfig(
                1, null, 32 * 1024, 2, referenceBytes, 1 + random.nextInt(2000), openFiles(1 + random.nextInt(8)), 0);
    }

    /** A few worlds have so few that files are forced and closed all the time; in the others a crash finds much that is not forced. */
    static int openFiles(int drawn) {
        return drawn <= 2 ? drawn : 1_000;
    }

    /** Holds statistics, with which tests verify that the simulation has covered enough cases. */
    record Outcome(
            int steps,
            int crashes,
            int crashesInRecovery,
            int starts,
            long failedForces,
            int cleanings,
            long surprises) {}

    Outcome run() throws IOException {
        for (int i = 0; i < TOPICS; i++) {
            addTopic();
        }
        start();
        int steps = 0;
        while (steps < STEPS || crashes < CRASHES) {
            if (random.nextInt(STEPS / 5) == 0 || steps > STEPS * 2) {
                disk.crashAfter(random.nextInt(60));
            }
            stepOrCrash();
            steps++;
        }
        settle();
        requireOnlyHandledRefusals();
        return new Outcome(steps, crashes, crashesInRecovery, starts, disk.failedForces(), cleanings, disk.surprises());
    }

    /** Only the deletion of a log expects open files. Other refusals would pass for one of the simulated failures. */
    private void requireOnlyHandledRefusals() {
        for (String refusal : windows.refusals()) {
            if (!refusal.matches("rename the directory logs/.*|delete the directory logs/.*-delete")) {
                throw new AssertionError("Expected to work on Windows, but it refuses to " + refusal);
            }
        }
    }

    private void stepOrCrash() throws IOException {
        try {
            step();
        } catch (SimulatedCrash crash) {
            crashes++;
            crash();
        }
        nowMs += random.nextInt(20);
    }

    /**
     * Continues a finished run with a storage fault. The node must go on as if nothing had happened, or say what is
     * damaged, which it may only do for files that it cannot rebuild. Returns how it has reacted.
     */
    String runWithDamage() throws IOException {
        steps(random.nextInt(60));
        List<DiskDamage.Kind> kinds = new ArrayList<>(List.of(DiskDamage.Kind.values()));
        boolean isRunning = random.nextBoolean();
        if (isRunning) {
            kinds.remove(DiskDamage.Kind.MISSING_DIRECTORY);
        } else if (random.nextBoolean()) {
            losePower();
        }
        DiskDamage.Fault fault = new DiskDamage(disk, random, this::isOs).inject(kinds);
        wasInDoubt = false;
        try {
            steps(isRunning ? random.nextInt(30) : 0);
            disk.crashAfter(Long.MAX_VALUE);
            crash();
            return "unharmed";
        } catch (CorruptLogException | DirectoryUnusableException e) {
            requireEssential(fault, e);
            return "reported";
        } catch (AssertionError e) {
            if (!wasInDoubt || !String.valueOf(e.getMessage()).matches(".*where it was .*, but found null .*")) {
                throw new AssertionError(fault + ": " + e.getMessage(), e);
            }
            requireEssential(fault, e);
            return "warned of a loss";
        }
    }

    private void steps(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            stepOrCrash();
        }
    }

    private boolean isOs(String directory) {
        return expected.entrySet().stream()
                .anyMatch(each -> directory.endsWith(each.getKey().directoryName())
                        && each.getValue().durability() == Durability.OS);
    }

    private static void requireEssential(DiskDamage.@Nullable Fault fault, Throwable reaction) {
        if (fault == null || fault.isOfDerivedFiles()) {
            throw new AssertionError("Expected the node to overcome " + fault, reaction);
        }
    }

    /** Finishes without failures, so that every record that was sent is acknowledged. */
    private void settle() throws IOException {
        disk.restart();
        restartIfFailed(true);
        for (int i = 0; i < 20; i++) {
            producers.forEach(this::sendAgain);
            ring().stepAppend();
            flush();
        }
        check();
        ring().close();
        directory().close();
        disconnect();
        start();
    }

    private LogDirectory directory() {
        if (directory == null) {
            throw new IllegalStateException("Expected a directory");
        }
        return directory;
    }

    private InlineRing ring() {
        if (ring == null) {
            throw new IllegalStateException("Expected a ring");
        }
        return ring;
    }

    // ---------------------------------------------------------------- steps

    private void step() throws IOException {
        restartIfFailed(false);
        int dice = random.nextInt(100);
        if (random.nextInt(1000) < (isHeavy ? 2 : 80)) {
            checkpoint();
        } else if (random.nextInt(8) == 0) {
            compact();
        } else if (dice < 44) {
            send();
        } else if (dice < 64) {
            append();
        } else if (dice < 84) {
            flush();
        } else if (dice < 92) {
            read();
        } else {
            rarely(random.nextInt(16));
        }
    }

    private void rarely(int dice) throws IOException {
        switch (dice) {
            case 0, 1 -> truncate();
            case 2, 3 -> retain();
            case 4 -> deleteTopic();
            case 5 -> addAndCreateTopic();
            case 6 -> stopAndStart();
            case 7 -> kill();
            case 8, 9, 10 -> disk.failSometimes(random.nextInt(40), random.nextInt(20));
            default -> disk.failSometimes(0, 0);
        }
    }

    private void send() {
        SimulatedProducer producer = producers.get(random.nextInt(producers.size()));
        Partition partition = partitions.get(producer.history().id());
        if (partition != null) {
            int valueBytes = isHeavy || random.nextInt(10) == 0 ? 1500 : 8 + random.nextInt(200);
            producer.send(ring(), partition, 1 + random.nextInt(4), valueBytes, nowMs);
        }
    }

    private void sendAgain(SimulatedProducer producer) {
        Partition partition = partitions.get(producer.history().id());
        if (partition != null) {
            producer.sendAgain(ring(), partition, nowMs);
        }
    }

    private void append() {
        disk.surpriseSometimes(surprisePerMille);
        ring().stepAppend();
        disk.surpriseSometimes(0);
    }

    private int flush() {
        busy = Busy.FLUSH;
        disk.surpriseSometimes(surprisePerMille);
        // It may have failed earlier, for example in a checkpoint round that is about to free space.
        boolean hasFailedBefore = directory().isFailed();
        int groups = ring().stepFlush();
        if (!hasFailedBefore) {
            requireJournalSpace();
        }
        disk.surpriseSometimes(0);
        busy = Busy.ALL;
        defect.afterFlush(directory());
        return groups;
    }

    /**
     * Without failures, a checkpoint round must free space. Otherwise the flush thread of a real ring would wait
     * forever.
     */
    private void requireJournalSpace() {
        boolean isFull = String.valueOf(directory().failure()).contains("no checkpoint makes room");
        if (isFull && !disk.isFailing() && directory().logs().stream().noneMatch(PartitionLog::isFailed)) {
            throw new AssertionError(
                    "Expected checkpoints to make room in the journal",
                    directory().failure());
        }
    }

    private void checkpoint() {
        busy = Busy.CHECKPOINT;
        try {
            ring().stepCheckpoint();
        } catch (IOException e) {
            // As on the checkpoint thread, the journal keeps its entries.
        }
        busy = Busy.ALL;
    }

    private void read() throws IOException {
        for (Partition partition : partitions.values()) {
            long from = partition.startOffset()
                    + random.nextLong(Math.max(1, partition.highWatermark() - partition.startOffset()));
            if (from >= partition.highWatermark()) {
                continue;
            }
            LogSlice slice;
            try {
                slice = partition.read(from, 2000, IsolationLevel.READ_UNCOMMITTED, true);
            } catch (IOException e) {
                requireFailed(partition, e);
                continue;
            }
            ByteBuffer bytes = slice.read();
            slice.release();
            show(partition, bytes);
        }
    }

    private static void requireFailed(Partition partition, IOException e) throws IOException {
        if (!partition.log().isFailed() || e instanceof CorruptLogException) {
            throw e;
        }
    }

    private void show(Partition partition, ByteBuffer bytes) {
        BatchView batch = new BatchView();
        RecordCursor cursor = new RecordCursor();
        for (int at = 0; at < bytes.limit(); at += batch.sizeBytes()) {
            cursor.open(batch.wrap(bytes, at));
            while (cursor.next()) {
                historyOf(partition.log().id()).show(cursor.record().offset(), SimulatedProducer.idOf(cursor.record()));
            }
        }
    }

    private History historyOf(TopicIdPartition id) {
        for (SimulatedProducer producer : producers) {
            if (producer.history().id().equals(id)) {
                return producer.history();
            }
        }
        throw new IllegalStateException("Expected a producer of " + id);
    }

    private void drain() {
        ring().stepAppend();
        // All other threads wait too, so nothing happens in the meantime.
        while (ring().stepFlush() > 0) {
            defect.afterFlush(directory());
        }
    }

    private @Nullable Partition anyPartition() {
        List<Partition> all = new ArrayList<>(partitions.values());
        return all.isEmpty() ? null : all.get(random.nextInt(all.size()));
    }

    /** Truncates the log as a follower does after a leader change. The affected producers restart. */
    private void truncate() {
        drain();
        Partition partition = anyPartition();
        if (partition == null || directory().isFailed() || partition.log().isFailed()) {
            return;
        }
        PartitionLog log = partition.log();
        long to = log.endOffset() - random.nextLong(Math.max(1, Math.min(20, log.endOffset() - log.startOffset() + 1)));
        // Truncation removes whole batches.
        // From here on the records may be gone, or not, until the truncation has returned.
        historyOf(log.id()).cutFrom(to - 4);
        producersOf(log.id()).forEach(SimulatedProducer::beginAnew);
        try {
            log.truncator().truncateTo(to);
            partitions.put(log.id(), new Partition(log, starts));
        } catch (IOException e) {
            if (!log.isFailed() && !directory().isFailed()) {
                throw new AssertionError("Expected a log whose truncation failed to be failed", e);
            }
        }
    }

    private List<SimulatedProducer> producersOf(TopicIdPartition id) {
        return producers.stream()
                .filter(producer -> producer.history().id().equals(id))
                .toList();
    }

    private void retain() throws IOException {
        Partition partition = anyPartition();
        if (partition == null || partition.log().isFailed()) {
            return;
        }
        drain();
        PartitionLog log = partition.log();
        try {
            if (random.nextBoolean()) {
                long most = partition.highWatermark() - log.startOffset();
                log.retention().advanceStartOffset(log.startOffset() + random.nextLong(most / 2 + 1));
            } else {
                log.retention().maintain(nowMs, partition.highWatermark());
            }
        } catch (IOException e) {
            if (e instanceof CorruptLogException) {
                throw e;
            }
        }
    }

    /** Runs some steps of the current cleaning or of a new one. The log may change arbitrarily between calls. */
    private void compact() throws IOException {
        if (directory().isFailed()) {
            return;
        }
        try {
            if (cleaning == null) {
                beginCleaning();
            }
            for (int steps = random.nextInt(4); cleaning != null && steps >= 0; steps--) {
                busy = Busy.CLEANER;
                LogCleaning begun = cleaning;
                // It is set again if the cleaning continues.
                cleaning = null;
                if (begun.step()) {
                    cleaning = begun;
                } else {
                    cleanings += begun.isComplete() ? 1 : 0;
                    directory().cleaner().finished(begun);
                }
            }
        } catch (IOException e) {
            if (e instanceof CorruptLogException) {
                throw e;
            }
        } finally {
            busy = Busy.ALL;
        }
    }

    private void beginCleaning() throws IOException {
        Partition partition = anyPartition();
        if (partition == null
                || !partition.log().config().compact()
                || partition.log().isFailed()) {
            return;
        }
        PartitionLog log = partition.log();
        CleanablePart part = directory().cleaner().cleanablePart(log, partition.highWatermark(), nowMs);
        if (part.from() == part.to() || log.appender().stagedBytes() > 0) {
            return;
        }
        CleanerConfig memory = new CleanerConfig(random.nextInt(3) == 0 ? 24 * 12 : 1 << 16, 1024);
        cleaning = directory()
                .cleaner()
                .begin(
                        log,
                        part,
                        log.appender().cleaningSnapshot(),
                        memory,
                        LogCleaning.Throttle.UNLIMITED,
                        Expiry.at(nowMs));
    }

    private void addTopic() {
        long number = nextTopic++;
        // Topic names are reused with new ids.
        TopicIdPartition id =
                new TopicIdPartition(new UUID(number, random.nextLong()), "topic" + number % 4, (int) (number % 2));
        for (TopicIdPartition other : expected.keySet()) {
            if (other.directoryName().equals(id.directoryName())) {
                return;
            }
        }
        LogConfig topic = LogConfigBuilder.fromDefaults()
                .withDurability(random.nextInt(3) == 0 ? Durability.OS : Durability.FSYNC)
                .withSegmentBytes(2000 + random.nextInt(6000))
                .withIndexIntervalBytes(random.nextInt(1000))
                .withRetention(random.nextInt(4000), -1, random.nextInt(500))
                .build();
        if (random.nextInt(2) == 0) {
            long minLagMs = random.nextInt(3) == 0 ? random.nextInt(500) : 0;
            topic = LogConfigBuilder.from(topic)
                    .withCompaction(
                            new CompactionConfig(0, minLagMs, Long.MAX_VALUE, random.nextInt(2000)),
                            random.nextInt(3) == 0)
                    .build();
        }
        History history = new History(id, topic);
        for (int i = random.nextInt(2); i >= 0; i--) {
            producers.add(new SimulatedProducer(history, this::ids));
        }
        expected.put(id, topic);
    }

    private long ids(int count) {
        long first = nextId;
        nextId += count;
        return first;
    }

    private void addAndCreateTopic() {
        int before = expected.size();
        addTopic();
        if (expected.size() == before || directory().isFailed()) {
            return;
        }
        TopicIdPartition id = List.copyOf(expected.keySet()).get(before);
        try {
            partitions.put(id, new Partition(directory().create(id, expected.get(id)), starts));
        } catch (IOException e) {
            directory().fail(e);
        }
    }

    private void deleteTopic() {
        if (expected.size() <= 1) {
            return;
        }
        List<TopicIdPartition> ids = List.copyOf(expected.keySet());
        TopicIdPartition id = ids.get(random.nextInt(ids.size()));
        drain();
        expected.remove(id);
        deleted.add(id.topicId());
        producers.removeIf(producer -> producer.history().id().equals(id));
        Partition partition = partitions.remove(id);
        if (partition == null) {
            return;
        }
        partition.close();
        try {
            directory().delete(partition.log(), LogRemoval.Reason.TOPIC_DELETED);
        } catch (IOException e) {
            directory().fail(e);
        }
    }

    // ---------------------------------------------------------------- stops and starts

    private void restartIfFailed(boolean always) throws IOException {
        boolean isFailed = directory().isFailed() || directory().logs().stream().anyMatch(PartitionLog::isFailed);
        if (isFailed && (always || random.nextInt(10) == 0)) {
            requireAllAnswered();
            kill();
        }
    }

    /** A failed directory must complete all pending requests. */
    private void requireAllAnswered() {
        drain();
        for (SimulatedProducer producer : producers) {
            if (producer.isWaiting()) {
                throw new AssertionError("Expected everyone to be answered after "
                        + directory().failure() + ", but " + producer.history() + " still waits");
            }
        }
    }

    private void stopAndStart() throws IOException {
        try {
            ring().close();
            directory().close();
        } catch (IOException e) {
            // The next start recovers whatever was not written.
        }
        disconnect();
        disk.restart();
        start();
    }

    /** Simulates kill -9: the page cache survives, including data that has not reached the disk. */
    private void kill() throws IOException {
        disconnect();
        disk.restart();
        start();
    }

    private void crash() throws IOException {
        disconnect();
        if (random.nextInt(4) == 0) {
            disk.restart();
        } else {
            losePower();
        }
        start();
    }

    private void losePower() {
        disk.losePower();
        for (SimulatedProducer producer : producers) {
            if (producer.history().config().durability() == Durability.OS) {
                producer.history().forgetFrom(0);
                producer.beginAnew();
            }
        }
    }

    private void disconnect() {
        producers.forEach(SimulatedProducer::disconnect);
        busy = Busy.ALL;
        partitions.clear();
        ring = null;
        directory = null;
        cleaning = null;
    }

    private void start() throws IOException {
        // In half of the runs, a journal that was written directly is continued through the page cache, and the
        // reverse.
        disk.allowDirect(hasDirectWrites && crashes % 3 != 1);
        for (int attempt = 0; attempt < MAX_STARTS_IN_A_ROW; attempt++) {
            if (attempt < 5 && random.nextInt(3) == 0) {
                disk.crashAfter(random.nextInt(150));
            } else if (attempt < 5 && random.nextInt(8) == 0) {
                disk.failSometimes(10, 10);
            }
            starts++;
            windows.endProcess();
            try {
                recover();
                break;
            } catch (SimulatedCrash crash) {
                crashes++;
                crashesInRecovery++;
                if (random.nextInt(3) == 0) {
                    disk.restart();
                } else {
                    losePower();
                }
            } catch (IOException e) {
                if (e instanceof CorruptLogException || !(e + " " + e.getCause()).contains("(simulated)")) {
                    throw e;
                }
                disk.restart();
            }
        }
        disk.crashAfter(Long.MAX_VALUE);
        disk.failSometimes(0, 0);
        check();
        disk.meanwhile(this::meanwhile);
    }

    private void recover() throws IOException {
        InstantSource clock = () -> Instant.ofEpochMilli(nowMs);
        LogDirectory opened = defect.open(seenDisk, config, clock, random);
        wasInDoubt |= opened.lastRun().doubt() != null;
        opened.recover(expected, deleted::contains);
        directory = opened;
        ring = InlineRing.manual(opened, RingLimits.of(64, 1 << 20), clock);
        partitions.clear();
        for (TopicIdPartition id : expected.keySet()) {
            PartitionLog log = opened.log(id.topicId(), id.partition());
            if (log == null) {
                throw new AssertionError("Expected a log of " + id + " after recovery");
            }
            partitions.put(id, new Partition(log, starts));
        }
    }

    private void check() throws IOException {
        for (Map.Entry<TopicIdPartition, Partition> each : partitions.entrySet()) {
            Found found = Found.in(each.getValue().log(), nowMs);
            History history = historyOf(each.getKey());
            for (Checker checker : Checkers.ALL) {
                checker.check(history, found);
            }
        }
    }

    /** The append thread and the flush thread do not wait for the forces of checkpoints and cleanings. */
    private void meanwhile() {
        Busy forcing = busy;
        if (forcing == Busy.ALL || random.nextInt(4) != 0) {
            return;
        }
        busy = Busy.ALL;
        send();
        ring().stepAppend();
        if (forcing != Busy.FLUSH && random.nextBoolean() && FaultyLog.hasAmpleSpace(directory())) {
            ring().stepFlush();
        }
        busy = forcing;
    }
}
