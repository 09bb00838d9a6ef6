package io.splashdam.pipeline;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Holds the options of a move to a cluster, such as {@code new MoveOptions().skipGroup("billing").dryRun()}.
 * No argument may be null. Not thread-safe.
 */
public final class MoveOptions {
    final SharedOptions shared = new SharedOptions();
    final Set<String> topics = new TreeSet<>();
    final Set<String> skippedGroups = new TreeSet<>();
    boolean isDryRun;

    /** Creates options with which the topics of the pipeline are moved, and all groups that read them. */
    public MoveOptions() {}

    /** Also moves a topic that the pipeline does not name, such as one that a function chooses. Repeatable. */
    public MoveOptions topic(String name) {
        topics.add(name);
        return this;
    }

    /** Does not move the group of another program. The report has the offsets at which it would continue. Repeatable. */
    public MoveOptions skipGroup(String id) {
        skippedGroups.add(id);
        return this;
    }

    /** Only reports the steps, and changes nothing. */
    public MoveOptions dryRun() {
        isDryRun = true;
        return this;
    }

    /** Sets how long to wait for the sessions of killed instances to expire. The default is 15 seconds. */
    public MoveOptions timeout(Duration limit) {
        shared.timeout = limit;
        return this;
    }

    /**
     * Sets the receiver of the lines that report how far the topics have been copied. It runs in the calling thread. Without a
     * receiver, these lines are logged, and so are the {@linkplain ResetReport#notes notes}, as warnings.
     */
    public MoveOptions onProgress(Consumer<String> receiver) {
        shared.progress = receiver;
        return this;
    }
}
