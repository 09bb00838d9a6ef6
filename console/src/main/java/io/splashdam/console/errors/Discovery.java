package io.splashdam.console.errors;

import io.splashdam.console.read.Readers;
import io.splashdam.console.read.UnavailableException;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.TopicState;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the topics whose last records have error headers. A report that names one is only a hint, because any client can send it. */
final class Discovery {
    /** Enough to get past transaction markers. */
    private static final int PROBED_OFFSETS = 16;

    private static final long FIRST_PAUSE_MS = 10_000;
    private static final long MAX_PAUSE_MS = 3_600_000;
    private static final Pattern LIKELY_NAME = Pattern.compile("(?i)dead|dl[qt]|error|fail");

    private final Readers readers;
    private final Set<UUID> found = new HashSet<>();
    private final Map<UUID, Probe> probes = new HashMap<>();
    private volatile int pending;

    /** An ordinary topic is probed again only if it has changed, and after longer and longer pauses. */
    private record Probe(long version, long timeMs, long pauseMs) {}

    Discovery(Readers readers) {
        this.readers = readers;
    }

    /** Returns a number that changes when records are added or deleted. */
    static long version(@Nullable TopicState topic) {
        return topic == null
                ? 0
                : topic.leaders().values().stream()
                        .mapToLong(each -> each.startOffset() + each.lastStableOffset())
                        .sum();
    }

    /** Returns the number of topics whose first probe is still to come. Any thread may call it. */
    int pending() {
        return pending;
    }

    /** Returns the dead letter topics that are known so far. */
    List<TopicState> update(Snapshot snapshot, BooleanSupplier hasTime) {
        found.removeIf(id -> snapshot.image().topic(id) == null);
        probes.keySet().removeIf(id -> snapshot.image().topic(id) == null);
        Set<String> named = named(snapshot).collect(Collectors.toSet());
        Deque<TopicState> due = new ArrayDeque<>();
        for (TopicState topic : snapshot.topics().values()) {
            if (!isDue(topic, named.contains(topic.name()), snapshot.timeMs())) {
                continue;
            }
            if (named.contains(topic.name())
                    || LIKELY_NAME.matcher(topic.name()).find()) {
                due.addFirst(topic);
            } else {
                due.addLast(topic);
            }
        }
        for (boolean isFirst = true; !due.isEmpty() && (isFirst || hasTime.getAsBoolean()); isFirst = false) {
            probe(due.remove(), snapshot.timeMs());
        }
        pending = (int) due.stream()
                .filter(topic -> !probes.containsKey(topic.image().id()))
                .count();
        return snapshot.topics().values().stream()
                .filter(topic -> found.contains(topic.image().id()))
                .toList();
    }

    private static Stream<String> named(Snapshot snapshot) {
        return Stream.concat(
                snapshot.applications().values().stream()
                        .flatMap(ApplicationState::reports)
                        .map(report -> report.settings().getOrDefault(ApplicationState.DEAD_LETTER_TOPIC, "")),
                snapshot.connectors().values().stream()
                        .map(connector -> connector.report().deadLetterTopic()));
    }

    private boolean isDue(TopicState topic, boolean isNamed, long nowMs) {
        Probe last = probes.get(topic.image().id());
        boolean isOutdated = last == null
                || ((isNamed || Math.abs(nowMs - last.timeMs()) >= last.pauseMs()) && last.version() != version(topic));
        return isOutdated && !found.contains(topic.image().id()) && topic.offsets() > 0 && !topic.isInternal();
    }

    private void probe(TopicState topic, long nowMs) {
        UUID id = topic.image().id();
        var largest = topic.leaders().values().stream()
                .max(Comparator.comparingLong(each -> each.highWatermark() - each.startOffset()))
                .orElseThrow();
        long from = Math.max(largest.startOffset(), largest.highWatermark() - PROBED_OFFSETS);
        long version = version(topic);
        try {
            readers.open(topic.image()).read(largest.partition(), from, largest.highWatermark(), (record, outcome) -> {
                if (Failure.of(record) != null) {
                    found.add(id);
                }
            });
        } catch (UnavailableException e) {
            // No topic has this version, so the probe is repeated.
            version = -1;
        }
        Probe last = probes.get(id);
        probes.put(
                id,
                new Probe(version, nowMs, last == null ? FIRST_PAUSE_MS : Math.min(MAX_PAUSE_MS, 2 * last.pauseMs())));
    }
}
