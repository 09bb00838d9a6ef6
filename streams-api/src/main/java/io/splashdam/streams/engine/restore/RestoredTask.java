package io.splashdam.streams.engine.restore;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.processor.TaskId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A task whose stores have been restored from their changelogs, so that it can start.
 *
 * @param stores null if the task has no stores
 * @param replayed the number of replayed records, which are not durable in the stores yet
 * @param offsets the offsets from which the task's partitions have to be read
 * @param committed the committed offsets of those inputs that have one
 */
public record RestoredTask(
        TaskId id,
        @Nullable StateStores stores,
        long replayed,
        Map<TopicPartition, Long> offsets,
        Map<TopicPartition, Long> committed) {}
