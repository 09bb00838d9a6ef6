package io.splashdam.app.verify;

import io.splashdam.app.verify.Comparison.Mismatch;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Finds records that only one of two replicas has, and that compaction does not explain. That replica has missed a tombstone
 * or a transaction marker, or the other one has lost a record. Pure.
 */
final class CompactedPair {
    private final UnmatchedKeys ofLeader = new UnmatchedKeys();
    private final UnmatchedKeys ofFollower = new UnmatchedKeys();
    private long comparedTo;

    /** Compaction only uses committed records, so an explanation must be below this high watermark. */
    private long explainedBy;

    /** Compares the offsets from {@code offset} that both windows cover. */
    Optional<Mismatch> compare(Window leader, Window follower, long offset) {
        long from = Math.max(offset, comparedTo);
        long to = Math.min(leader.end(), follower.end());
        if (from >= to) {
            return Optional.empty();
        }
        comparedTo = to;
        boolean hasGaps = hasGaps(leader, offset) || hasGaps(follower, offset);
        if (hasGaps || size() > 0) {
            LongPredicate isCompared = each -> each >= from && each < to;
            add(ofLeader, leader, follower, isCompared);
            add(ofFollower, follower, leader, isCompared);
        }
        if (hasGaps) {
            explainedBy = Math.max(leader.highWatermark(), follower.highWatermark());
        }
        return to < explainedBy
                ? Optional.empty()
                : mismatch(ofFollower, follower, leader).or(() -> mismatch(ofLeader, leader, follower));
    }

    private static boolean hasGaps(Window window, long offset) {
        long next = offset;
        for (RecordBatch batch : window.batches()) {
            Integer count = batch.countOrNull();
            if (count == null || Math.min(next, batch.baseOffset()) + count < batch.nextOffset()) {
                return true;
            }
            next = batch.nextOffset();
        }
        return next < window.end();
    }

    private static void add(UnmatchedKeys keys, Window own, Window other, LongPredicate isCompared) {
        Set<Long> present = new HashSet<>();
        other.batches().forEach(batch -> batch.forEach(record -> present.add(record.offset())));
        own.batches().forEach(batch -> keys.add(batch, isCompared, each -> !present.contains(each)));
    }

    private static Optional<Mismatch> mismatch(UnmatchedKeys keys, Window own, Window other) {
        String reason = "broker " + own.broker() + " has a record that broker " + other.broker()
                + " lacks, and no later record, tombstone or abort marker that removes it";
        return keys.first().stream()
                .mapToObj(offset -> new Mismatch(offset, own.broker(), reason))
                .findAny();
    }

    /** Returns the offset up to which both replicas must be read to decide on the records so far, or 0. */
    long neededEnd() {
        return firstUndecided() == Long.MAX_VALUE ? 0 : explainedBy;
    }

    /** Returns the offset from which a new comparison would have to start, or {@code Long.MAX_VALUE}. */
    long firstUndecided() {
        return LongStream.concat(ofLeader.first().stream(), ofFollower.first().stream())
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** Returns the number of records that are held. */
    int size() {
        return ofLeader.size() + ofFollower.size();
    }
}
