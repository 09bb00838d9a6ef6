package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.internal.preview.Results.Result;
import io.splashdam.pipeline.internal.reread.RecordBag;

/** Compares the events of two versions as multisets of keys and values, outside the heap. Used once, by one thread. */
final class EventComparison implements AutoCloseable {
    private final Sides sides;
    private final Differences differences;

    /** The events of the candidate. Each live event takes an equal one. */
    private final RecordBag events = new RecordBag();

    private long gone;
    private long unsettled;
    private long expired;

    EventComparison(Sides sides, Differences differences) {
        this.sides = sides;
        this.differences = differences;
    }

    Preview.Counts compare(Watch watch) {
        String topic = sides.candidate().topic();
        Runnable onRecord = watch.counting("comparing " + topic, sides.maxCount());
        sides.candidate().forEach(onRecord, result -> events.add(RecordBag.hash(result.key(), result.value())));
        sides.settled().forEach(onRecord, result -> {
            if (!take(result)) {
                gone++;
                differences.onGone(result);
            }
        });
        sides.unsettled().forEach(onRecord, result -> unsettled += take(result) ? 0 : 1);

        long left = events.left();
        long same = events.size() - left;
        if (left > 0) {
            listNew(watch.counting("listing the differences in " + topic, events.size()));
        }
        return new Preview.Counts(
                same + gone + unsettled, events.size(), same, 0, left - expired, gone, unsettled, expired);
    }

    private void listNew(Runnable onRecord) {
        boolean countsExpired = sides.hasExpiredResults();
        sides.candidate()
                .forEachUntil(() -> !countsExpired && !differences.wants(Preview.Kind.NEW), onRecord, result -> {
                    if (!take(result)) {
                        return;
                    }
                    if (sides.mayHaveExpired(result)) {
                        expired++;
                    } else {
                        differences.onNew(result);
                    }
                });
    }

    private boolean take(Result result) {
        return events.take(RecordBag.hash(result.key(), result.value())) >= 0;
    }

    @Override
    public void close() {
        events.close();
    }
}
