package io.splashdam.streams.engine.operator;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Takes back the dead letters of one step in one task when a user replays them (docs/internals/design/errors.md). Owned
 * by the task's thread.
 */
public interface ReplayTarget {
    /** Appended to the name of a step, gives the topic of its replays. */
    String TOPIC_SUFFIX = "-replay";

    /**
     * Identifies the next record in the topic of the replays of a step.
     *
     * @param step the name of the step's changelog, without {@code -changelog}
     * @param topicId empty if nothing has been read yet
     */
    record Cursor(String step, String topicId, long offset) {
        /** Reads the result of {@link #encode}. */
        public static Cursor parse(String step, String text) {
            String[] parts = text.split("@", 2);
            return new Cursor(step, parts[0], Long.parseLong(parts[1]));
        }

        /** Returns the text that the store of the step keeps. */
        public String encode() {
            return topicId + "@" + offset;
        }
    }

    /** Holds a dead letter as its topic had it, without the headers that describe the failure. */
    @SuppressWarnings("ArrayRecordComponent")
    record Letter(long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {}

    /** Returns the key of the records for this task: {@code PARTITION/CHANGELOG_TOPIC_ID}. A reset changes it. */
    String key();

    /** Returns the topic to which the step writes its dead letters, or null if it no longer writes any. */
    @Nullable
    String letterTopic();

    Cursor cursor();

    /** Stores the letters that lie between {@link #cursor} and {@code next}. Both belong to the next commit. */
    void replay(List<Letter> letters, Cursor next);

    /** Returns true if a stored record is due, and has not been passed to the step yet. */
    boolean hasDueRecords();
}
