package io.splashdam.streams.engine.pipeline;

import static io.splashdam.streams.engine.watermark.WatermarkInput.NONE;

import io.splashdam.streams.engine.changes.StorePairs;
import io.splashdam.streams.engine.time.TimeLimits;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Limits each operator of one application of a preview or recalculation to the time that its predecessor has committed in the same task
 * (docs/internals/design/preview.md). Thread-safe; the lock is taken when tasks are created.
 */
final class LiveTimes implements TimeLimits {
    private final Map<String, Application> live = new HashMap<>();
    private final String id;
    private final Supplier<Map<String, String>> ownDefinitions;
    private final boolean hasSameRecords;
    private final LongConsumer onUnpaired;

    /** Null until the first task exists, because the start records the definitions. */
    private @Nullable Map<String, String> predecessors;

    /** Holds the entries of an application's commits, by the numbers of their tasks. */
    private record Application(
            Map<String, String> definitions,
            Map<Integer, Map<String, Long>> atCut,
            Map<Integer, Map<String, Long>> later) {

        long timeMs(Collection<String> stores, int task) {
            return greatest(atCut, task, stores.stream().flatMap(OperatorTimes::reachedEntries));
        }

        /** Returns true if the operator had newer records than its time, or has advanced since. */
        boolean isHeldBack(Collection<String> stores, int task) {
            Stream<String> entries = stores.stream()
                    .flatMap(store -> Stream.concat(
                            OperatorTimes.reachedEntries(store), OperatorTimes.postponedEntries(store).stream()));
            return greatest(later, task, entries) > timeMs(stores, task);
        }

        boolean hasTime(Collection<String> stores) {
            List<String> entries =
                    stores.stream().flatMap(OperatorTimes::reachedEntries).toList();
            return later.keySet().stream().anyMatch(task -> greatest(later, task, entries.stream()) != NONE);
        }

        private static long greatest(Map<Integer, Map<String, Long>> byTask, int task, Stream<String> entries) {
            Map<String, Long> ofTask = byTask.getOrDefault(task, Map.of());
            return entries.mapToLong(entry -> ofTask.getOrDefault(entry, NONE)).reduce(NONE, Math::max);
        }
    }

    /** See {@link ManagedApplication#limitTimes}. */
    LiveTimes(
            Map<String, StoredApplication.Progress> progress,
            String id,
            Supplier<Map<String, String>> ownDefinitions,
            boolean hasSameRecords,
            LongConsumer onUnpaired) {
        progress.forEach((each, of) -> live.put(each, new Application(of.definitions(), of.atCut(), of.later())));
        this.id = id;
        this.ownDefinitions = ownDefinitions;
        this.hasSameRecords = hasSameRecords;
        this.onUnpaired = onUnpaired;
    }

    @Override
    public synchronized @Nullable Limit of(List<String> stores, int task) {
        Application own = live.getOrDefault(id, new Application(Map.of(), Map.of(), Map.of()));
        if (predecessors == null) {
            predecessors = StorePairs.withSameInput(ownDefinitions.get(), own.definitions);
        }
        List<String> earlier =
                stores.stream().map(predecessors::get).filter(Objects::nonNull).toList();
        if (earlier.isEmpty()) {
            return withoutPredecessor();
        }
        return own.hasTime(earlier)
                ? new Limit(own.timeMs(earlier, task), !own.isHeldBack(earlier, task), hasSameRecords)
                : null;
    }

    /** No commit says how far such an operator would have come. Unless the live version is at rest, it gets the greatest live time. */
    private @Nullable Limit withoutPredecessor() {
        long greatestMs = NONE;
        boolean isHeldBack = false;
        for (Application each : live.values()) {
            Set<String> stores = each.definitions.keySet();
            for (int task : each.later.keySet()) {
                greatestMs = Math.max(greatestMs, each.timeMs(stores, task));
                isHeldBack |= stores.stream()
                        .map(List::of)
                        .anyMatch(store -> each.isHeldBack(store, task) && each.hasTime(store));
            }
        }
        if (!isHeldBack) {
            return null;
        }
        onUnpaired.accept(greatestMs);
        return new Limit(greatestMs, false, false);
    }
}
