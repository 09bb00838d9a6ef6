package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.metadata.RestoredTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.SnapshotState;
import io.splashdam.streams.engine.order.SnapshotHeader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Stores the progress of a source among the {@link PipelineRecords}. A task reads it after it has opened its transaction, which
 * fences earlier instances. The task writes it in the same transaction as the records. Used by one thread.
 */
public final class SourceOffsets {
    private static final Logger log = EscapingLogger.of(SourceOffsets.class);

    /** Named {@code SOURCE/PARTITION}. The other types have the name of the source. */
    private static final RecordType<Offset> OFFSET = RecordType.of("offset", Offset.class)
            .inProgressPartition()
            .writtenBy(Offset::toJson)
            .readFirstBy(Offset::ofPlainJson);

    private static final RecordType<Target> TARGET =
            RecordType.of("target", Target.class).inProgressPartition();
    private static final RecordType<Rows> ROWS =
            RecordType.of("rows", Rows.class).inProgressPartition();
    private static final RecordType<SnapshotState> SNAPSHOT =
            new RecordType<>(SnapshotState.TYPE, RecordType.PROGRESS, SnapshotState::text, SnapshotState::parse);

    private final PipelineRecords records;
    private final String source;
    private final Map<String, @Nullable String> changed = new LinkedHashMap<>();

    /** The offsets that the last transaction has set. */
    private Map<String, @Nullable String> written = Map.of();

    private Metadata stored;
    private boolean hasPosition;

    /** The greatest logical time of the rows, including those of the open transaction. */
    private long newestRowMs;

    private boolean hasRows;
    private boolean hasLaterRows;

    /** @param at the offset in one source partition, in the format of the source */
    private record Offset(String at) {
        private static final String START = "{\"at\":\"";
        private static final String END = "\"}";

        String toJson() {
            var json = new StringBuilder(START);
            JsonStringEncoder.getInstance().quoteAsString(at, json);
            return json.append(END).toString();
        }

        /** Returns null unless the JSON is a result of {@link #toJson} without escapes. */
        static @Nullable Offset ofPlainJson(String json) {
            int end = json.indexOf('"', START.length());
            boolean isPlain = json.startsWith(START)
                    && json.endsWith(END)
                    && end == json.length() - END.length()
                    && json.indexOf('\\') < 0;
            return isPlain ? new Offset(json.substring(START.length(), end)) : null;
        }
    }

    /** Identifies the topic that has received the records. */
    private record Target(String topicId) {
        boolean hasRecordsIn(String presentId, Metadata stored) {
            return topicId.equals(presentId) || RestoredTopic.isIn(stored, presentId);
        }
    }

    /**
     * Describes the rows of a joined table that a source has copied.
     *
     * @param newestMs their greatest logical time (docs/internals/design/start-order.md)
     * @param hasLaterRows true if it has copied rows after its first snapshot
     */
    private record Rows(long newestMs, boolean hasLaterRows) {}

    /**
     * Holds what a source has committed.
     *
     * @param offsets by source partition; empty if the source starts from its beginning
     * @param hasLaterRows true if it has copied the rows of a joined table after its first snapshot
     * @param hasLostTopic true if it starts from its beginning because the topic with its records has been deleted
     */
    public record Committed(Map<String, String> offsets, boolean hasLaterRows, boolean hasLostTopic) {}

    SourceOffsets(PipelineRecords records, String source) {
        this.records = records;
        this.source = source;
        this.stored = records.read(source);
    }

    // ---------------------------------------------------------------- called by a start or a recalculation

    /** Returns the greatest logical time of the rows of some sources, or {@link SnapshotHeader#NONE} if one of them has recorded none. */
    public static long newestRowMs(LogClient logClient, String pipelineId, List<String> sources) {
        Metadata stored = new PipelineRecords(logClient, pipelineId).read();
        long newestMs = 0;
        for (String source : sources) {
            Optional<Rows> rows = stored.get(ROWS, source);
            if (rows.isEmpty()) {
                return SnapshotHeader.NONE;
            }
            newestMs = Math.max(newestMs, rows.get().newestMs());
        }
        return newestMs;
    }

