package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.source.Snapshot;
import io.splashdam.streams.engine.time.InputHold;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the timestamps of the unread records of a thread's inputs, up to their present ends, and passes them to each {@link InputHold}.
 * It has a source of its own while it scans.
 *
 * <p>Owned by the stream thread. It works in time slices on that thread, because it calls the application's serdes and extractors.
 */
final class InputScanner {
    private static final Logger log = LoggerFactory.getLogger(InputScanner.class);

    private static final long REPORT_INTERVAL_MS = 10_000;

    private final EngineConfig config;
    private final LogClient logClient;
    private final InputContext context;
    private final SnapshotProgress snapshots;
    private final Map<TopicPartition, Scan> running = new LinkedHashMap<>();
    private final Set<TopicPartition> ended = new HashSet<>();
    private List<ScannedInput> inputs = List.of();
    private @Nullable RecordSource source;
    private long reportedMs;

    private record Scan(ScannedInput input, long endOffset) {}

    InputScanner(EngineConfig config, LogClient logClient, InputContext context) {
        this.config = config;
        this.logClient = logClient;
        this.context = context;
        this.snapshots = new SnapshotProgress(logClient);
    }

    /** See {@link RecordDispatcher#attach}. */
    void attach(Executor reader, Runnable onResult) {
        snapshots.attach(reader, onResult);
    }

    /** Follows the snapshots for whose ends the inputs wait. Called before each poll. */
    void followSnapshots() {
        Set<Snapshot> awaited = new HashSet<>();
        inputs.forEach(input -> awaited.addAll(input.awaitedSnapshots()));
        if (!awaited.isEmpty()) {
            boolean hasAdvanced = snapshots.poll(awaited, context.nowMs());
            inputs.forEach(input -> input.followSnapshots(snapshots, hasAdvanced));
        }
    }

    /** Sets the queues of the thread. Running scans continue later, from the offsets that they have reached. */
    void setQueues(Collection<RecordQueue> queues) {
        interrupt();
        inputs = queues.stream()
                .map(RecordQueue::scannedInput)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Makes all records that arrive until the thread continues a part of a first scan. */
    void onPaused() {
        interrupt();
        inputs.forEach(ScannedInput::onPaused);
    }

    /** Returns true if {@link #scan} has something to do. */
    boolean hasWork() {
        for (int i = 0; i < inputs.size(); i++) {
            if (inputs.get(i).isDue()) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if no input needs a scan, not even one that waits for its writers. */
    boolean isDone() {
        return inputs.stream().allMatch(input -> input.hold().neededScan() == InputHold.Scan.NONE);
    }

    /**
     * Continues the scans until a time slice is over, or no record has been fetched.
     *
     * @param timeoutMs how long it may wait for records
     */
    void scan(long timeoutMs, BooleanSupplier isSliceOver) {
        if (running.isEmpty()) {
            begin();
        }
        RecordSource open = source;
        if (open == null) {
            return;
        }
        for (SourceBatch batch = open.poll(timeoutMs); batch != null; batch = open.poll(0)) {
            Scan scan = running.get(batch.partition());
            if (scan != null) {
                scan.input.scan(batch);
                endIfComplete(scan, open);
            }
            if (running.isEmpty() || isSliceOver.getAsBoolean()) {
                break;
            }
        }
        List.copyOf(running.values()).forEach(scan -> endIfComplete(scan, open));
        if (running.isEmpty()) {
            interrupt();
        } else {
            report();
        }
    }

    private void begin() {
        List<ScannedInput> due = inputs.stream().filter(ScannedInput::isDue).toList();
        Map<TopicPartition, Long> ends = logClient.logEndOffsets(
                due.stream().map(ScannedInput::partition).collect(Collectors.toSet()));
        for (ScannedInput input : due) {
            input.onScanBegun();
            long endOffset = ends.getOrDefault(input.partition(), 0L);
            if (input.hold().scanOffset() < endOffset) {
                running.put(input.partition(), new Scan(input, endOffset));
            } else {
                input.onScanEnded();
            }
        }
        if (!running.isEmpty()) {
            RecordSource opened = logClient.scanSource(config.guarantee());
            source = opened;
            opened.decodeAhead(
                    partition -> running.get(partition) instanceof Scan scan ? scan.input.valueCodec() : null);
            running.forEach((partition, scan) ->
                    opened.assign(partition, scan.input.hold().scanOffset()));
            reportedMs = context.nowMs();
        }
    }

    /** An open transaction ends a scan early, unless the scan follows a snapshot. Its records arrive when it commits. */
    private void endIfComplete(Scan scan, RecordSource open) {
        TopicPartition partition = scan.input.partition();
        boolean isAtEnd = scan.input.needsLogEnd() ? open.isAtEnd(partition) : open.isReadToEnd(partition);
        if (scan.input.hold().scanOffset() >= scan.endOffset || isAtEnd) {
            scan.input.onScanEnded();
            running.remove(partition);
            ended.add(partition);
            open.pause(Set.copyOf(ended));
        }
    }

    private void report() {
        if (Math.abs(context.nowMs() - reportedMs) >= REPORT_INTERVAL_MS) {
            reportedMs = context.nowMs();
            log.info(
                    "Application {} reads the timestamps of its backlog, so that no record is late. {} records of {} are left",
                    config.applicationId(),
                    running.values().stream()
                            .mapToLong(
                                    scan -> scan.endOffset - scan.input.hold().scanOffset())
                            .sum(),
                    running.keySet().stream()
                            .map(TopicPartition::topic)
                            .distinct()
                            .toList());
        }
    }

    private void interrupt() {
        running.clear();
        ended.clear();
        RecordSource open = source;
        source = null;
        if (open != null) {
            open.close();
        }
    }
}
