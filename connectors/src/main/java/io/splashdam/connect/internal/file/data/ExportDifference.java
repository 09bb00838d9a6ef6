package io.splashdam.connect.internal.file.data;

import static io.splashdam.connect.internal.file.data.KnownRecords.NONE;

import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Decides whether the records of an overwritten file continue a feed, or are an edit (ADR 217). Owned by one thread.
 *
 * <p>A feed may forget any record, and may have any order. A new record corrects a gone one only if they share an id that occurs
 * once in each file, and most of their fields are equal. See {@link Resemblance}.
 *
 * <p>A <em>place</em> counts the records of the new file from 0.
 */
final class ExportDifference {
    /** Stands for a record that the present reading has delivered. */
    private static final int DELIVERED = -2;

    /** Reads all records of the new file, including those that the present reading already has. */
    interface WholeFile {
        void read(Consumer<SourceRecord> receiver) throws IOException;
    }

    /** Holds the hash of a field, and its column. */
    private record Id(int column, long value) {}

    private record NewRecord(int place, long[] row) {}

    private record Pair(int place, int index, Id id) {}

    private final KnownRecords known;
    private final KnownRecords.Matcher matcher;
    private final List<Span> readSpans;
    private final int readCount;

    /** By place, the index of the known record, or {@code NONE} for a new one. */
    private int[] indexes;

    private long[] hashes;
    private int count;
    private final List<NewRecord> added = new ArrayList<>();
    private final List<Span> rejected = new ArrayList<>();

    /** The indexes of the old file in its order. */
    private int[] old = {};

    /** The index of the record that each corrected line replaces, by the place of the line. */
    private final SortedMap<Integer, Integer> corrections = new TreeMap<>();

    private boolean isEdit;

    /** Begins with the records that a reading already has. */
    ExportDifference(KnownRecords known, Reading reading) {
        this.known = known;
        this.matcher = known.after(reading);
        this.readSpans = List.copyOf(reading.spans());
        this.indexes = recordsOf(reading).map(i -> i == NONE ? DELIVERED : i).toArray();
        this.hashes = new long[indexes.length];
        this.count = indexes.length;
        this.readCount = count;
    }

    private IntStream recordsOf(Reading reading) {
        return known.indexesOf(
                reading.spans().stream().filter(span -> !span.isRejected()).toList());
    }

    /** Adds the next record of the file. Returns its place, or {@code NONE} if the topic has refused it before. */
    int add(SourceRecord record) {
        long hash = ContentChecksum.hash(record.value());
        int index = matcher.take(hash);
        if (index != NONE && known.isRejected(index)) {
            rejected.add(known.spanAt(index));
            return NONE;
        }
        if (count == indexes.length) {
            int capacity = count + count / 2 + 16;
            indexes = Arrays.copyOf(indexes, capacity);
            hashes = Arrays.copyOf(hashes, capacity);
        }
        indexes[count] = index;
        hashes[count] = hash;
        if (index == NONE) {
            added.add(new NewRecord(count, known.fields().of(record)));
        }
        return count++;
    }

    /**
     * Called after the last record. The old file is the latest reading that has a record in common with the new one.
     *
     * @param hasOtherColumns true if the columns have changed, so that no record can equal its earlier form
     */
    void decide(boolean hasOtherColumns, WholeFile file) throws IOException {
        Reading before = known.readings().stream()
                .filter(reading -> recordsOf(reading).anyMatch(matcher::isTaken))
                .findFirst()
                .orElse(known.readings().get(0));
        old = recordsOf(before).toArray();
        if (added.isEmpty() || gone().findAny().isEmpty()) {
            return;
        }
        findCorrections(similarPairs(known.resemblanceOf(before), hasOtherColumns), file);
        int[] kept = IntStream.range(0, old.length)
                .filter(i -> matcher.isTaken(old[i]))
                .toArray();
        // The new records may be those that the topic has lost, or has with other columns.
        if (kept.length == 0) {
            isEdit = hasOtherColumns || missingCount() > 0;
        } else if (missingCount() > 0) {
            isEdit = Arrays.stream(old, kept[0], kept[kept.length - 1]).anyMatch(known::isMissing);
            findMissing(kept[0], 1, old.length);
            findMissing(kept[0], -1, -1);
        }
        isEdit |= !corrections.isEmpty();
    }