    /** Returns what some sources have committed, by their names. The map has the name of each source and its topic. */
    public static Map<String, Committed> committed(
            LogClient logClient, Metadata stored, Map<String, String> topicsBySource) {
        Map<String, Committed> all = new HashMap<>();
        topicsBySource.forEach((source, topic) -> {
            String topicId = logClient.partitionCount(topic) < 0 ? "" : logClient.topicId(topic);
            boolean isValid = stored.get(TARGET, source)
                    .map(target -> target.hasRecordsIn(topicId, stored))
                    .orElse(true);
            boolean hasLaterRows =
                    stored.get(ROWS, source).map(Rows::hasLaterRows).orElse(false);
            Map<String, String> offsets = offsetsOf(source, stored);
            all.put(
                    source,
                    isValid
                            ? new Committed(offsets, hasLaterRows, false)
                            : new Committed(Map.of(), false, !offsets.isEmpty()));
        });
        return all;
    }

    private static Map<String, String> offsetsOf(String source, Metadata stored) {
        Map<String, String> offsets = new LinkedHashMap<>();
        stored.under(OFFSET, source + "/").forEach((partition, offset) -> offsets.put(partition, offset.at()));
        return offsets;
    }

    /**
     * Lets a stopped source read its origin again, from these offsets on.
     *
     * @param isEmptied false if its topic may keep earlier rows, so that their recorded time stays
     */
    public static void restart(PipelineRecords records, String source, Map<String, String> from, boolean isEmptied) {
        Metadata stored = replaceOffsets(source, from, records.read());
        if (isEmptied) {
            // Without a recorded time, the rows would count from the time of the wall clock.
            stored.update(ROWS, List.of(source), (any, rows) -> new Rows(0, false));
        }
        stored.delete(TARGET, source).delete(SNAPSHOT, source).write();
    }

    /** Gives a stopped source other offsets, and forgets that it has copied later rows. */
    public static void accept(PipelineRecords records, String source, Map<String, String> accepted) {
        replaceOffsets(source, accepted, records.read()).write();
    }

    /** Lets a stopped source continue at its offsets, although its topic has been deleted. */
    public static void continueInNewTopic(PipelineRecords records, String source) {
        records.delete(TARGET, source);
    }

    /** Moves the progress of a removed source to a new one. It can be repeated. */
    public static void adopt(PipelineRecords records, String source, String former) {
        Metadata stored = records.read();
        offsetsOf(former, stored).forEach((partition, at) -> setOffset(source, partition, at, stored));
        offsetsOf(former, stored).keySet().forEach(partition -> setOffset(former, partition, null, stored));
        stored.get(TARGET, former).ifPresent(target -> stored.put(TARGET, source, target));
        stored.get(ROWS, former)
                .ifPresentOrElse(rows -> stored.put(ROWS, source, rows), () -> stored.delete(ROWS, source));
        stored.delete(TARGET, former).write();
    }

    /** Records the end of the open snapshots of all other sources than these. Their readers would otherwise wait forever. */
    public static void endSnapshotsExcept(PipelineRecords records, Set<String> sources) {
        records.read().all(SNAPSHOT).forEach((source, snapshot) -> {
            if (snapshot.isOpen() && !sources.contains(source)) {
                records.put(SNAPSHOT, source, snapshot.ended());
                log.warn(
                        "Source {} was removed before it had finished its snapshot. Windows no longer wait for the rest",
                        source);
            }
        });
    }

    /** Records the end of all snapshots, in a copy of the records whose sources do not run. */
    public static void endSnapshots(PipelineRecords records) {
        Metadata stored = records.read();
        stored.update(SNAPSHOT, stored.all(SNAPSHOT).keySet(), (source, snapshot) -> snapshot.ended())
                .write();
    }

    /** Also forgets that the source has copied later rows. */
    private static Metadata replaceOffsets(String source, Map<String, String> next, Metadata stored) {
        offsetsOf(source, stored)
                .keySet()
                .forEach(partition -> setOffset(source, partition, next.get(partition), stored));
        next.forEach((partition, at) -> setOffset(source, partition, at, stored));
        return stored.update(ROWS, List.of(source), (any, rows) -> new Rows(rows.newestMs(), false));
    }

