package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/**
 * How a table is joined by a foreign key: the beginning of its nodes', topics' and store's names, and where rows lie when their keys' bytes do
 * not say it.
 *
 * <pre>{@code
 * orders.join(customers, Order::customer, (order, customer) -> order + customer, TableJoined.as("enriched"));
 * }</pre>
 *
 * @param partitioner kept for Kafka Streams' shape: answers know where they belong
 * @param otherPartitioner where the rows of the right table lie; null: by their keys' bytes
 */
public record TableJoined<K, KO>(
        @Nullable Named named,
        @Nullable StreamPartitioner<K, Void> partitioner,
        @Nullable StreamPartitioner<KO, Void> otherPartitioner) {
    public static <K, KO> TableJoined<K, KO> as(String name) {
        return new TableJoined<>(new Named(name), null, null);
    }

    public static <K, KO> TableJoined<K, KO> with(
            @Nullable StreamPartitioner<K, Void> partitioner, @Nullable StreamPartitioner<KO, Void> otherPartitioner) {
        return new TableJoined<>(null, partitioner, otherPartitioner);
    }

    public TableJoined<K, KO> withName(String name) {
        return new TableJoined<>(new Named(name), partitioner, otherPartitioner);
    }

    public TableJoined<K, KO> withPartitioner(StreamPartitioner<K, Void> chosen) {
        return new TableJoined<>(named, chosen, otherPartitioner);
    }

    public TableJoined<K, KO> withOtherPartitioner(StreamPartitioner<KO, Void> chosen) {
        return new TableJoined<>(named, partitioner, chosen);
    }
}
