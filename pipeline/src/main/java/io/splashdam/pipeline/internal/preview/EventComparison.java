package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.internal.preview.Results.Result;
import io.splashdam.pipeline.internal.reread.RecordBag;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Compares the events of two versions as multisets of keys and values. It first compares hashes. If some differ, it reads the topics
 * again. Used once, by one thread.
 */
final class EventComparison implements AutoCloseable {
    // The last two bits of an entry say where its event is.
    private static final long SIDE_BITS = 3;
    private static final long CANDIDATE = 0;
    private static final long SETTLED = 1;
    private static final long UNSETTLED = 2;

    private final Sides sides;
    private final Differences differences;
    private final Buckets hashes;
    private final RecordBag added = new RecordBag();
    private final RecordBag gone = new RecordBag();

    private long same;
    private long unsettled;
    private long expired;

    /** @param directory takes a temporary file */
    EventComparison(Sides sides, Differences differences, Path directory) {
        this.sides = sides;
        this.differences = differences;
        this.hashes = new Buckets(directory, 1, sides.maxCount());
    }

    Preview.Counts compare(Watch watch) throws IOException {
        String topic = sides.candidate().topic();
        Runnable onRecord = watch.counting("comparing " + topic, sides.maxCount());
        sides.candidate().forEach(onRecord, result -> add(result, CANDIDATE));
        sides.settled().forEach(onRecord, result -> add(result, SETTLED));
        sides.unsettled().forEach(onRecord, result -> add(result, UNSETTLED));
        for (Buckets.Bucket bucket : hashes.all()) {
            watch.expectNoStop();
            match(bucket);
        }
        if (added.size() + gone.size() > 0) {
            Runnable onListed = watch.counting("listing the differences in " + topic, sides.maxCount());
            listGone(onListed);
            listNew(onListed);
        }
        return new Preview.Counts(
                same + gone.size() + unsettled,
                same + added.size(),
                same,
                0,
                added.size() - expired,
                gone.size(),
                unsettled,
                expired);
    }

    private void add(Result result, long side) {
        long hash = hash(result);
        hashes.add(hash).putLong(hash | side);
    }

    private static long hash(Result result) {
        return RecordBag.hash(result.key(), result.value()) & ~SIDE_BITS;
    }

    /** Each live event takes an equal one of the candidate. */
    private void match(Buckets.Bucket bucket) throws IOException {
        try (var events = new RecordBag()) {
            events.reserve(Math.min(bucket.size() / 2, Buckets.ENTRIES_PER_BUCKET));
            bucket.forEach(entry -> match(entry.getLong(), events));
            if (events.left() > 0) {
                bucket.forEach(entry -> {
                    long next = entry.getLong();
                    if ((next & SIDE_BITS) == CANDIDATE && events.take(next) >= 0) {
                        added.add(next);
                    }
                });
            }
        }
    }

    private void match(long entry, RecordBag events) {
        long side = entry & SIDE_BITS;
        if (side == CANDIDATE) {
            events.add(entry);
        } else if (events.take(entry - side) >= 0) {
            same++;
        } else if (side == SETTLED) {
            gone.add(entry - side);
        } else {
            unsettled++;
        }
    }

    private void listGone(Runnable onRecord) {
        sides.settled()
                .forEachUntil(() -> gone.left() == 0 || !differences.wants(Preview.Kind.GONE), onRecord, result -> {
                    if (gone.take(hash(result)) >= 0) {
                        differences.onGone(result);
                    }
                });
    }

    private void listNew(Runnable onRecord) {
        boolean countsExpired = sides.hasExpiredResults();
        sides.candidate()
                .forEachUntil(
                        () -> added.left() == 0 || (!countsExpired && !differences.wants(Preview.Kind.NEW)),
                        onRecord,
                        result -> {
                            if (added.take(hash(result)) < 0) {
                                return;
                            }
                            if (sides.mayHaveExpired(result)) {
                                expired++;
                            } else {
                                differences.onNew(result);
                            }
                        });
    }

    @Override
    public void close() throws IOException {
        added.close();
        gone.close();
        hashes.close();
    }
}
