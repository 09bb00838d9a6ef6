package io.splashdam.streams.engine.task;

/** Writes the records of sinks and changelogs to the log. Used by the task's thread. */
public interface Outputs {
    /**
     * Returns the output for a topic.
     *
     * @throws RuntimeException if the topic does not exist; the message contains the solution
     */
    TopicOutput topic(String topic);

    /** Returns true if records reach the log even if no commit follows. */
    default boolean writesWithoutCommit() {
        return false;
    }

    /** Writes records to one topic. They are copied, and written with the next commit. */
    interface TopicOutput extends SinkTarget {}
}
