package io.splashdam.console.search;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.console.read.BlockRows;
import io.splashdam.console.read.Gap;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.UnavailableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs one slice of a search. It merges the partitions by timestamp, and keeps the order of offsets within each. */
public final class Search {
    private static final Comparator<Range> NEWEST_FIRST = Comparator.<Range>comparingLong(range -> range.timestampMs)
            .thenComparingInt(range -> range.partition)
            .reversed();

    private final TopicImage topic;
    private final TopicReader reader;
    private final Query query;
    private final Queue<Range> ranges = new PriorityQueue<>(NEWEST_FIRST);
    private final List<Gap> gaps = new ArrayList<>();
    private final Window.Run total = new Window.Run(0);
    private final TimeHistogram histogram = new TimeHistogram();

    /** Identifies a record that matches. */
    public record Match(int partition, long offset) {}

    /** Creates a slice, for which {@link #begin}, {@link #follow} or {@link #resume} selects the offsets. */
    public Search(TopicImage topic, TopicReader reader, Query query) {
        this.topic = topic;
        this.reader = reader;
        this.query = query;
    }

    /** Selects the records that these partitions have now. */
    public void begin(Collection<Integer> partitions) {
        forEach(partitions, partition -> select(new Range(partition, start(partition), reader.end(partition))));
    }

    /** The end of the time range excludes no offsets, because later records can have earlier timestamps. */
    private long start(int partition) {
        // The time index does not know the rows of blocks.
        long start = query.fromMs() > 0 && !BlockRows.mayBeIn(topic.name())
                ? reader.offsetForTime(partition, query.fromMs())
                : reader.start(partition);
        return start < 0 ? Long.MAX_VALUE : start;
    }

    /**
     * Selects the records that have arrived since an earlier call. It waits for open transactions as a consumer does.
     *
     * @param after what that call has returned, or an empty text to select the last few records
     */
    public String follow(Collection<Integer> partitions, String after) {
        Map<Integer, Range> seen = after.isEmpty() ? new HashMap<>() : Cursor.parse(topic, after);
        forEach(partitions, partition -> {
            long end = query.includesUncommitted() ? reader.end(partition) : reader.stableEnd(partition);
            Range before = seen.get(partition);
            long from = before != null
                    ? before.to
                    : Math.max(reader.start(partition), after.isEmpty() ? end - Range.FIRST_SPAN : 0);
            select(new Range(partition, from, end));
            seen.put(partition, new Range(partition, 0, end));
        });
        return Cursor.print(topic, seen.values());
    }

    /** Selects what an earlier slice has left. Throws {@link IllegalArgumentException} if the cursor is invalid. */
    public void resume(String cursor) {
        Cursor.parse(topic, cursor).values().forEach(this::select);
    }

    private void forEach(Collection<Integer> partitions, Consumer<Integer> action) {
        for (int partition : partitions) {
            try {
                action.accept(partition);
            } catch (UnavailableException e) {
                report(new Gap(partition, 0, -1, e.reason()));
            }
        }
    }

    private void select(Range range) {
        if (range.from < range.to) {
            ranges.add(range);
        }
    }

    /**
     * Searches until it has {@code limit} matches or no time is left, but reads at least one window.
     *
     * @param limit 0 to count the matches without listing them
     */
    public List<Match> run(int limit, BooleanSupplier hasTime) {
        List<Match> matches = new ArrayList<>();
        for (boolean isFirst = true; !ranges.isEmpty() && (limit == 0 || matches.size() < limit); isFirst = false) {
            if (ranges.element().runs.isEmpty() && !isFirst && !hasTime.getAsBoolean()) {
                break;
            }
            Range range = ranges.remove();
            if (range.runs.isEmpty()) {
                readWindow(range, limit - matches.size());
            } else {
                histogram.add(range.timestampMs, 1);
                consumeRun(range);
                matches.add(new Match(range.partition, range.to));
            }
            while (!range.runs.isEmpty() && (limit == 0 || range.runs.element().matches == 0)) {
                consumeRun(range);
            }
            if (!range.runs.isEmpty()) {
                range.timestampMs = range.runs.element().timestampMs;
            }
            select(range);
        }
        return matches;
    }

    private void readWindow(Range range, int limit) {
        long from = Math.max(range.from, range.to - range.span);
        var window = new Window(query, range.partition, from, limit);
        try {
            long reached = reader.read(range.partition, from, range.to, window);
            if (reached < range.to) {
                // The records are much larger than expected. A smaller window limits the work of this slice.
                range.span = (int) Math.max(1, (range.to - reached) / 4);
                return;
            }
            range.span = window.nextSpan(range.to - from);
            range.runs = window.runs;
            histogram.add(window.histogram);
        } catch (UnavailableException e) {
            report(new Gap(range.partition, range.from, range.to, e.reason()));
            range.to = range.from;
        }
    }

    private void consumeRun(Range range) {
        Window.Run run = range.runs.pop();
        total.add(run);
        range.to = run.from;
        if (run.searched > 0) {
            range.timestampMs = run.timestampMs;
            histogram.add(Math.max(query.fromMs(), Math.min(query.toMs(), run.timestampMs)), 0);
        }
        if (run.gap != null) {
            report(run.gap);
        }
    }

    /** Adds a gap to the progress of this slice. */
    public void report(Gap gap) {
        Gap last = gaps.isEmpty() ? null : gaps.getLast();
        if (last != null
                && last.partition() == gap.partition()
                && last.from() == gap.to()
                && last.reason().equals(gap.reason())) {
            gaps.set(gaps.size() - 1, new Gap(gap.partition(), gap.from(), last.to(), gap.reason()));
        } else {
            gaps.add(gap);
        }
    }

    /** Returns what this slice has done. */
    public Progress progress() {
        long remaining =
                ranges.stream().mapToLong(range -> range.to - range.from).sum();
        String cursor = ranges.isEmpty() ? null : Cursor.print(topic, ranges);
        return new Progress(
                total.searched,
                total.matches,
                total.uncommitted,
                total.notJson,
                remaining,
                gaps,
                histogram.buckets(),
                cursor);
    }
}
