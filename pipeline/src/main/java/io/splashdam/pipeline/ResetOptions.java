package io.splashdam.pipeline;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the options of a reset, such as {@code new ResetOptions().application("daily").dryRun()}.
 * No argument may be null. Not thread-safe.
 */
public final class ResetOptions {
    final SharedOptions shared = new SharedOptions();
    final Set<String> applications = new TreeSet<>();
    final Set<String> emptied = new TreeSet<>();
    final Set<String> kept = new TreeSet<>();
    boolean rereadsSources;
    boolean isDryRun;
    boolean isLatest;

    @Nullable
    Instant time;

    /** Creates options with which all applications read their inputs from the beginning. */
    public ResetOptions() {}

    /** Limits the reset to the application with this name or id, and what follows it. Repeatable. */
    public ResetOptions application(String name) {
        applications.add(name);
        return this;
    }

    /** Lets the applications read only new records. Tables are read from their beginning. */
    public ResetOptions toLatest() {
        isLatest = true;
        time = null;
        return this;
    }

    /** Lets the applications read from this timestamp in the log. Tables are read from their beginning. */
    public ResetOptions toDatetime(Instant time) {
        this.time = Objects.requireNonNull(time);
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
        shared.timeout = limit;
        return this;
    }
}
