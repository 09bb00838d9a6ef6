package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.plan.EventTimeTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the settings of a new topic that come closest to those that a cluster has refused. A policy is code on the controller and its
 * messages have no format, so the only way to learn it is to let the cluster validate creations. Used once, by one thread.
 */
final class PermittedSettings {
    private static final String CLEANUP = "cleanup.policy";
    private static final String RETENTION_MS = "retention.ms";
    private static final String RETENTION_BYTES = "retention.bytes";
    private static final String LAG_MS = "min.compaction.lag.ms";
    private static final String TIMESTAMP_TYPE = "message.timestamp.type";
    private static final String UNLIMITED = "-1";
    private static final long HOUR_MS = 3_600_000;

    /** The durations of which a part is better than nothing. */
    private static final Set<String> DURATIONS = Set.of(RETENTION_MS, LAG_MS, EventTimeTopics.AFTER_MAX_MS);

    private static final Map<String, String> COSTS = Map.of(
            CLEANUP,
            "the topic keeps the last record of each key for ever, also those of expired windows",
            RETENTION_MS,
            "records with older timestamps are deleted even if they are unread, and a recalculation lacks them",
            RETENTION_BYTES,
            "a partition that is larger loses its oldest records even if they are unread",
            LAG_MS,
            "a recalculation lacks the versions of rows that are older",
            EventTimeTopics.AFTER_MAX_MS,
            "a record whose event time is further in the future is refused",
            TIMESTAMP_TYPE,
            "results are wrong if the brokers use LogAppendTime, which this client may not check",
            "delete.retention.ms",
            "a store that has been stopped for longer is restored from the beginning",
            "max.message.bytes",
            "a larger record is refused");

    private final Map<String, String> wanted;
    private final Function<Map<String, String>, Optional<Map<String, String>>> validation;
    private final Map<String, String> granted = new TreeMap<>();
    private Map<String, String> defaults = Map.of();

    /**
     * Holds what the cluster permits.
     *
     * @param costs has a text for each setting whose value makes a difference to users
     */
    record Result(Map<String, String> settings, List<String> costs) {}

    /**
     * @param validation returns nothing if the cluster refuses some settings. Otherwise, it returns all values that the topic would have,
     *     as far as this client may read them
     */
    PermittedSettings(
            Map<String, String> wanted, Function<Map<String, String>, Optional<Map<String, String>>> validation) {
        this.wanted = new TreeMap<>(wanted);
        this.validation = validation;
    }

    /**
     * Returns null if the cluster does not permit enough.
     *
     * @param required the values without which the topic is useless. The wanted {@code cleanup.policy} applies unless they have one
     */
    @Nullable
    Result find(Map<String, String> required) {
        if (minimums(required).stream().noneMatch(this::beginWith)) {
            return null;
        }
        wanted.forEach((key, value) -> {
            if (!key.equals(CLEANUP) && applies(key) && !value.equals(granted.get(key)) && !tryToAdd(key, value)) {
                addLongest(key, value);
            }
        });
        if (!isAsWanted(TIMESTAMP_TYPE) && defaults.containsKey(TIMESTAMP_TYPE)) {
            // The brokers would replace the event times.
            return null;
        }
        return new Result(Map.copyOf(granted), costs());
    }

    /** Retention must not delete the rows of a compacted topic early. If the cluster would, the topic is only compacted. */
    private List<Map<String, String>> minimums(Map<String, String> required) {
        Map<String, String> minimum = new TreeMap<>(required);
        String policy = wanted.getOrDefault(CLEANUP, "");
        if (!policy.isEmpty()) {
            minimum.putIfAbsent(CLEANUP, policy);
        }
        if (!policy.contains("compact") || !policy.contains("delete") || !UNLIMITED.equals(wanted.get(RETENTION_MS))) {
            return List.of(minimum);
        }
        minimum.putIfAbsent(RETENTION_MS, UNLIMITED);
        if (required.containsKey(CLEANUP)) {
            return List.of(minimum);
        }
        Map<String, String> compacted = new TreeMap<>(minimum);
        compacted.put(CLEANUP, "compact");
        compacted.remove(RETENTION_MS);
        return List.of(minimum, compacted);
    }

    private boolean beginWith(Map<String, String> minimum) {
        Optional<Map<String, String>> values = validation.apply(minimum);
        values.ifPresent(all -> {
            granted.putAll(minimum);
            defaults = all;
        });
        return values.isPresent();
    }

    private boolean applies(String key) {
        return !key.startsWith("retention.")
                || granted.getOrDefault(CLEANUP, "delete").contains("delete");
    }

    private boolean tryToAdd(String key, String value) {
        Map<String, String> more = new TreeMap<>(granted);
        more.put(key, value);
        boolean isPermitted = validation.apply(more).isPresent();
        if (isPermitted) {
            granted.put(key, value);
        }
        return isPermitted;
    }

    /** Adds the most hours that the cluster permits between the present value of a duration and the wanted one. */
    private void addLongest(String key, String value) {
        if (!DURATIONS.contains(key)) {
            return;
        }
        long presentMs = durationMs(granted.getOrDefault(key, defaults.getOrDefault(key, "0")));
        long wantedMs = durationMs(value);
        if (presentMs < wantedMs) {
            searchHighest(
                    presentMs / HOUR_MS, wantedMs / HOUR_MS, hours -> tryToAdd(key, String.valueOf(hours * HOUR_MS)));
        }
    }

    private static long durationMs(String value) {
        return value.equals(UNLIMITED) ? Long.MAX_VALUE : Long.parseLong(value.strip());
    }

    /** Tries numbers above {@code known} and up to {@code max}, so that the last permitted one is the highest. Limits are usually low. */
    private static void searchHighest(long known, long max, LongPredicate isPermitted) {
        long low = known;
        long high = max;
        for (long step = 1; low < high; step *= 2) {
            long next = Math.min(low + step, high);
            if (!isPermitted.test(next)) {
                high = next - 1;
                break;
            }
            low = next;
        }
        while (low < high) {
            long middle = low + (high - low + 1) / 2;
            if (isPermitted.test(middle)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
    }

    private @Nullable String valueOf(String key) {
        return granted.getOrDefault(key, defaults.get(key));
    }

    private boolean isAsWanted(String key) {
        return !wanted.containsKey(key) || !applies(key) || wanted.get(key).equals(valueOf(key));
    }

    private List<String> costs() {
        List<String> costs = new ArrayList<>();
        for (String key : wanted.keySet()) {
            if (!isAsWanted(key) && COSTS.containsKey(key)) {
                String value = valueOf(key);
                costs.add("with " + (value == null ? "the default " + key : key + "=" + value) + ", " + COSTS.get(key));
            }
        }
        return costs;
    }
}
