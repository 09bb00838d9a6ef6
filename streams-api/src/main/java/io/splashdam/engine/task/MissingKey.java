package io.splashdam.engine.task;

/**
 * Thrown when a sink writes a record without a key to a compacted topic, because compaction would delete the record.
 */
public final class MissingKey extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MissingKey(String topic) {
        super("a record without a key for topic " + topic
                + ", which is compacted; give each record a key, set cleanup.policy=delete, or skip such records with"
                + " production.exception.handler");
    }
}
