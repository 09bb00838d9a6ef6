package io.splashdam.connect.internal.file.data;

import static io.splashdam.connect.internal.file.data.Fields.ABSENT;
import static io.splashdam.connect.internal.file.data.Fields.KEY;
import static io.splashdam.connect.internal.file.data.Fields.at;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Knows which columns identify the records of an export, and whether another record can be a correction of one of them (ADR 217).
 * Rows are those of {@link Fields}. Immutable.
 */
final class Resemblance {
    private final List<Integer> ids = new ArrayList<>();

    /** The columns with one time in all records, such as the day of a stock list. With another time, it is another record. */
    private final List<Integer> stamps = new ArrayList<>();

    /** @param rows the distinct records of the export */
    Resemblance(List<long[]> rows, int width) {
        List<Integer> times = new ArrayList<>();
        // A single record does not show which of its fields identify it.
        for (int column = 0; column < width && rows.size() > 1; column++) {
            long[] values = sorted(rows, column);
            if (Arrays.stream(values).allMatch(Fields::isTime)) {
                (values[0] == values[values.length - 1] ? stamps : times).add(column);
            }
            if (IntStream.range(0, values.length)
                    .allMatch(i -> values[i] != ABSENT && (i == 0 || values[i] != values[i - 1]))) {
                ids.add(column);
            }
        }
        // Other columns with repeated values never count, because unrelated records share a rare amount or customer.
        if (ids.isEmpty()) {
            ids.addAll(times);
        } else if (ids.contains(KEY)) {
            ids.retainAll(List.of(KEY));
        }
    }

    private static long[] sorted(List<long[]> rows, int column) {
        return rows.stream().mapToLong(row -> at(row, column)).sorted().toArray();
    }

    /** Returns the key if it is unique, or else the columns in which no value is repeated, or else those with times. */
    List<Integer> idColumns() {
        return ids;
    }

    /** Returns true if only one field differs, or fewer than half of them. */
    boolean areSimilar(long[] gone, long[] added) {
        int present = 0;
        int different = 0;
        for (int column = KEY + 1; column < Math.max(gone.length, added.length); column++) {
            present += at(gone, column) != ABSENT || at(added, column) != ABSENT ? 1 : 0;
            different += at(gone, column) != at(added, column) ? 1 : 0;
        }
        return (2 * different < present || (different == 1 && present == 2))
                && stamps.stream().allMatch(column -> at(gone, column) == at(added, column));
    }
}
