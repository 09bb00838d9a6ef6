package io.splashdam.streams.query;

import org.apache.kafka.common.IsolationLevel;

/** Holds the options with which a store runs a query. Immutable. */
public class QueryConfig {
    private final boolean isCollectExecutionInfo;
    private final IsolationLevel isolationLevel;

    /** Creates the options of a query that also reads uncommitted changes. */
    public QueryConfig(boolean collectExecutionInfo) {
        this(collectExecutionInfo, IsolationLevel.READ_UNCOMMITTED);
    }

    /** Creates the options. */
    public QueryConfig(boolean collectExecutionInfo, IsolationLevel isolationLevel) {
        this.isCollectExecutionInfo = collectExecutionInfo;
        this.isolationLevel = isolationLevel;
    }

    /** Returns true if the store should describe how it has run the query. */
    public boolean isCollectExecutionInfo() {
        return isCollectExecutionInfo;
    }

    /** Returns whether the query reads uncommitted changes. */
    public IsolationLevel getIsolationLevel() {
        return isolationLevel;
    }
}
