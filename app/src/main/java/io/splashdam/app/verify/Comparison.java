package io.splashdam.app.verify;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** Finds the first difference between a replica and its leader. Only batches whose checksums differ are decompressed. Pure. */
final class Comparison {
    private Comparison() {}

    record Mismatch(long offset, int broker, String reason) {}

    /** The checksum covers everything in a batch except for the other two fields. */
    private record Fingerprint(long baseOffset, int leaderEpoch, long checksum) {
        static Fingerprint of(RecordBatch batch) {
            return new Fingerprint(batch.baseOffset(), batch.partitionLeaderEpoch(), batch.checksum());
        }
    }

    /** What compaction keeps of a record when it rewrites the batch. */
    private record Content(
            int leaderEpoch,
            long producerId,
            long timestamp,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<Header> headers) {}

    private record Stored(Fingerprint batch, Content content) {}

    /**
     * Compares the offsets from {@code from} that both windows cover.
     *
     * @param isCompacted whether a record may be missing on either side, because each broker compacts on its own
     */
    static Optional<Mismatch> first(Window leader, Window replica, long from, boolean isCompacted) {
        long to = Math.min(leader.end(), replica.end());
        Map<Long, Stored> expected = unmatched(leader, replica);
        Map<Long, Stored> actual = unmatched(replica, leader);
        List<Long> offsets = Stream.concat(expected.keySet().stream(), actual.keySet().stream())
                .filter(offset -> offset >= from && offset < to)
                .sorted()
                .toList();
        Optional<Long> found = offsets.stream()
                .filter(offset -> differ(expected.get(offset), actual.get(offset), isCompacted))
                .findFirst()
                // Without compaction, the headers of the batches must be equal too.
                .or(() -> isCompacted ? Optional.empty() : offsets.stream().findFirst());
        return found.map(offset -> new Mismatch(
                        offset,
                        replica.broker(),
                        "broker " + replica.broker() + " has " + text(actual.get(offset)) + ", but leader "
                                + leader.broker() + " has " + text(expected.get(offset))))
                .or(() -> corruption(replica, to));
    }

    private static boolean differ(@Nullable Stored expected, @Nullable Stored actual, boolean isCompacted) {
        return (expected == null || actual == null)
                ? !isCompacted
                : !expected.content().equals(actual.content());
    }

    private static Optional<Mismatch> corruption(Window replica, long comparedTo) {
        return replica.isCorrupt() && replica.end() == comparedTo
                ? Optional.of(new Mismatch(
                        comparedTo,
                        replica.broker(),
                        "broker " + replica.broker() + " has a batch with an invalid checksum or size"))
                : Optional.empty();
    }

    private static Map<Long, Stored> unmatched(Window window, Window other) {
        Set<Fingerprint> known = other.batches().stream().map(Fingerprint::of).collect(Collectors.toSet());
        Map<Long, Stored> records = new HashMap<>();
        for (RecordBatch batch : window.batches()) {
            Fingerprint fingerprint = Fingerprint.of(batch);
            if (batch.baseOffset() < other.end() && !known.contains(fingerprint)) {
                batch.forEach(each -> records.put(
                        each.offset(),
                        new Stored(
                                fingerprint,
                                new Content(
                                        batch.partitionLeaderEpoch(),
                                        batch.producerId(),
                                        each.timestamp(),
                                        each.key(),
                                        each.value(),
                                        List.of(each.headers())))));
            }
        }
        return records;
    }

    private static String text(@Nullable Stored stored) {
        return stored == null
                ? "no record"
                : "checksum " + stored.batch().checksum() + " in leader epoch "
                        + stored.batch().leaderEpoch();
    }
}
