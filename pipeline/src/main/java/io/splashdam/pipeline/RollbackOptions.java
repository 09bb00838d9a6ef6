package io.splashdam.pipeline;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Holds the options of a rollback to a savepoint, such as {@code new RollbackOptions().keepTopic("audit").dryRun()}.
 * No argument may be null. Not thread-safe.
 */
public final class RollbackOptions {
    final SharedOptions shared = new SharedOptions();
    final Set<String> kept = new TreeSet<>();
    final Set<String> skipped = new TreeSet<>();
    boolean isDryRun;

    /** Creates the default options. */
    public RollbackOptions() {}

    /** Leaves this output without corrections. The applications read it like an input. Repeatable. */
    public RollbackOptions keepTopic(String topic) {
        kept.add(topic);
        return this;
    }

    /** Lets the applications skip the later records of an output that may have input too. Repeatable. */
    public RollbackOptions skipTopic(String topic) {
        skipped.add(topic);
        return this;
    }

    /** Only reports the steps, and changes nothing. */
    public RollbackOptions dryRun() {
        isDryRun = true;
        return this;
    }

    /** Sets how long to wait for the sessions of killed instances to expire. The default is 15 seconds. */
    public RollbackOptions timeout(Duration limit) {
        shared.timeout = limit;
        return this;
    }

    /**
     * Sets the receiver of the lines that report how far state has been copied. It runs in the calling thread. Without a
     * receiver, these lines are logged, and so are the {@linkplain ResetReport#notes notes}, as warnings.
     */
    public RollbackOptions onProgress(Consumer<String> receiver) {
        shared.progress = receiver;
        return this;
    }
}