    private static void setOffset(String source, String partition, @Nullable String at, Metadata stored) {
        if (at == null) {
            stored.delete(OFFSET, source + "/" + partition);
        } else {
            stored.put(OFFSET, source + "/" + partition, new Offset(at));
        }
    }

    // ---------------------------------------------------------------- called by the task

    /** Returns the offsets that this source committed last, by source partition. */
    Map<String, String> read(BooleanSupplier shouldWait, long nowMs) throws RetriableFailure {
        if (!records.awaitProgress(shouldWait)) {
            throw new RetriableFailure("another connector has an open transaction in " + records.topic(), null);
        }
        changed.clear();
        written = Map.of();
        stored = records.read(source);
        Map<String, String> offsets = offsetsOf(source, stored);
        // A table has an offset for each row, and its source keeps them already.
        stored.forget(OFFSET);
        hasPosition = !offsets.isEmpty() || stored.get(TARGET, source).isPresent();
        Optional<Rows> rows = stored.get(ROWS, source);
        hasLaterRows = rows.map(Rows::hasLaterRows).orElse(false);
        // Rows without a recorded time count from the time at which they were read, at the latest.
        newestRowMs = rows.map(Rows::newestMs).orElse(hasPosition ? nowMs : SnapshotHeader.NONE);
        hasRows = false;
        return offsets;
    }

    /** Returns true if the source had committed anything at the last {@link #read}. */
    boolean hasPosition() {
        return hasPosition;
    }

    /**
     * Returns those of the offsets that apply to the topic with this id. If it is not the topic that has received the
     * records, all offsets are deleted with the next commit.
     *
     * @param topicId is empty if the brokers do not report it
     */
    Map<String, String> validFor(String topic, String topicId, Map<String, String> committed) throws RetriableFailure {
        Target target = stored.get(TARGET, source).orElse(null);
        if (target != null && topicId.isEmpty()) {
            throw new RetriableFailure("the brokers do not report the id of topic " + topic, null);
        }
        if (!topicId.isEmpty()) {
            stored.put(TARGET, source, new Target(topicId));
        }
        if (target == null || target.hasRecordsIn(topicId, records.read())) {
            return committed;
        }
        log.warn(
                "Source {} starts from its beginning, because topic {} is new or has been reset."
                        + " Input that has been moved away, rotated or deleted is not read again",
                source,
                topic);
        committed.keySet().forEach(partition -> put(partition, null));
        stored.update(ROWS, List.of(source), (any, rows) -> new Rows(rows.newestMs(), false));
        hasLaterRows = false;
        newestRowMs = 0;
        return Map.of();
    }

    /** Notes the logical time of a row in the open transaction. */
    void onRow(long timeMs, boolean isOfFirstSnapshot) {
        hasLaterRows |= !isOfFirstSnapshot;
        newestRowMs = Math.max(newestRowMs, timeMs);
        hasRows = true;
    }

    /** Returns the state that the latest snapshot of this source has. */
    SnapshotState snapshot() {
        return stored.get(SNAPSHOT, source).orElse(SnapshotState.NONE);
    }

    void put(String partition, @Nullable String offset) {
        changed.put(partition, offset);
    }

    /** Returns the offsets that have been set since the last {@link #write}. */
    Map<String, String> advanced() {
        Map<String, String> set = new LinkedHashMap<>();
        changed.forEach((partition, offset) -> {
            if (offset != null) {
                set.put(partition, offset);
            }
        });
        return set;
    }

    /** Discards the changes and returns true if they only repeat the last transaction. */
    boolean discardIfRepeated() {
        boolean isRepeated = hasChanged() && written.entrySet().containsAll(changed.entrySet());
        if (isRepeated) {
            changed.clear();
        }
        return isRepeated;
    }

    boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** @param state of the snapshot to which the transaction belongs, or null */
    void write(OutputTransaction transaction, @Nullable SnapshotState state) {
        changed.forEach((partition, at) ->
                stored.overwrite(OFFSET, source + "/" + partition, at == null ? null : new Offset(at)));
        written = new HashMap<>(changed);
        changed.clear();
        if (hasRows) {
            stored.put(ROWS, source, new Rows(newestRowMs, hasLaterRows));
        }
        if (state != null) {
            stored.put(SNAPSHOT, source, state);
        }
        stored.write(transaction);
    }
}
