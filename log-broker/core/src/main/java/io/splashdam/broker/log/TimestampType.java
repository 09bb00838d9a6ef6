package io.splashdam.broker.log;

/** Specifies which timestamp the records of a topic have ({@code message.timestamp.type}). */
public enum TimestampType {
    /** The time that the producer set. */
    CREATE_TIME,
    /** The time when the broker appended the record. */
    LOG_APPEND_TIME
}
