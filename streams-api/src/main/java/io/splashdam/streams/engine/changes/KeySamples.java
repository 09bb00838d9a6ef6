package io.splashdam.streams.engine.changes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.StoreShape;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.changes.Placement.Keys;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.task.PartitionHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds out how the keys of topics are partitioned, by reading both ends of each partition. Used by one thread. */
final class KeySamples {
    private static final int SAMPLED_OFFSETS = 10_000;

    /** So many keys do not fit a hash by chance. */
    private static final int CONCLUSIVE_KEYS = 20;

    /** The methods whose stores have the keys of their input records. */
    private static final Set<String> BY_RECORD_KEY = Set.of("count", "reduce", "aggregate", "table", "toTable");

    private static final Pattern TAG = Pattern.compile(PartitionHash.KEY_TAG + "([\\w$.\\x80-\\xf4]+):");

    private final LogClient logClient;
    private final Set<String> topics;
    private final Map<String, Set<Keys>> samples = new HashMap<>();
    private final Map<String, Set<String>> keyFields = new HashMap<>();

    /** @param topics all topics of the log */
    KeySamples(LogClient logClient, Set<String> topics) {
        this.logClient = logClient;
        this.topics = topics;
    }

    /** Returns the means to compare the placements of a store. Nothing is read before it is needed. */
    Placement placement(String changelog, StoreDefinition stored, IntSupplier tasks) {
        String keys = stored.fields().getOrDefault(StoreDefinition.KEY_FORMAT, stored.get(StoreDefinition.KEYS));
        return new Placement(keys, () -> ofEntries(changelog, stored, tasks.getAsInt()), this::ofProducers);
    }

    /** Returns true if the keys of a changelog prove that they were hashed over its first partitions only. */
    boolean isHashedOver(int partitions, String changelog, StoreDefinition stored) {
        if (partitions < 2 || ofEntries(changelog, stored, partitions) != Keys.HASHED) {
            return false;
        }
        Set<Integer> hashes = new HashSet<>();
        readEnds(
                changelog,
                0,
                (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) ->
                        hashes.add(ByteBuffer.wrap(key, keyAt, Math.max(0, keyLength - suffixBytes(stored)))
                                .hashCode()));
        return hashes.size() >= CONCLUSIVE_KEYS;
    }

    /** Returns {@link StoreDefinition#keyFields} for the tags in a sample of the keys of a changelog. */
    Set<String> keyFields(String changelog) {
        return keyFields.computeIfAbsent(changelog, any -> {
            List<String> keys = new ArrayList<>();
            int count = topics.contains(changelog) ? logClient.partitionCount(changelog) : 0;
            for (int partition = 0; partition < count && keys.size() < SAMPLED_OFFSETS; partition++) {
                readEnds(
                        changelog,
                        partition,
                        (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) ->
                                keys.add(new String(key, keyAt, keyLength, ISO_8859_1)));
            }
            return keys.stream()
                    .flatMap(key -> TAG.matcher(key).results())
                    .map(tag ->
                            StoreDefinition.keyFields(new String(tag.group(1).getBytes(ISO_8859_1), UTF_8)))
                    .collect(Collectors.toSet());
        });
    }

    private static int suffixBytes(StoreDefinition stored) {
        return switch (stored.get(StoreDefinition.KIND)) {
            case "window" -> StoreShape.Kind.WINDOW.suffixBytes();
            case "session" -> StoreShape.Kind.SESSION.suffixBytes();
            default -> 0;
        };
    }

    private Keys ofEntries(String changelog, StoreDefinition stored, int tasks) {
        Keys keys = combined(sample(changelog, suffixBytes(stored), () -> tasks));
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
        topics.stream()
                .filter(names.asMatchPredicate())
                .forEach(topic -> found.addAll(sample(topic, 0, () -> logClient.partitionCount(topic))));
        return combined(found);
    }

    private static Keys combined(Set<Keys> found) {
        return found.contains(Keys.OTHER) ? Keys.OTHER : found.isEmpty() ? Keys.UNKNOWN : Keys.HASHED;
    }

    Set<Keys> sample(String topic, int suffixBytes, IntSupplier partitions) {
        try {
            int count = topics.contains(topic) ? partitions.getAsInt() : 0;
            return samples.computeIfAbsent(topic + "/" + count, any -> read(topic, suffixBytes, count));
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            // The application may no longer be allowed to read an earlier input.
            return Set.of();
        }
    }

    private Set<Keys> read(String topic, int suffixBytes, int count) {
        Set<Keys> found = EnumSet.noneOf(Keys.class);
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
