package io.splashdam.streams.engine.topology;

import java.util.List;

/**
 * Describes how the rows of a table reach a store or a stream, so that a new one can be filled
 * (docs/internals/design/topology-changes.md).
 *
 * @param store empty for {@code toStream}
 * @param path the nodes behind the table, up to the writer of the store or to the sink of its repartitioning
 * @param table for a table that is read from a topic, that table itself
 */
public record TableUse(String store, List<String> path, Table table) {
    /** Specifies a table. The graph only stores it; the package {@code operator.table} reads its rows. */
    public interface Table {
        /** Returns the stores that together have all keys of the table. Empty if its rows are not stored. */
        List<String> keyStores();
    }
}
