package io.splashdam.streams.engine.migration;

import io.splashdam.streams.engine.changes.StoreDefinition;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.migration.Changelog.Entry;
import io.splashdam.streams.engine.plan.IdForms;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Continues the stores that {@code deduplicate} has written in format 2. Their entries are read like those of another period.
 *
 * <p>Format 2 has stored the JSON of an id that a function selects. Such a store keeps these ids, as {@link IdForms} describes.
 */
final class FormerDeduplication {
    private FormerDeduplication() {}

    static boolean isStore(StoreDefinition store) {
        return store.get(StoreDefinition.WINDOWS).equals("deduplication");
    }

    /** Returns the repartition topic whose records have the id as their key, if the store has one. */
    static Stream<String> repartitionById(StoreDefinition store) {
        boolean hasTopics = isStore(store) && store.get("exchange").matches("topic|packed");
        return Stream.of(store.get("repartitions")).filter(topic -> hasTopics && topic.endsWith("-by-id-repartition"));
    }

    /**
     * Copies the entries to the end of their changelog, and then deletes the originals, which the present store cannot restore. A
     * repetition only writes the same entries once more.
     *
     * <pre>
     *   id arrival:8 sequence:4 ─► timestamp:8    becomes    id arrival:8 0:4 ─► timestamp:8, at the time of arrival
     *   the stream time         ─► time:8 time:8  becomes    the same key     ─► time:8, at that time
     * </pre>
     */
    static void convert(Changelog changelog) {
        long endOffset = changelog.forEach(former -> {
            if (former.value() instanceof byte[] value) {
                changelog.append(convert(former.key(), Arrays.copyOf(value, Long.BYTES)));
            }
        });
        changelog.transaction().commit();
        changelog.logClient().admin().deleteRecords(Map.of(changelog.partition(), endOffset));
    }

    private static Entry convert(byte[] key, byte[] value) {
        int sequenceAt = key.length - Integer.BYTES;
        long arrivalMs = ByteBuffer.wrap(key).getLong(sequenceAt - Long.BYTES);
        if (arrivalMs == Long.MIN_VALUE) {
            return new Entry(ByteBuffer.wrap(value).getLong(), key, value, List.of());
        }
        return new Entry(arrivalMs, ByteBuffer.wrap(key).putInt(sequenceAt, 0).array(), value, List.of());
    }

    /** Returns the entries of the definitions that change with a store. */
    static Map<String, String> changedDefinitions(String name, StoreDefinition store) {
        if (!isStore(store)) {
            return Map.of();
        }
        Map<String, String> fields = new HashMap<>(store.fields());
        fields.put(StoreDefinition.WINDOWS, "periods of ids");
        fields.put(StoreDefinition.VALUES, "ByteArraySerde");
        fields.remove("value.format");
        if (!store.get("repartitions").endsWith("-by-id-repartition")) {
            return Map.of(name, new StoreDefinition(fields).toString());
        }
        fields.remove("partitioning");
        return Map.of(
                name,
                new StoreDefinition(fields).toString(),
                StoreDefinitions.LAYOUT + IdForms.ENTRY + name,
                "value=" + IdForms.JSON);
    }
}
