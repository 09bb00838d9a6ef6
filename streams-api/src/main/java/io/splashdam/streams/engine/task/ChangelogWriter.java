package io.splashdam.streams.engine.task;

import io.splashdam.state.StoredHeaders;
import io.splashdam.state.VersionChanges;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.HeadersCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Converts the changes in the stores of a task to the records of their changelogs. Used by the task's thread.
 *
 * @param changelogs the changelogs by the names of their stores
 */
record ChangelogWriter(int partition, Map<String, Outputs.TopicOutput> changelogs) {
    /** Well below the default of {@code message.timestamp.after.max.ms}, which is one hour. */
    private static final long MAX_CHANGE_AHEAD_MS = 600_000;

    /**
     * Appends all changes since the last commit to the changelogs: the last value of each key, or every version in a
     * versioned store. A window, a session or an entry of a store of timers that has been added and deleted since then needs no record. Returns the number of changes, also of stores without a changelog, which need a flush too.
     *
     * @param latestMs the time of the latest record or punctuation, which may not have changed any store. Changes without
     *     a timestamp get this time, unless it is so far in the future that a broker may reject it.
     */
    int write(StateStores stores, long latestMs, long nowMs) {
        long changeTimeMs = latestMs == TaskProgress.NONE || latestMs - nowMs > MAX_CHANGE_AHEAD_MS ? nowMs : latestMs;
        int changes = 0;
        stores.writeThrough();
        for (RawStore store : stores.all()) {
            Outputs.TopicOutput changelog = changelogs.get(store.name());
            if (changelog != null) {
                writeChangelog(store, changelog, changeTimeMs);
            }
            changes += store.dirtyCount();
        }
        return changes;
    }

    private void writeChangelog(RawStore store, Outputs.TopicOutput changelog, long changeTimeMs) {
        VersionChanges versions = store.versionChanges();
        Row change = Row.reusable();
        if (versions != null) {
            versions.forEach((timeMs, streamTimeMs, bytes, keyAt, keyLength, valueAt, valueLength) -> {
                change.key().wrapBytes(bytes, keyAt, keyLength);
                change.value().wrapBytes(bytes, valueAt, valueLength);
                List<Header> headers = streamTimeMs >= timeMs
                        ? List.of()
                        : List.of(new RecordHeader(
                                VersionChanges.STREAM_TIME,
                                Long.toString(streamTimeMs).getBytes(StandardCharsets.UTF_8)));
                changelog.append(partition, change.reuse(timeMs, headers, null));
            });
            return;
        }
        byte[] arena = store.arena();
        int prefixBytes = store.spec().layout().prefixBytes();
        int keyPrefixBytes = store.spec().shape().prefixBytes();
        ByteBuffer view = ByteBuffer.wrap(arena);

        // The length of the changelog numbers the duplicates.
        boolean maySkip = store.spec().shape().kind().suffixBytes() > 0
                && !store.spec().shape().retainsDuplicates();
        for (int i = 0; i < store.dirtyCount(); i++) {
            int slot = store.dirtySlot(i);
            int valueLength = store.valueLength(slot);
            boolean hasTimestamp = valueLength >= 0 && store.spec().layout().hasTimestamp();
            int keyAt = store.keyAt(slot) + keyPrefixBytes;
            int keyLength = store.keyLength(slot) - keyPrefixBytes;

            if (valueLength < 0 && (maySkip ? !store.wasPresent(slot) : store.needsNoTombstone(slot))) {
                continue;
            }
            int valueAt = store.valueAt(slot) + prefixBytes;
            List<Header> headers = List.of();
            if (store.spec().hasHeadersAt(arena, store.keyAt(slot), store.keyLength(slot))) {
                headers = HeadersCodec.ofChange(store, slot);
                valueAt = valueLength < 0 ? valueAt : StoredHeaders.end(arena, valueAt);
            }
            // The retention of the changelog depends on the timestamps. The time in a key may be later than its
            // record's.
            long timestampMs = hasTimestamp
                    ? view.getLong(store.valueAt(slot))
                    : Math.max(changeTimeMs, store.spec().shape().timeMs(arena, keyAt, keyLength));
            change.key().wrapBytes(arena, keyAt, keyLength);
            change.value()
                    .wrapBytes(arena, valueAt, valueLength < 0 ? -1 : store.valueAt(slot) + valueLength - valueAt);
            changelog.append(partition, change.reuse(timestampMs, headers, null));
        }
    }
}
