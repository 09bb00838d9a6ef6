package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.RowSink;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.task.RowParser.Parsed;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a sink with several partitions from overwriting a row with an older record
 * (docs/internals/design/connectors.md). The price of tea from 12:05 may be in one partition, and the price from 12:00
 * far behind in another. The sink then does not get the price from 12:00.
 *
 * <p>Records with the same key keep their order, so nothing is compared as long as all records have the key of their row, and are
 * in the partition of that key. An instance
 * serves one opening of a sink, and is owned by the thread of the {@link SinkTask}.
 */
final class NewestRows implements AutoCloseable {
    private final SinkInput input;
    private final SinkJob job;
    private final SinkDecoder decoder;
    private final RowTies ties;
    private final boolean hasUnorderedKeys;

    /** The key of a sink that is no {@link RowSink}. Null if it only appends. */
    private final @Nullable RowFields ofConnector;

    /** The offsets before which the sink has received all records. */
    private final Map<TopicPartition, Long> written;

    private @Nullable RowParser parser;
    private @Nullable WrittenRows rows;
    private boolean hasSeenValue;
    private boolean hasSeenOtherKey;
    private boolean hasSeenMovedKey;

    /** Must be called when the job has begun. */
    NewestRows(SinkConnector connector, SinkInput input, SinkJob job, SinkDecoder decoder, RowTies ties)
            throws IOException {
        this.input = input;
        this.job = job;
        this.decoder = decoder;
        this.ties = ties;
        this.written = new HashMap<>(input.starts());
        List<String> topics =
                input.partitions.stream().map(TopicPartition::topic).distinct().toList();
        this.hasUnorderedKeys = topics.size() > 1 || topics.stream().anyMatch(decoder::hasUnorderedKeys);
        this.ofConnector = input.partitions.size() > 1
                        && !(job.sink() instanceof RowSink)
                        && connector instanceof KeyedSinkConnector keyed
                ? keyed.keyFields().map(key -> new RowFields(key, List.of())).orElse(null)
                : null;
    }

    /**
     * Decodes and writes the records that are not outdated.
     *
     * @param headers returns the headers of a record, also those that a sink does not see
     */
    void write(List<SinkRecord> stored, Map<TopicPartition, Long> next, Function<SinkRecord, List<Header>> headers)
            throws IOException, RejectedRecords {
        decoder.write(
                (decoded, offsets) -> {
                    WrittenRows known = rowsFor(stored, decoded);
                    if (known == null) {
                        job.sink().write(decoded, offsets);
                    } else {
                        new Selection(known, stored, decoded, headers).write(offsets);
                    }
                },
                stored,
                next);
        written.putAll(next);
    }

    /** Returns null if the records need not be compared. */
    private @Nullable WrittenRows rowsFor(List<SinkRecord> stored, List<SinkRecord> decoded) throws IOException {
        RowFields fields = job.sink() instanceof RowSink ofRows && input.partitions.size() > 1
                ? ofRows.rowFields().orElse(null)
                : ofConnector;
        if (fields != null && (parser == null || !parser.fields().equals(fields))) {
            close();
            parser = new RowParser(fields, ofConnector == null, input.partitions, decoder::hasUnorderedKeys);
        }
        RowParser current = parser;
        if (fields == null || current == null || !(hasUnorderedKeys || mayHaveOtherKeys(current, stored, decoded))) {
            close();
        } else if (rows == null) {
            rows = new WrittenRows(input, job, decoder, current, written);
        }
        return rows;
    }

    /** A deletion always has the key of its row, so it tells nothing about the other records. */
    private boolean mayHaveOtherKeys(RowParser current, List<SinkRecord> stored, List<SinkRecord> decoded)
            throws IOException {
        hasSeenMovedKey = hasSeenMovedKey || stored.stream().anyMatch(this::isInOtherPartition);
        if (hasSeenMovedKey || current.fields().key().isEmpty()) {
            return hasSeenMovedKey;
        }
        for (int i = 0; i < decoded.size() && !hasSeenOtherKey; i++) {
            byte[] value = decoded.get(i).value();
            if (value != null) {
                hasSeenValue = true;
                hasSeenOtherKey = !current.isKeyOfRow(decoder.keyOf(stored.get(i)), value);
            }
        }
        return hasSeenOtherKey || !hasSeenValue;
    }

    /** The topic may have grown, so that newer records of the key are in another partition. Requires a sink with one topic. */
    private boolean isInOtherPartition(SinkRecord record) {
        byte[] key = record.key();
        return key != null
                && LogClient.partitionOf(key, input.partitions.size())
                        != record.partition().partition();
    }

    /** Chooses the records of one write. They count only when the sink has accepted them. */
    private final class Selection {
        private final WrittenRows known;
        private final List<SinkRecord> selected = new ArrayList<>();

        /** The record from which each shortened one has been made. */
        private final Map<SinkRecord, SinkRecord> originals = new IdentityHashMap<>();

        private final Map<Digest, List<RowWrite>> changed = new HashMap<>();
        private final RowTies.Changes tieChanges = ties.newChanges();
        private boolean hasOutdatedRecords;

        Selection(
                WrittenRows known,
                List<SinkRecord> stored,
                List<SinkRecord> decoded,
                Function<SinkRecord, List<Header>> headers)
                throws IOException {
            this.known = known;
            known.readFrom(
                    stored.stream().mapToLong(SinkRecord::timestampMs).min().orElse(Long.MAX_VALUE));
            for (int i = 0; i < stored.size(); i++) {
                List<Header> all = headers.apply(stored.get(i));
                Parsed parsed = known.parse(stored.get(i), decoded.get(i), all);
                if (parsed == null) {
                    selected.add(decoded.get(i));
                } else {
                    add(decoded.get(i), parsed, Withdrawal.isRestored(all));
                }
            }
        }

        /** @param isRestored true for a correction of a rollback, which has to replace the undone result in any case */
        private void add(SinkRecord record, Parsed parsed, boolean isRestored) {
            List<RowWrite> before = changed.computeIfAbsent(parsed.row(), known.index::get);
            RowWrite write = parsed.write();
            long outdated = 0;
            for (RowWrite other : before) {
                outdated |= !isRestored && other.supersedes(write) ? other.fields() : 0;
            }
            hasOutdatedRecords |= outdated != 0;
            if (outdated == 0) {
                selected.add(record);
                tieChanges.onWrite(parsed, before, input.partitions);
            } else if (record.value() != null && (write.fields() & ~outdated) != 0) {
                SinkRecord rest = known.parser.without(record, outdated);
                originals.put(rest, record);
                selected.add(rest);
            }
            changed.put(parsed.row(), RowIndex.with(before, write));
        }

        void write(Map<TopicPartition, Long> next) throws IOException, RejectedRecords {
            if ((hasOutdatedRecords || tieChanges.hasNewTie()) && input.hasNewRollback()) {
                // The newer records may have been undone.
                throw new RetriableFailure("a rollback has withdrawn records of its topics", null);
            }
            try {
                job.sink().write(selected, next);
            } catch (RejectedRecords e) {
                Map<SinkRecord, String> reasons = new IdentityHashMap<>();
                e.reasons().forEach((record, reason) -> reasons.put(originals.getOrDefault(record, record), reason));
                throw new RejectedRecords(reasons);
            }
            changed.forEach(known.index::put);
            tieChanges.apply();
        }
    }

    @Override
    public void close() {
        if (rows != null) {
            rows.index.close();
            rows = null;
        }
    }
}
