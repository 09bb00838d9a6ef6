package io.splashdam.pipeline.internal.preview;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.pipeline.internal.preview.Results.Result;
import io.splashdam.pipeline.internal.preview.RowTable.Origin;
import io.splashdam.pipeline.internal.preview.RowTable.Outcome;
import io.splashdam.pipeline.internal.preview.RowTable.Side;
import io.splashdam.pipeline.internal.preview.RowTable.Update;
import io.splashdam.pipeline.internal.reread.RecordFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Compares the last value of each key in two versions. It first compares hashes. If some differ, it reads the topics again, and keeps the
 * changed live values in a file. Used once, by one thread.
 */
final class RowComparison implements AutoCloseable {
    private static final SourceRecord NO_PLACE = new SourceRecord(0, 0, null, null, List.of());

    private final Sides sides;
    private final Differences differences;
    private final RowTable rows = new RowTable();

    /** The updates of the keys for which the table has had no room. */
    private final Buckets further;

    private final Digester digester = new Digester();
    private boolean hasNamedRows;

    /** @param directory takes a temporary file */
    RowComparison(Sides sides, Differences differences, Path directory) {
        this.further = new Buckets(
                directory, Update.NUMBERS, sides.maxCount() + sides.later().maxCount());
        this.sides = sides;
        this.differences = differences;
    }

    Preview.Counts compare(Watch watch) throws IOException {
        String topic = sides.candidate().topic();
        Runnable onRecord = watch.counting(
                "comparing " + topic, sides.maxCount() + sides.later().maxCount());
        sides.candidate()
                .forEach(
                        onRecord,
                        result -> add(sides.mayHaveExpired(result) ? Origin.OLD_CANDIDATE : Origin.CANDIDATE, result));
        sides.settled().forEach(onRecord, result -> add(Origin.SETTLED, result));
        sides.unsettled().forEach(onRecord, result -> add(Origin.UNSETTLED, result));
        sides.later().forEach(onRecord, result -> add(Origin.LATER, result));
        for (Buckets.Bucket bucket : further.all()) {
            watch.expectNoStop();
            rows.addAll(bucket);
        }

        long same = rows.count(Outcome.SAME);
        long changed = rows.count(Outcome.CHANGED);
        long gone = rows.count(Outcome.GONE);
        long unsettled = rows.count(Outcome.UNSETTLED);
        var counts = new Preview.Counts(
                same + changed + gone + unsettled,
                rows.candidateRows(),
                same,
                changed,
                rows.count(Outcome.NEW),
                gone,
                unsettled,
                rows.count(Outcome.EXPIRED));
        if (counts.differences() > 0) {
            list(watch.counting("listing the differences in " + topic, sides.maxCount()));
        }
        return counts;
    }

    private void add(Origin origin, Result result) {
        Update update = Update.of(origin, keyOf(result), result);
        if (rows.hasRoomFor(update.key())) {
            rows.add(update);
        } else {
            update.write(further.add(update.key().high()));
        }
    }

    /** Returns true if any value has had the key fields. */
    boolean hasNamedRows() {
        return hasNamedRows;
    }

    private void list(Runnable onRecord) throws IOException {
        try (var liveValues = new RecordFile()) {
            sides.settled()
                    .forEachUntil(
                            () -> isListed(Outcome.GONE, Preview.Kind.GONE),
                            onRecord,
                            result -> listLive(result, liveValues));
            sides.candidate()
                    .forEachUntil(
                            () -> isListed(Outcome.NEW, Preview.Kind.NEW),
                            onRecord,
                            result -> listCandidate(result, liveValues));
        }
    }

    /** All changed rows are needed for the counts of their fields. */
    private boolean isListed(Outcome outcome, Preview.Kind kind) {
        return rows.count(Outcome.CHANGED) == 0 && (rows.count(outcome) == 0 || !differences.wants(kind));
    }

    private void listLive(Result result, RecordFile liveValues) {
        long slot = rows.findLast(keyOf(result), Side.LIVE, result);
        Outcome outcome = slot == DigestTable.MISSING ? Outcome.ABSENT : rows.outcome(slot);
        if (outcome == Outcome.GONE) {
            differences.onGone(result);
        } else if (outcome == Outcome.CHANGED) {
            rows.setNote(slot, liveValues.write(new SourceRecord(0, 0, null, result.value(), List.of())));
        }
    }

    private void listCandidate(Result result, RecordFile liveValues) {
        long slot = rows.findLast(keyOf(result), Side.CANDIDATE, result);
        Outcome outcome = slot == DigestTable.MISSING ? Outcome.ABSENT : rows.outcome(slot);
        if (outcome == Outcome.NEW) {
            differences.onNew(result);
        } else if (outcome == Outcome.CHANGED) {
            // The live record is missing if it has expired since it was counted.
            rows.note(slot)
                    .ifPresent(position -> differences.onChanged(
                            Objects.requireNonNull(
                                    liveValues.read(position, NO_PLACE).value()),
                            result));
        }
    }

    private Digest keyOf(Result result) {
        String row = differences.rowName(result);
        hasNamedRows |= row != null;
        byte[] key = row == null ? result.key() : row.getBytes(UTF_8);
        return key != null && key.length <= Digest.MAX_SHORT_BYTES
                ? Digest.ofShort(key)
                : digester.add(key).finish();
    }

    @Override
    public void close() throws IOException {
        rows.close();
        further.close();
    }
}
