package io.splashdam.pipeline;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Holds the options of a rollback to a savepoint, such as {@code new RollbackOptions().keepTopic("audit").dryRun()}.
 * No argument may be null. Not thread-safe.
 *
 * <p>A rollback checks everything before it changes anything, and deletes the stores that were added after the
 * savepoint. The key of a table comes from {@code key.columns} or from the database. These are the rarer rules and
 * limits:
 *
 * <ul>
 *   <li>Stores without their own changelog are not saved. Global tables keep their present rows.
 *   <li>A compacted input may lack some of the updates since the savepoint.
 *   <li>Topics that a function chooses are not corrected. With {@code --application-id}, only announced outputs are
 *       corrected, and no sink learns which records are wrong.
 *   <li>If a source writes an output too, or the output is part of a loop, you must choose between {@code --keep-topic}
 *       and {@code --skip-topic}.
 *   <li>Share groups get the repeated results as new work.
 *   <li>The dead letters that were open at the savepoint are written again, as are later ones of sinks for earlier
 *       results. A sink's letters for undone results are dismissed.
 *   <li>Remove wrong records from the target of a plugin of Kafka Connect only when the plugin has caught up.
 *   <li>If old records of an output had expired at the savepoint, delete the new rows of its table yourself.
 *       {@code cleanup.policy=compact} or {@code retention.ms=-1} on the output avoids this.
 *   <li>If the values have a schema, rows that only the wrong version has written stay, unless you use
 *       {@code pk.mode=record_key}.
 *   <li>If a corrected file has records that retention or compaction has removed, they are only in
 *       {@code .corrected-ID}. The sink warns only about retention. Files that you have moved away are not corrected.
 *   <li>Delete {@code .corrected-ID} yourself when you no longer need it.
 *   <li>If a reset or recalculation has emptied an output, its files get only the results after the savepoint.
 *       Recalculate instead.
 * </ul>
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
