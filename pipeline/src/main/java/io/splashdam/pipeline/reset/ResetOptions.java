package io.splashdam.pipeline.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.ResetReport;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Holds the options of a reset, a savepoint or a rescale, such as {@code new ResetOptions().application("daily").dryRun()}. Messages name them as
 * {@code splashdam reset} does: {@code --keep-topic} is {@link #keepTopic}. No argument may be null. Not thread-safe.
 */
public final class ResetOptions {
    final Set<String> applications = new TreeSet<>();
    final Set<String> emptied = new TreeSet<>();
    final Set<String> kept = new TreeSet<>();
    final Set<String> skipped = new TreeSet<>();
    final Set<String> keyedStores = new TreeSet<>();

    @Nullable
    Path savepoint;

    Consumer<String> progress = LoggerFactory.getLogger(Reset.class)::info;
    boolean logsNotes = true;
    Start start = Start.BEGINNING;
    boolean rereadsSources;
    boolean isDryRun;
    Duration timeout = Duration.ofSeconds(15);

    /** The position at which the applications start to read their inputs. */
    record Start(@Nullable Instant time, String text) {
        static final Start BEGINNING = new Start(null, "its beginning");
        static final Start END = new Start(null, "its end");
    }

    /** Creates options with which all applications read their inputs from the beginning. */
    public ResetOptions() {}

    /** Limits the reset to the application with this name or id, and what follows it. Repeatable. */
    public ResetOptions application(String name) {
        applications.add(name);
        return this;
    }

    /** Lets the applications read only new records. Tables are read from their beginning. */
    public ResetOptions toLatest() {
        start = Start.END;
        return this;
    }

    /** Lets the applications read from this timestamp in the log. Tables are read from their beginning. */
    public ResetOptions toDatetime(Instant time) {
        start = new Start(time, time.toString());
        return this;
    }

    /**
     * Returns all applications to the state and the offsets of a savepoint. No output is emptied. An output of
     * {@link #keepTopic} is not corrected either, and the applications read it like an input.
     */
    public ResetOptions toSavepoint(Path directory) {
        savepoint = directory;
        return this;
    }

    /** With {@link #toSavepoint}: lets the applications skip the later records of an output that may have input too. Repeatable. */
    public ResetOptions skipTopic(String topic) {
        skipped.add(topic);
        return this;
    }

    /** For a rescale: declares that processors use only the key of the current record in this store. Repeatable. */
    public ResetOptions keyedStore(String store) {
        keyedStores.add(store);
        return this;
    }

    /**
     * Sets the receiver of the lines that report how far state has been copied. It runs in the calling thread. Without a
     * receiver, these lines are logged, and so are the {@linkplain ResetReport#notes notes}, as warnings.
     */
    public ResetOptions onProgress(Consumer<String> receiver) {
        logsNotes = false;
        progress = receiver;
        return this;
    }

    /** Also empties the topics of the sources, which then read their files and tables again. */
    public ResetOptions rereadSources() {
        rereadsSources = true;
        return this;
    }

    /** Also empties this topic. Repeatable. */
    public ResetOptions emptyTopic(String topic) {
        emptied.add(topic);
        return this;
    }

    /** Keeps the records of this output, for example because others write it too. Repeatable. */
    public ResetOptions keepTopic(String topic) {
        kept.add(topic);
        return this;
    }

    /** Only reports the steps, and changes nothing. */
    public ResetOptions dryRun() {
        isDryRun = true;
        return this;
    }

    /** Sets how long to wait for the sessions of killed instances to expire. The default is 15 seconds. */
    public ResetOptions timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    /** Refuses the options whose names do not match a pattern. */
    void expectOnly(String command, String allowed) {
        Map.of(
                        "application-id",
                        !applications.isEmpty(),
                        "empty-topic",
                        !emptied.isEmpty(),
                        "keep-topic",
                        !kept.isEmpty(),
                        "skip-topic",
                        !skipped.isEmpty(),
                        "keyed-store",
                        !keyedStores.isEmpty(),
                        "to-savepoint",
                        savepoint != null,
                        "to-latest or --to-datetime",
                        !start.equals(Start.BEGINNING),
                        "reread-sources",
                        rereadsSources)
                .forEach((name, isSet) -> {
                    if (isSet && !name.matches(allowed)) {
                        throw new PipelineException(
                                Reason.INVALID, "--" + name + " has no effect for " + command + "; remove the option");
                    }
                });
    }
}
