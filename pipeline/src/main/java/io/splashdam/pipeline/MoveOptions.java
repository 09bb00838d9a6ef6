package io.splashdam.pipeline;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Holds the options of a move to a cluster, such as {@code new MoveOptions().skipGroup("billing").dryRun()}.
 * No argument may be null. Not thread-safe.
 *
 * <p>A move is refused if the cluster has a topic or group with one of the names of the pipeline, and fails if a client
 * uses the old log meanwhile. The pipeline cannot start on the new cluster before the move is complete. These rules apply too:
 *
 * <ul>
 *   <li>Topics keep their own settings, and get the replication factor of the cluster unless they declare
 *       {@code topic.NAME.replication.factor}. They also keep their retention, {@code max.message.bytes} and
 *       {@code message.timestamp.*} if the defaults of the cluster are stricter.
 *   <li>If the cluster refuses old timestamps, give the pipeline
 *       {@code topic.message.timestamp.before.max.ms=9223372036854775807} for its later changelogs.
 *   <li>The move warns about records that the retention of Apache Kafka would delete at once, or refuses if they are
 *       unread.
 *   <li>Records that have been read can get higher offsets. Gaps among unread records, such as aborted transactions,
 *       become aborted blank records. After a rollback, this applies to the whole topic of a sink {@code file}.
 *   <li>Consumer groups continue at the same records. Share groups continue at their first unfinished record, so they
 *       can get later records again.
 *   <li>An HTTP request without a response is repeated with the same {@code Idempotency-Key}. If the pipeline was
 *       killed and has not run since, {@code mapAsync} repeats its open calls with other ids.
 *   <li>The new cluster does not know which dead letters you have replayed, and those of steps and of {@code retry}
 *       cannot return to their step. Savepoints do not apply there.
 * </ul>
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
