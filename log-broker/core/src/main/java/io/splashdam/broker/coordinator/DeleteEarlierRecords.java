package io.splashdam.broker.coordinator;

/**
 * States that the records of a decision contain the whole state of the shard. When they are committed, the runtime
 * deletes what the log had committed before the decision. This limits a topic that is not compacted.
 */
public record DeleteEarlierRecords() implements Effect {}
