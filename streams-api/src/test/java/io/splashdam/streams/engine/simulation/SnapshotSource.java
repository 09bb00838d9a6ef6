package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.SnapshotState;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.source.Snapshot;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Writes the input as one to three snapshots while the applications run, like the source of a pipeline
 * (docs/internals/design/time.md). Each snapshot is unsorted, but newer than the one before. The source needs several
 * transactions for a snapshot, pauses between them, and restarts.
 */
final class SnapshotSource implements Disruption {
    private static final Snapshot.Origin ORIGIN = new Snapshot.Origin("files", "source");
    private static final String OFFSETS = ORIGIN.pipeline() + CompactedTopic.PIPELINE_SUFFIX;

    private static final int MAX_PAUSE_STEPS = 80;

    private static final long PAUSE_STEP_MS = 200;

    private final SimulatedLog log;
    private final Random random;
    private final InstantSource clock;
    private final Set<Path> paths;
    private final boolean hasShortWait;

    /** A start with several streams pauses its applications. A snapshot beside running ones is then always a later one. */
    private final boolean hasOneStream;

    /** The records of each snapshot that have not been committed. */
    private final Deque<List<SourceRecord>> snapshots = new ArrayDeque<>();

    private SimulatedTransaction transaction;
    private SnapshotState committed = SnapshotState.NONE;

    /** What the pending transaction records, or null if there is none. */
    private SnapshotState pending;

    private int pendingRecords;
    private boolean isAtStart;
    private int pauseSteps;
    private long committedMs;
    private long lookups;

    SnapshotSource(Scenario scenario, SimulatedLog log, Random random, InstantSource clock, Set<Path> paths) {
        this.log = log;
        this.random = random;
        this.clock = clock;
        this.paths = paths;
        this.hasShortWait = scenario.pipeline().inputWaitMs().get() == InputWait.SHORT_MS;
        this.hasOneStream = Collections.frequency(scenario.pipeline().inputs().values(), Pipeline.Kind.STREAM) == 1;
        log.createTopicIfAbsent(OFFSETS, 1, Map.of());
        split(scenario.input());
        start();
        isAtStart = random.nextBoolean();
        pauseSteps = isAtStart ? 0 : random.nextInt(MAX_PAUSE_STEPS);
    }

    private void split(List<SourceRecord> input) {
        List<SourceRecord> left = input;
        for (int cuts = random.nextInt(3); cuts > 0; cuts--) {
            long cutMs = left.get(random.nextInt(left.size())).message().timestampMs();
            snapshots.add(left.stream()
                    .filter(each -> each.message().timestampMs() < cutMs)
                    .toList());
            left = left.stream()
                    .filter(each -> each.message().timestampMs() >= cutMs)
                    .toList();
        }
        snapshots.add(left);
        snapshots.removeIf(List::isEmpty);
    }

    private void start() {
        transaction = log.transaction(ORIGIN.pipeline(), ORIGIN.source(), ProcessingGuarantee.EXACTLY_ONCE);
        transaction.open();
        isAtStart = true;
    }

    @Override
    public boolean isOver() {
        return snapshots.isEmpty();
    }

    @Override
    public long step() {
        long silentMs = clock.millis() - committedMs;
        if (hasShortWait
                && committed.isOpen()
                && silentMs > 2 * InputWait.SHORT_MS
                && log.endRequests(OFFSETS) > lookups) {
            paths.add(Path.SNAPSHOT_AWAITED_BEYOND_THE_WAIT);
        }
        lookups = log.endRequests(OFFSETS);
        if (pauseSteps > 0) {
            pauseSteps--;
            return PAUSE_STEP_MS;
        }
        if (random.nextInt(3) > 0) {
            return 0;
        }
        if (pending == null) {
            write();
        } else if (random.nextInt(5) == 0) {
            restart();
        } else {
            commit();
        }
        pauseSteps = random.nextInt(pending == null ? 3 : 12) == 0 ? random.nextInt(MAX_PAUSE_STEPS) : 0;
        return 0;
    }

    /** Sends the next records. A transaction without records may record the end, as after an empty poll. */
    private void write() {
        List<SourceRecord> left = snapshots.getFirst();
        pendingRecords = Math.min(left.size(), 1 + random.nextInt(40));
        boolean staysOpen = pendingRecords < left.size() || (pendingRecords > 0 && random.nextBoolean());
        pending = committed.isOpen()
                ? new SnapshotState(committed.number(), committed.transactions() + 1, staysOpen)
                : new SnapshotState(Math.max(committed.number() + 1, clock.millis()), 1, staysOpen);
        Snapshot snapshot = new Snapshot(ORIGIN, pending.number(), isAtStart && hasOneStream);
        Set<TopicPartition> named = new HashSet<>();
        for (SourceRecord record : left.subList(0, pendingRecords)) {
            Trace.print("loading %s", record);
            Message plain = record.message();
            transaction.append(
                    record.partition(),
                    named.add(record.partition()) ? plain.with(SnapshotHeader.naming(snapshot)) : plain);
        }
        transaction
                .topic(OFFSETS)
                .append(
                        0,
                        CompactedTopic.row(SnapshotState.KEY_PREFIX + ORIGIN.source(), pending.text(), clock.millis()));
        transaction.send();
    }

    private void commit() {
        Trace.print("the source commits %s", pending);
        transaction.commit();
        if (committed.number() != 0 && committed.number() != pending.number()) {
            paths.add(Path.FURTHER_SNAPSHOT);
        }
        committed = pending;
        committedMs = clock.millis();
        pending = null;
        List<SourceRecord> left = snapshots.removeFirst();
        if (committed.isOpen()) {
            snapshots.addFirst(left.subList(pendingRecords, left.size()));
        } else {
            isAtStart = false;
        }
    }

    private void restart() {
        Trace.print("the source restarts");
        transaction.abort();
        if (log.isRemote() && pendingRecords > 0) {
            paths.add(Path.SNAPSHOT_ABORTED);
        }
        if (committed.isOpen()) {
            paths.add(Path.SNAPSHOT_CONTINUED);
        }
        pending = null;
        start();
    }
}
