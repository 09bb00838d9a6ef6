package org.apache.kafka.streams.processor.internals.assignment;

/** Has no function. The build step of Quarkus fails unless a class of this name exists. */
public final class LegacyStickyTaskAssignor {
    private LegacyStickyTaskAssignor() {}
}
