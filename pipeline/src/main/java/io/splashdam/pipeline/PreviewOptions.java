package io.splashdam.pipeline;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the options of a preview, such as {@code new PreviewOptions().key("alerts", "invoice")}.
 * No argument may be null. Not thread-safe.
 */
public final class PreviewOptions {
    final Set<String> allowed = new TreeSet<>();
    final Map<String, List<String>> keyFields = new TreeMap<>();

    @Nullable
    Path directory;

    @Nullable
    Consumer<String> progress;

    @Nullable
    Consumer<Preview.Change> changes;

    boolean startsAgain;

    /** Creates options with which a preview uses the directory {@code ID-preview}, and calls no other system. */
    public PreviewOptions() {}

    /** Sets the directory for the copy of the input, the state and the results. It must be new, empty, or that of an earlier preview. */
    public PreviewOptions directory(Path path) {
        directory = path;
        return this;
    }

    /** Allows what the obstacles with this name describe, such as {@code app.geocode}. Repeatable. */
    public PreviewOptions allow(String name) {
        allowed.add(name);
        return this;
    }

    /** Compares the last value of each key in a topic. The key consists of these fields of the value, or else is the key of the record. Repeatable. */
    public PreviewOptions key(String topic, String... fields) {
        keyFields.put(topic, List.of(fields));
        return this;
    }

    /** Replays all input, although the directory has a preview of the same code. That is needed after a change of a library. */
    public PreviewOptions all() {
        startsAgain = true;
        return this;
    }

    /** Sets a receiver for all differences, of which the report has only examples. It runs in the calling thread. */
    public PreviewOptions onChange(Consumer<Preview.Change> receiver) {
        changes = receiver;
        return this;
    }

    /** Sets the receiver of the lines that report the progress, which are otherwise logged. It runs in the calling thread. */
    public PreviewOptions onProgress(Consumer<String> receiver) {
        progress = receiver;
        return this;
    }
}
