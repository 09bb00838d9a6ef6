package io.splashdam.console.snapshot;

import io.splashdam.console.report.Backlog;
import io.splashdam.console.report.NodeReport.Position;
import io.splashdam.console.report.NodeReport.Replica;
import io.splashdam.console.snapshot.GroupState.Progress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Measures the lag behind committed offsets. Timestamps may be old event times, so the lag in time counts from the arrival
 * of a record where that was observed. A small backlog is read, to leave out transaction markers and aborted records.
 * Used by one thread at a time.
 */
final class Lags {
    /** Limits the offsets that a round reads, where a large backlog counts as {@link #MAX_COUNTED_OFFSETS}. */
    private static final int MAX_OFFSETS_PER_ROUND = 50_000;

    private static final int MAX_COUNTED_OFFSETS = 1_000;
    private static final long BLOCKED_MS = 10_000;

    private final Function<Set<Position>, Map<Position, Backlog>> reader;
    private Map<Key, Arrivals> arrivals = new HashMap<>();
    private Map<Key, Known> backlogs = new HashMap<>();

    /** Identifies an offset, or with offset 0 a partition, also if the name of its topic is used again. */
    private record Key(UUID topicId, int partition, long offset) {}

    /** Holds a backlog with the last stable offset at which it was read. */
    private record Known(Backlog backlog, long lastStableOffset) {}

    private record Behind(Position committed, Key key, Replica leader, Arrivals arrivals) {
        long size() {
            return leader.highWatermark() - key.offset();
        }

        Position from() {
            return new Position(committed.topic(), committed.partition(), key.offset());
        }
    }

    Lags(Function<Set<Position>, Map<Position, Backlog>> reader) {
        this.reader = reader;
    }

    /** @param nowMs the time of a monotonic clock */
    Map<Position, Progress> measure(long nowMs, long wallMs, Set<Position> positions, Map<String, TopicState> topics) {
        Map<Position, Progress> all = new HashMap<>();
        Map<Key, Arrivals> followed = new HashMap<>();
        List<Behind> behind = new ArrayList<>();
        for (Position at : positions) {
            TopicState topic = topics.get(at.topic());
            Replica leader = topic == null ? null : topic.leaders().get(at.partition());
            all.put(
                    at,
                    new Progress(
                            at.topic(),
                            at.partition(),
                            at.offset(),
                            leader == null ? -1 : leader.highWatermark(),
                            0,
                            0,
                            leader == null ? 0 : deleted(at, leader),
                            false,
                            false,
                            0));
            if (topic == null) {
                continue;
            }
            UUID topicId = topic.image().id();
            Arrivals marks =
                    followed.computeIfAbsent(new Key(topicId, at.partition(), 0), key -> follow(key, nowMs, leader));
            if (leader != null && Math.max(at.offset(), leader.startOffset()) < leader.highWatermark()) {
                behind.add(new Behind(
                        at,
                        new Key(topicId, at.partition(), Math.max(at.offset(), leader.startOffset())),
                        leader,
                        marks));
            }
        }
        arrivals = followed;
        readBacklogs(behind);
        behind.forEach(each -> all.put(each.committed(), progress(nowMs, wallMs, each)));
        return all;
    }

    private Arrivals follow(Key partition, long nowMs, @Nullable Replica leader) {
        Arrivals marks = Objects.requireNonNullElseGet(arrivals.get(partition), Arrivals::new);
        if (leader != null) {
            marks.add(nowMs, leader.highWatermark());
        }
        return marks;
    }

    private void readBacklogs(List<Behind> behind) {
        Set<Position> wanted = new HashSet<>();
        long offsets = 0;
        for (Behind each : behind.stream()
                .filter(this::needsReading)
                .sorted(Comparator.comparingLong(Behind::size))
                .toList()) {
            if (offsets < MAX_OFFSETS_PER_ROUND && wanted.add(each.from())) {
                offsets += Math.min(each.size(), MAX_COUNTED_OFFSETS);
            }
        }
        Map<Position, Backlog> read = wanted.isEmpty() ? Map.of() : reader.apply(wanted);
        Map<Key, Known> kept = new HashMap<>();
        for (Behind each : behind) {
            Backlog fresh = read.get(each.from());
            Known known = fresh == null
                    ? backlogs.get(each.key())
                    : new Known(fresh, each.leader().lastStableOffset());
            if (known != null) {
                kept.put(each.key(), known);
            }
        }
        backlogs = kept;
    }

    private boolean needsReading(Behind each) {
        Known known = backlogs.get(each.key());
        boolean isSmall = !each.arrivals().isGrowing() && each.size() <= MAX_COUNTED_OFFSETS;
        return known == null
                ? isSmall || !each.arrivals().covers(each.key().offset())
                : isSmall && known.lastStableOffset() != each.leader().lastStableOffset();
    }

    private Progress progress(long nowMs, long wallMs, Behind each) {
        long from = each.key().offset();
        long end = each.leader().highWatermark();
        Known known = backlogs.get(each.key());
        Backlog backlog = known == null ? new Backlog(from, -1, 0, from) : known.backlog();
        long lag = backlog.records() + Math.max(0, end - backlog.nextOffset());
        long sinceMs = backlog.firstOffset() < end ? each.arrivals().timeOf(backlog.firstOffset()) : nowMs;
        if (!each.arrivals().covers(backlog.firstOffset()) && backlog.timestampMs() >= 0) {
            sinceMs = Math.min(sinceMs, nowMs - (wallMs - backlog.timestampMs()));
        }
        long stable = each.leader().lastStableOffset();
        // The offset before it may be the marker of an earlier transaction.
        boolean isAtTransaction =
                stable < end && (backlog.firstOffset() == stable || (known == null && from + 1 == stable));
        Position at = each.committed();
        return new Progress(
                at.topic(),
                at.partition(),
                at.offset(),
                end,
                lag,
                nowMs - sinceMs,
                deleted(at, each.leader()),
                known == null && !each.arrivals().covers(from),
                isAtTransaction && nowMs - sinceMs >= BLOCKED_MS,
                0);
    }

    /** A consumer that has read everything may stay before the last transaction marker, so one offset does not count. */
    private static long deleted(Position committed, Replica leader) {
        long offsets = leader.startOffset() - committed.offset();
        return committed.offset() != Position.NONE && offsets > 1 ? offsets : 0;
    }
}
