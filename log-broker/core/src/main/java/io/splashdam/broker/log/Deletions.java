package io.splashdam.broker.log;

/**
 * Describes what compaction has done with the tombstones and transaction markers of a log
 * (docs/internals/design/damage.md).
 *
 * @param expiredTo none at or above this offset has been removed because of {@code delete.retention.ms}
 * @param appliedTo the log has no record that a tombstone below this offset deletes
 */
public record Deletions(long expiredTo, long appliedTo) {

    /** Describes a new log. */
    public static final Deletions NONE = new Deletions(0, 0);

    /** Describes a log that may lack any of them, like that of a broker of Apache Kafka. */
    public static final Deletions UNKNOWN = new Deletions(Long.MAX_VALUE, 0);
}
