package io.splashdam.broker.coordinator.group.streams;

/**
 * Tells a member why it has no tasks, or what it has to do.
 *
 * @param detail a message for the user
 */
public record StreamsStatus(Code code, String detail) {
    /** The kinds of status, with Kafka's names. */
    public enum Code {
        /** The member's topology has an older epoch than the group's. */
        STALE_TOPOLOGY(0),
        /** A source topic does not exist. */
        MISSING_SOURCE_TOPICS(1),
        /** Topics that must have the same number of partitions have different numbers. */
        INCORRECTLY_PARTITIONED_TOPICS(2),
        /** A repartition or changelog topic does not exist yet. */
        MISSING_INTERNAL_TOPICS(3),
        /** A member has requested that all instances stop. */
        SHUTDOWN_APPLICATION(4),
        /** The target assignment will be computed later. */
        ASSIGNMENT_DELAYED(5),
        /** The member lacks a tag that the placement of standby tasks uses. Requires version 1 of the request. */
        MISSING_CLIENT_TAGS(6);

        private final byte id;

        Code(int id) {
            this.id = (byte) id;
        }

        /** Returns the number in a response. */
        public byte id() {
            return id;
        }
    }
}
