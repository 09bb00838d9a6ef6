package io.splashdam.broker.local;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Reads and commits the offsets of consumer groups, which are stored in {@code __consumer_offsets}. Thread-safe. */
public interface GroupOffsets {
    /**
     * Holds what a group commits for a partition.
     *
     * @param offset the offset of the next record to read
     * @param metadata a text of the application, which may be empty
     */
    record Committed(long offset, String metadata) {
        /**
         * Combines offsets with their metadata. A partition without an entry in {@code metadata} gets an empty text.
         */
        public static Map<TopicPartition, Committed> of(
                Map<TopicPartition, Long> offsets, Map<TopicPartition, String> metadata) {
            Map<TopicPartition, Committed> all = new HashMap<>();
            offsets.forEach((partition, offset) ->
                    all.put(partition, new Committed(offset, metadata.getOrDefault(partition, ""))));
            return all;
        }
    }

    /**
     * Returns the committed offset of each partition, which is the offset of the next record to read. Partitions
     * without a committed offset are missing.
     */
    default CompletableFuture<Map<TopicPartition, Long>> committed(String group) {
        return committedWithMetadata(group).thenApply(all -> {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            all.forEach((partition, committed) -> offsets.put(partition, committed.offset()));
            return offsets;
        });
    }

    /** Returns the offsets like {@link #committed}, together with their metadata. */
    CompletableFuture<Map<TopicPartition, Committed>> committedWithMetadata(String group);

    /**
     * Commits offsets for a group without active members, as a consumer with manually assigned partitions does. The
     * future completes when the offsets are durable.
     */
    default CompletableFuture<Void> commit(String group, Map<TopicPartition, Long> offsets) {
        return commitWithMetadata(group, Committed.of(offsets, Map.of()));
    }

    /** Returns the ids of the wanted groups. There are none on a node of a cluster. */
    default CompletableFuture<List<String>> groups(Predicate<String> isWanted) {
        return CompletableFuture.completedFuture(List.of());
    }

    /**
     * Makes DescribeGroups report a member of this group until the returned action is run. The group itself is not
     * changed. Has no effect on a node of a cluster.
     */
    default Runnable showMember(String group) {
        return () -> {};
    }

    /** Commits offsets like {@link #commit}, together with their metadata. */
    CompletableFuture<Void> commitWithMetadata(String group, Map<TopicPartition, Committed> offsets);
}
