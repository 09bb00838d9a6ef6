package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;

/**
 * Writes the dead letters for the records that a sink rejects.
 *
 * <p>Owned by the thread of the {@link SinkTask}.
 */
final class SinkRejections {
    private static final Logger log = EscapingLogger.of(SinkTask.class);

    private final String name;
    private final String group;
    private final DeadLetters deadLetters;
    private final PendingRecords pending;
    private final Supplier<Withdrawal> withdrawal;

    /** The records whose dead letters are committed, but whose offsets are not. They are read again after a failure. */
    private final Set<Place> lettered = new HashSet<>();

    /** The reasons of the records at which the sink has paused, until their offsets are committed. */
    private final Map<Place, String> pausedAt = new HashMap<>();

    private record Place(String topicId, TopicPartition partition, long offset) {
        static Place of(SinkRecord record) {
            return new Place(record.topicId(), record.partition(), record.offset());
        }
    }

    SinkRejections(
            String name,
            String group,
            DeadLetters deadLetters,
            PendingRecords pending,
            Supplier<Withdrawal> withdrawal) {
        this.name = name;
        this.group = group;
        this.deadLetters = deadLetters;
        this.pending = pending;
        this.withdrawal = withdrawal;
    }

    /** Rejects the records that a user has skipped during a pause, so that the target does not get them again. */
    void expectNoneSkipped(List<SinkRecord> records) throws RejectedRecords {
        Map<SinkRecord, String> skipped = new IdentityHashMap<>();
        for (SinkRecord record : pausedAt.isEmpty() ? List.<SinkRecord>of() : records) {
            String reason = pausedAt.get(Place.of(record));
            if (reason != null && deadLetters.isSkipped(record, reason)) {
                skipped.put(record, reason);
            }
        }
        if (!skipped.isEmpty()) {
            throw new RejectedRecords(skipped);
        }
    }

    /**
     * Commits the dead letters of the rejected records, and removes these records from {@code left}.
     *
     * @param topicIds the ids of the topics in the log
     * @return the number of new dead letters
     */
    int reject(
            RejectedRecords failure,
            OutputTransaction commit,
            List<SinkRecord> left,
            Map<String, String> topicIds,
            boolean isIdempotent) {
        List<Place> written = new ArrayList<>();
        for (SinkRecord record : left) {
            String reason = lettered.contains(Place.of(record))
                    ? null
                    : failure.reasons().get(record);
            String topicId = topicIds.getOrDefault(record.partition().topic(), "");
            if (reason != null && !withdrawal.get().includes(record, topicId)) {
                Header line = LineHeader.find(pending.allHeaders(record));
                try {
                    deadLetters.reject(commit, group, record, topicId, line, reason, isIdempotent);
                } catch (BadRecordException e) {
                    pausedAt.put(Place.of(record), reason);
                    throw e;
                }
                written.add(Place.of(record));
            } else if (reason != null && Withdrawal.undoneValue(record.headers()) != null) {
                log.warn(
                        "{} keeps a row that an undone version has written, unless a new result replaces it: {}",
                        name,
                        reason);
            }
        }
        if (!left.removeIf(failure.reasons()::containsKey)) {
            throw new IllegalStateException("Expected " + name + " to reject records that it was given, but got "
                    + failure.reasons().size() + " others");
        }
        commit.commit();
        lettered.addAll(written);
        return written.size();
    }

    /** Forgets the records before these offsets, which have been written to a replacement of the target. */
    void onReplaced(Map<TopicPartition, Long> next) {
        forget(place -> place.offset < next.getOrDefault(place.partition, 0L));
    }

    /** Forgets the records whose offsets are committed. */
    void onCommitted(SinkProgress progress) {
        forget(place -> progress.isCommitted(place.partition, place.offset));
    }

    private void forget(Predicate<Place> isDone) {
        lettered.removeIf(isDone);
        pausedAt.keySet().removeIf(isDone);
    }
}
