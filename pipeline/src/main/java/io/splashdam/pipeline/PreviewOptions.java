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
 *
 * <p>The directory's folder {@code replay} has a copy of the input, the state and the results. Only its owner can read
 * that folder, or a new file of differences. The key {@code skip} of the pipeline leaves out the records at which the
 * new code fails with the given text. The skips of the live version apply anyway.
 *
 * <p>Without {@code DESCRIBE_CONFIGS}, a topic counts as compacted only if the pipeline declares that. A stopped
 * embedded broker keeps its files unchanged, but it cannot start while its input is copied or its results are compared.
 *
 * <p>A schema registry is only read. New schemas stay in the preview's directory, so the registry does not check
 * their compatibility. Serdes of Confluent, Apicurio and AWS Glue are told not to register if your settings name their
 * classes. Register their new schemas first.
 *
 * <p>These obstacles stop a preview:
 *
 * <ul>
 *   <li>{@code foreach} and asynchronous calls would run again for all records. Give them a test system, and allow
 *       {@code app.NAME}.
 *   <li>{@code delay} and {@code retry} would wait again, or a function chooses topics that the pipeline does not
 *       declare. Declare the topics, and allow {@code app.NAME}.
 *   <li>Input has expired, a global table has changed, or an output has other writers. Allow {@code topic.NAME}, and
 *       expect differences.
 *   <li>A source is new or has other settings. Deploy the source first. If its topic exists, you can also allow
 *       {@code source.NAME}.
 *   <li>The program itself configures a serde of such a library, or one of ours inside another serde. Give it
 *       {@code auto.register.schemas=false}, and allow {@code app.NAME}.
 *   <li>The live version is stopped, paused or stuck with records between its stages. Let it catch up, or allow
 *       {@code topic.NAME} and expect differences.
 *   <li>{@code upstream.applications} names an application outside the pipeline. Remove the setting for the preview.
 * </ul>
 *
 * <p>The command {@code preview} has these options too: {@code --key}, {@code --directory}, {@code --all}, {@code --allow} and
 * {@code --skip}.
 *
 * <p>The preview compares the keys and values in the topics that applications write, and never the content of a database. For a table,
 * a compacted topic or a sink that upserts, the last value of each key counts. In other topics, each record counts, so a changed event
 * is {@code GONE} once and {@code NEW} once, unless you name its key, as in {@code --key alerts=invoice}.
 *
 * <p>Two kinds of results are not compared: {@code UNSETTLED} ones, which the live version has written during the preview, and
 * {@code EXPIRED} ones, which are older than the live topic. Even unchanged code can differ if it depends on the wall clock or on
 * random numbers, or if the live results lack late records.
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
