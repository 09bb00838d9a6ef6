package io.splashdam.streams.engine.changes;

import io.splashdam.state.StoreShape;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.changes.Placement.Keys;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.task.PartitionHash;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds out how the keys of topics are partitioned, by reading both ends of each partition. Used by one thread. */
final class KeySamples {
    private static final int SAMPLED_OFFSETS = 10_000;

    /** The methods whose stores have the keys of their input records. */
    private static final Set<String> BY_RECORD_KEY = Set.of("count", "reduce", "aggregate", "table", "toTable");

    private final LogClient logClient;
    private final Set<String> topics;
    private final Map<String, Set<Keys>> samples = new HashMap<>();

    /** @param topics all topics of the log */
    KeySamples(LogClient logClient, Set<String> topics) {
        this.logClient = logClient;
        this.topics = topics;
    }

    /** Returns the means to compare the placements of a store. Nothing is read before it is needed. */
    Placement placement(String changelog, StoreDefinition stored) {
        String keys = stored.fields().getOrDefault(StoreDefinition.KEY_FORMAT, stored.get(StoreDefinition.KEYS));
        return new Placement(keys, () -> ofEntries(changelog, stored), this::ofProducers);
    }

    private Keys ofEntries(String changelog, StoreDefinition stored) {
        int suffixBytes = switch (stored.get(StoreDefinition.KIND)) {
            case "window" -> StoreShape.Kind.WINDOW.suffixBytes();
            case "session" -> StoreShape.Kind.SESSION.suffixBytes();
            default -> 0;
        };
        Keys keys = combined(sample(changelog, suffixBytes));
        boolean hasRecordKeys = BY_RECORD_KEY.contains(stored.get(StoreDefinition.METHOD))
                || !stored.get(StoreDefinition.WINDOWS).isEmpty();
        return keys == Keys.OTHER && !hasRecordKeys ? Keys.UNKNOWN : keys;
    }

    private Keys ofProducers(String input) {
        Pattern names = Pattern.compile(
                input.startsWith(Placement.PATTERN)
                        ? input.substring(Placement.PATTERN.length())
                        : Pattern.quote(input));
        Set<Keys> found = EnumSet.noneOf(Keys.class);
        topics.stream().filter(names.asMatchPredicate()).forEach(topic -> found.addAll(sample(topic, 0)));
        return combined(found);
    }

    private static Keys combined(Set<Keys> found) {
        return found.contains(Keys.OTHER) ? Keys.OTHER : found.isEmpty() ? Keys.UNKNOWN : Keys.HASHED;
    }

    private Set<Keys> sample(String topic, int suffixBytes) {
        try {
            return topics.contains(topic) ? samples.computeIfAbsent(topic, any -> read(topic, suffixBytes)) : Set.of();
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            // The application may no longer be allowed to read an earlier input.
            return Set.of();
        }
    }

    private Set<Keys> read(String topic, int suffixBytes) {
        Set<Keys> found = EnumSet.noneOf(Keys.class);
        int count = logClient.partitionCount(topic);
        for (int number = 0; number < count && !found.contains(Keys.OTHER); number++) {
            int partition = number;
            readEnds(topic, partition, (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) -> {
                // A store keeps its own time under an empty key, in each partition.
                if (keyLength > suffixBytes) {
                    int hashed = PartitionHash.partition(key, keyAt, keyLength - suffixBytes, count);
                    found.add(hashed == partition ? Keys.HASHED : Keys.OTHER);
                }
            });
        }
        return found;
    }

    private void readEnds(String topic, int partition, ChangelogReader.RecordReceiver receiver) {
        try (ChangelogReader reader = logClient.changelog(topic, partition)) {
            long first = reader.beginningOffset();
            long end = reader.endOffset();
            for (long at = first; at < end; ) {
                at = Math.max(reader.read(at, receiver), reader.beginningOffset());
                at = at < first + SAMPLED_OFFSETS ? at : Math.max(at, end - SAMPLED_OFFSETS);
            }
        }
    }
}