    /** After a change of the columns, an equal key is enough. */
    private List<Pair> similarPairs(Resemblance resemblance, boolean hasOtherColumns) {
        List<Pair> pairs = new ArrayList<>();
        for (int column : resemblance.idColumns()) {
            Map<Long, NewRecord> byId = new HashMap<>();
            added.forEach(record -> byId.put(Fields.at(record.row(), column), record));
            byId.remove(Fields.ABSENT);
            gone().forEach(index -> {
                long[] row = known.rowAt(index);
                Id id = new Id(column, Fields.at(row, column));
                NewRecord record = byId.get(id.value());
                if (record != null
                        && ((hasOtherColumns && column == Fields.KEY) || resemblance.areSimilar(row, record.row()))) {
                    pairs.add(new Pair(record.place(), index, id));
                }
            });
        }
        return pairs;
    }

    /** Keeps the pairs whose id occurs nowhere else. Reads the whole file, so that a restart within it decides the same. */
    private void findCorrections(List<Pair> pairs, WholeFile file) throws IOException {
        if (pairs.isEmpty()) {
            return;
        }
        Map<Id, Integer> occurrences = new HashMap<>();
        pairs.forEach(pair -> occurrences.put(pair.id(), 0));
        List<Integer> columns =
                pairs.stream().map(pair -> pair.id().column()).distinct().toList();
        Consumer<long[]> counter = row -> columns.forEach(
                column -> occurrences.computeIfPresent(new Id(column, Fields.at(row, column)), (id, n) -> n + 1));
        Arrays.stream(old).mapToObj(known::rowAt).forEach(counter);
        file.read(record -> counter.accept(known.fields().of(record)));
        BitSet paired = new BitSet();
        for (Pair pair : pairs) {
            if (occurrences.getOrDefault(pair.id(), 0) == 2
                    && !paired.get(pair.index())
                    && corrections.putIfAbsent(pair.place(), pair.index()) == null) {
                paired.set(pair.index());
            }
        }
    }

    /** The content of a record that the topic has lost is unknown, so a new record in its place is taken for it. */
    private void findMissing(int from, int step, int end) {
        int[] places = new int[known.size()];
        IntStream.range(0, count).filter(place -> indexes[place] >= 0).forEach(place -> places[indexes[place]] = place);
        int place = 0;
        for (int i = from; i != end; i += step) {
            if (matcher.isTaken(old[i])) {
                place = places[old[i]];
            } else if (known.isMissing(old[i]) && isNew(place + step)) {
                place += step;
                corrections.putIfAbsent(place, old[i]);
            }
        }
    }

    private IntStream gone() {
        return Arrays.stream(old).filter(index -> !matcher.isTaken(index));
    }

    private boolean isNew(int place) {
        return place >= 0 && place < count && indexes[place] == NONE;
    }

    boolean isEdit() {
        return isEdit;
    }

    /** Returns the number of records of the file. */
    int count() {
        return count;
    }

    /** Returns true if the file has a record that is not known. It can be a corrected line. */
    boolean hasNewRecords() {
        return !added.isEmpty();
    }

    /** Returns true if nothing but corrected lines is new or gone. */
    boolean hasOnlyCorrections() {
        return added.size() == corrections.size() && gone().count() == added.size();
    }

    /** Returns the number of records of the old file that the topic no longer has. */
    long missingCount() {
        return gone().filter(known::isMissing).count();
    }

    /** Returns the records that the file holds in its order, including the corrected lines, but not the new records. */
    List<Span> held() {
        Reading held = new Reading(-1, 0, 0, List.of());
        readSpans.forEach(held::add);
        for (int place = readCount; place < count; place++) {
            Integer corrected = corrections.get(place);
            if (corrected != null) {
                Span wrong = known.spanAt(corrected);
                held.add(new Span(wrong.first(), 1, wrong.sinceMs(), hashes[place]));
            } else if (indexes[place] != NONE) {
                held.add(known.spanAt(indexes[place]));
            }
        }
        rejected.forEach(held::add);
        return held.spans();
    }

    /** Returns the corrected records, or else the first gone records. */
    List<Span> shownGone(int max) {
        return (corrections.isEmpty() ? gone().boxed() : corrections.values().stream())
                .limit(max)
                .map(known::spanAt)
                .toList();
    }

    /** Returns the places of the corrected lines, or else of the first new records. */
    List<Integer> shownNew(int max) {
        return (corrections.isEmpty() ? added.stream().map(NewRecord::place) : corrections.keySet().stream())
                .limit(max)
                .toList();
    }
}
