package io.splashdam.streams.engine.topology;

/** Says which operator a node is. The planner decides by these kinds, and never by names or serdes. */
public enum OperatorKind {
    /** Passes its records on unchanged, such as {@code peek} and {@code merge}. */
    PASS,
    /** Gives each record of a stream, or each change of a table, another value. */
    MAP_VALUES,
    FILTER,
    /** Chooses one of its children for each record. */
    BRANCH,
    /** A {@code flatMapValues}, or a join with a global table. */
    FLAT_MAP_VALUES,
    SELECT_KEY,
    MAP,
    FLAT_MAP,
    /** Gives the changes of a table new keys. */
    REGROUP,
    TO_STREAM,
    /** Forwards its results when asynchronous calls complete. */
    ASYNC,
    /** A {@code delay} or a {@code retry}. */
    DELAY,
    /** A processor of the application, which may use its stores and the time in any way. */
    PROCESSOR,
    /** A {@code transformValues} on a table, which may have stores of the application. */
    TABLE_TRANSFORMER,
    /** Turns the records of its parent into a table. */
    TABLE_SOURCE,
    /** Stores rows that are derived from those of other tables. */
    DERIVED_TABLE,
    /** A count of a stream without windows. */
    COUNT,
    /** Any other aggregation. */
    AGGREGATE,
    /** Ranks the rows of each group. Its first store has the results, and its second store all rows. */
    TOP_N,
    DEDUPLICATE,

    /** Has state and timers for each key. Its stores are those of the state, the timers and the queue. */
    TIMERS,

    SUPPRESS_BY_TIME,
    SUPPRESS_UNTIL_CLOSE,
    /** A part of a join of two streams. */
    STREAM_JOIN,
    STREAM_TABLE_JOIN,
    /** A part of a join of two tables that only reads the stores of other nodes. */
    TABLE_JOIN,
    /** A part of a foreign-key join that uses the stores of that join. */
    FOREIGN_KEY_JOIN;

    public boolean isAggregation() {
        return this == COUNT || this == AGGREGATE || this == TOP_N;
    }

    /** Returns true if a node is a processor of this kind. */
    public boolean is(TopologyNode node) {
        return node instanceof ProcessorNode processor && processor.operator().kind() == this;
    }
}
