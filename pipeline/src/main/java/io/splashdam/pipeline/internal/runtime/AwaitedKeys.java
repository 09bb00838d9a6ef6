package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the texts such as {@code 1.0} for which a join has found no partner yet. If the partner arrives later with the key {@code 1}, it
 * goes to another task or row, which does not know that anything waits. Thread-safe.
 */
public final class AwaitedKeys {
    /** Named {@code PART/TOPIC/TEXT}. */
    private static final RecordType<Key> TYPE = RecordType.of("awaited-key", Key.class);

    /** If all keys have this form, the first ones show the fault. */
    private static final int MAX_KEYS = 1_000;

    private final ChangedKeyTexts texts;
    private final PipelineRecords records;

    /** Is read when it is first needed. */
    private @Nullable Set<Key> keys;

    /**
     * Names a text that the joins of an application have missed in a topic. It is stored as JSON, so the names are part of the format.
     *
     * @param part the key of the application
     */
    public record Key(String part, String topic, String text) {
        private String name() {
            return part + "/" + topic + "/" + text;
        }
    }

    AwaitedKeys(ChangedKeyTexts texts, PipelineRecords records) {
        this.texts = texts;
        this.records = records;
    }

    /** Deletes the texts of an application whose results are calculated again. */
    public static void forget(Part part, Metadata changes) {
        changes.under(TYPE, part.key() + "/").values().forEach(key -> changes.delete(TYPE, key.name()));
    }

    /** Stores a text, before the application commits the record that has missed it. */
    synchronized void add(Part application, String topic, String text) {
        var key = new Key(application.key(), topic, text);
        if (!texts.isKnown(topic, text) && keys().size() < MAX_KEYS && !keys().contains(key)) {
            Metadata changes = records.read();
            changes.overwrite(TYPE, key.name(), key);
            changes.write();
            keys().add(key);
        }
    }

    /** Passes on the texts that have arrived under their changed keys, and then forgets all that have arrived. */
    public synchronized void takeChanged(Consumer<Key> receiver) {
        keys().stream().map(Key::topic).distinct().forEach(texts::readNewRecords);
        List<Key> arrived = keys().stream()
                .filter(key -> texts.isKnown(key.topic, key.text))
                .toList();
        arrived.stream()
                .filter(key -> texts.isKnownAsChanged(key.topic, key.text))
                .forEach(receiver);
        Metadata changes = records.read();
        arrived.forEach(key -> changes.overwrite(TYPE, key.name(), null));
        changes.write();
        arrived.forEach(keys()::remove);
    }

    private Set<Key> keys() {
        if (keys == null) {
            keys = new LinkedHashSet<>(records.read().all(TYPE).values());
        }
        return keys;
    }
}
