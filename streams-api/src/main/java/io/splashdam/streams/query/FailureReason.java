package io.splashdam.streams.query;

/** Describes why a query on a partition has failed. */
public enum FailureReason {
    /** The store does not support this type of query. */
    UNKNOWN_QUERY_TYPE,
    /** The request requires a running active task, but the task is a standby or is being restored. */
    NOT_ACTIVE,
    /** The store has not reached the position that the request requires. A later attempt may succeed. */
    NOT_UP_TO_BOUND,
    /** This instance does not have the requested partition. */
    NOT_PRESENT,
    /** The requested partition does not exist. Like Kafka Streams, the library reports {@link #NOT_PRESENT} instead. */
    DOES_NOT_EXIST,
    /** The store has thrown an exception. */
    STORE_EXCEPTION
}
