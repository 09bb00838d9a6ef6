package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.List;

/** Tells the planner where the keys of an application are. The defaults describe an application without any records. */
public interface KeyFacts {
    KeyFacts NONE = new KeyFacts() {};

    /** What a sample shows about the partitions of keys. */
    enum Sample {
        /** No key belongs to another task. */
        PLACED,
        /** The keys fit the default partitioner of some client, so their partitions have no meaning. */
        OTHER_HASH,
        /** The producers may have placed the keys on purpose. */
        CUSTOM
    }

    /** Returns the number of tasks that a store has had, or 0 if it is new. */
    default int tasks(StoreSpec store) {
        return 0;
    }

    /** Returns true if an earlier run has stopped updating the store with this stored name. */
    default boolean isGivenUp(String store) {
        return false;
    }

    /** Samples the unread records of a source. */
    default Sample unread(SourceNode source, KeyRoute.Hash hash) {
        return Sample.PLACED;
    }

    /** Returns true if a sample shows that a store has keys of other tasks, or would be filled with some from its inputs. */
    default boolean hasMisplacedEntries(StoreSpec store, List<SourceNode> inputs, KeyRoute.Hash hash) {
        return false;
    }

    /** Returns true if a table has rows whose only changelog is its input. */
    default boolean needsSourceTopic(StoreSpec store) {
        return false;
    }

    /** Returns true if another application of the pipeline writes a topic with a {@code StreamPartitioner}. */
    default boolean hasPartitioner(String topic) {
        return false;
    }
}
