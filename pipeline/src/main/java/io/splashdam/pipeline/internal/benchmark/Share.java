package io.splashdam.pipeline.internal.benchmark;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Says which places of the whole load belong to one sample. A pass has the records of all samples in the order of their event times,
 * so that the partners of a join stay close, and keep their order. Samples without times are spread evenly. Immutable.
 */
final class Share {
    /** The place of each record within a pass, ascending. */
    private final int[] places;

    private final int passSize;

    private record Entry(int sample, int row, long timeMs, double fraction) {}

    private Share(int[] places, int passSize) {
        this.places = places;
        this.passSize = passSize;
    }

    /** @param timesMs for each sample, the event times of its records */
    static List<Share> of(List<List<Optional<Long>>> timesMs) {
        boolean haveTimes = timesMs.stream().allMatch(sample -> sample.stream().anyMatch(Optional::isPresent));
        List<Entry> entries = new ArrayList<>();
        for (int sample = 0; sample < timesMs.size(); sample++) {
            List<Optional<Long>> times = timesMs.get(sample);
            // A sample keeps its own order, also if it is not sorted.
            long latestMs = Long.MIN_VALUE;
            for (int row = 0; row < times.size(); row++) {
                latestMs = haveTimes ? Math.max(latestMs, times.get(row).orElse(latestMs)) : 0;
                entries.add(new Entry(sample, row, latestMs, (row + 1.0) / times.size()));
            }
        }
        entries.sort(Comparator.comparingLong(Entry::timeMs).thenComparingDouble(Entry::fraction));
        List<int[]> places =
                timesMs.stream().map(times -> new int[times.size()]).toList();
        for (int place = 0; place < entries.size(); place++) {
            places.get(entries.get(place).sample())[entries.get(place).row()] = place;
        }
        return places.stream().map(each -> new Share(each, entries.size())).toList();
    }

    /** Returns the index in the whole load for the index of one of this sample's records. */
    long placeOf(long index) {
        return index / places.length * passSize + places[(int) (index % places.length)];
    }

    boolean isWholeLoad() {
        return places.length == passSize;
    }
}
