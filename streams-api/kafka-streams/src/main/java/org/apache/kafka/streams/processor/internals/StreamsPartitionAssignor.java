package org.apache.kafka.streams.processor.internals;

/** Has no function. The build step of Quarkus fails unless a class of this name exists. */
public final class StreamsPartitionAssignor {
    private StreamsPartitionAssignor() {}
}
