package io.splashdam.connect.file;

import static io.splashdam.connect.file.KnownRecords.NONE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Decides whether the records of an overwritten file continue a feed, or are an edit (ADR 217). Performs no I/O. Owned by one
 * thread.
 *
 * <pre>
 *   old       new
 *   1 2 3     2 3 4     continues: all that is gone was at one end, and nothing new stands there
 *   1 2 3     3 1 x 2   continues: nothing is gone
 *   1 2 3     4 5       continues: nothing is common
 *   1 2 3     2         continues: nothing is new
 *   1 2 3     2 3' 4    an edit; 3' corrects 3, and 1 has rolled off
 * </pre>
 *
 * A <em>place</em> counts the records of the new file from 0.
 */
final class ExportDifference {
    /** Stands for a record that the present reading has delivered. */
    private static final int DELIVERED = -2;

    private final KnownRecords known;
    private final KnownRecords.Matcher matcher;
    private final List<Span> readSpans;
    private final int readCount;

    /** By place, the index of the known record, or {@code NONE} for a new one. */
    private int[] indexes;

    private long[] hashes;
    private long[] keys;
    private int count;
    private int newCount;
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
        this.keys = Arrays.stream(indexes)
                .mapToLong(index -> index < 0 ? 0 : known.keyAt(index))
                .toArray();
        this.count = indexes.length;
        this.readCount = count;
    }

    private IntStream recordsOf(Reading reading) {
        return known.indexesOf(
                reading.spans().stream().filter(span -> !span.isRejected()).toList());
    }

    /** Adds the next record of the file. Returns its place, or {@code NONE} if the topic has refused it before. */
    int add(long hash, long key) {
        int index = matcher.take(hash);
        if (index != NONE && known.isRejected(index)) {
            rejected.add(known.spanAt(index));
            return NONE;
        }
        if (count == indexes.length) {
            int capacity = count + count / 2 + 16;
            indexes = Arrays.copyOf(indexes, capacity);
            hashes = Arrays.copyOf(hashes, capacity);
            keys = Arrays.copyOf(keys, capacity);
        }
        indexes[count] = index;
        hashes[count] = hash;
        keys[count] = key;
        newCount += index == NONE ? 1 : 0;
        return count++;
    }

    /**
     * Called after the last record. The old file is the latest reading that has a record in common with the new one.
     *
     * @param hasOtherColumns true if the columns have changed, so that no record can equal its earlier form
     */
    void decide(boolean hasOtherColumns) {
        for (Reading reading : known.readings()) {
            int[] candidate = recordsOf(reading).toArray();
            if (Arrays.stream(candidate).anyMatch(matcher::isTaken)) {
                old = candidate;
                isEdit = newCount > 0 && !hasRolled();
                if (isEdit) {
                    findCorrections();
                }
                return;
            }
        }
        // The new records may be those that the topic has lost, or has with other columns.
        old = recordsOf(known.readings().get(0)).toArray();
        isEdit = newCount > 0 && (missingCount() > 0 || hasOtherColumns);
        if (isEdit) {
            Map<Long, Integer> newByKey = newPlacesByUniqueKey();
            for (int index : old) {
                Integer place = newByKey.get(known.keyAt(index));
                if (place != null) {
                    corrections.put(place, index);
                }
            }
        }
    }

    /** Compares hashes instead of indexes, because it is unknown which of several identical lines is gone. */
    private boolean hasRolled() {
        int goneCount = (int) gone().count();
        long goneSum = gone().mapToLong(known::hashAt).sum();
        return goneCount == 0
                || (goneSum == sumOfOld(0, goneCount) && !isNew(0))
                || (goneSum == sumOfOld(old.length - goneCount, old.length) && !isNew(count - 1));
    }

    private IntStream gone() {
        return Arrays.stream(old).filter(index -> !matcher.isTaken(index));
    }

    private long sumOfOld(int from, int to) {
        return Arrays.stream(old, from, to).mapToLong(known::hashAt).sum();
    }

    private boolean isNew(int place) {
        return place >= 0 && place < count && indexes[place] == NONE;
    }

    /** Pairs each run of gone records with the new records that stand where it was, beside the records that have stayed. */
    private void findCorrections() {
        int[] places = new int[known.size()];
        IntStream.range(0, count).filter(place -> indexes[place] >= 0).forEach(place -> places[indexes[place]] = place);
        Map<Long, Integer> newByKey = newPlacesByUniqueKey();
        for (int from = 0; from < old.length; from++) {
            int to = from;
            while (to < old.length && !matcher.isTaken(old[to])) {
                to++;
            }
            if (to > from) {
                int[] after = from == 0 ? new int[0] : newPlaces(places[old[from - 1]], 1);
                boolean isForward = to == old.length || after.length > 0;
                int[] beside = isForward ? after : newPlaces(places[old[to]], -1);
                if (newByKey.isEmpty()) {
                    pairByPlace(from, to, beside, isForward);
                } else {
                    pairByKey(from, to, beside, newByKey);
                }
                from = to;
            }
        }
    }

    /** Returns the places of the new records that directly follow or precede a place. */
    private int[] newPlaces(int place, int step) {
        return IntStream.iterate(place + step, this::isNew, next -> next + step).toArray();
    }

    /** Returns an empty map unless the keys identify the records of both files. */
    private Map<Long, Integer> newPlacesByUniqueKey() {
        Map<Long, Integer> byKey = new HashMap<>();
        IntStream keyed = IntStream.range(0, count).filter(place -> indexes[place] != DELIVERED);
        if (areUnique(Arrays.stream(old).mapToLong(known::keyAt)) && areUnique(keyed.mapToLong(place -> keys[place]))) {
            newPlaces().forEach(place -> byKey.put(keys[place], place));
        }
        return byKey;
    }

    private static boolean areUnique(LongStream keys) {
        long[] sorted = keys.sorted().toArray();
        return IntStream.range(0, sorted.length)
                .allMatch(i -> sorted[i] != 0 && (i == 0 || sorted[i] != sorted[i - 1]));
    }

    private void pairByPlace(int from, int to, int[] beside, boolean isForward) {
        for (int i = 0; i < Math.min(to - from, beside.length); i++) {
            corrections.putIfAbsent(beside[i], old[isForward ? from + i : to - 1 - i]);
        }
    }

    /** The key of a record that has rolled off may return in a new record, so a correction at an end must stand at that end. */
    private void pairByKey(int from, int to, int[] beside, Map<Long, Integer> newByKey) {
        int[] sorted = Arrays.stream(beside).sorted().toArray();
        IntPredicate isAllowed = place -> (from > 0 && to < old.length) || Arrays.binarySearch(sorted, place) >= 0;
        for (int i = from; i < to; i++) {
            Integer place = newByKey.get(known.keyAt(old[i]));
            if (place != null && isAllowed.test(place)) {
                corrections.put(place, old[i]);
            }
        }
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
        return newCount > 0;
    }

    /** Returns true if nothing but corrected lines is new or gone. */
    boolean hasOnlyCorrections() {
        return newCount == corrections.size() && gone().count() == newCount;
    }

    /** Returns the number of records of the old file that the topic no longer has. */
    long missingCount() {
        return gone().filter(known::isMissing).count();
    }

    private IntStream newPlaces() {
        return IntStream.range(0, count).filter(this::isNew);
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

    /** Returns the corrected records, or else the first gone records that have not rolled off at the beginning. */
    List<Span> shownGone(int max) {
        int[] all = corrections.isEmpty()
                ? gone().toArray()
                : corrections.values().stream()
                        .mapToInt(index -> index)
                        .limit(max)
                        .toArray();
        int firstHeld = (int)
                Arrays.stream(old).takeWhile(index -> !matcher.isTaken(index)).count();
        int from = corrections.isEmpty() ? Math.max(0, Math.min(firstHeld, all.length - 1)) : 0;
        return Arrays.stream(all).skip(from).limit(max).mapToObj(known::spanAt).toList();
    }

    /** Returns the places of the corrected lines, or else of the first new records. */
    List<Integer> shownNew(int max) {
        return (corrections.isEmpty() ? newPlaces().boxed() : corrections.keySet().stream())
                .limit(max)
                .toList();
    }
}
