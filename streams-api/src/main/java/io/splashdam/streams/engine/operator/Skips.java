package io.splashdam.streams.engine.operator;

import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the single records that a user has allowed to be skipped (docs/internals/design/errors.md). If such a record
 * fails, it becomes a dead letter, whatever the exception handlers say. Thread-safe.
 *
 * @param checksValues true if an unreadable value must fail when it enters a task, even if no operator reads it. A store could
 *     otherwise keep it beyond the commit, after which it cannot be skipped
 * @param deadLetterTopics by record. It can grow while the tasks run. Null until a record has failed, because tasks that cannot
 *     skip records are faster
 * @param lateTopic returns the topic for the dead letters of late records, after it has created it. Null outside of pipelines
 */
public record Skips(
        boolean checksValues,
        @Nullable Map<FailedRecord, String> deadLetterTopics,
        @Nullable Supplier<String> lateTopic) {
    public static final Skips NONE = new Skips(false, null, null);

    /** Returns true if the application is part of a pipeline, where a user can skip a bad record. */
    public boolean isSupervised() {
        return lateTopic != null;
    }

    /** Returns true if the tasks must be able to skip records. */
    public boolean arePossible() {
        return deadLetterTopics != null;
    }

    /** Returns null if the record may not be skipped. */
    public @Nullable String deadLetterTopic(FailedRecord record) {
        return deadLetterTopics == null ? null : deadLetterTopics.get(record);
    }
}
