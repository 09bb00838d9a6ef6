package io.splashdam.streams.kstream;

import io.splashdam.streams.processor.StreamPartitioner;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how two tables are joined by a foreign key: {@code TableJoined.as("enriched")}.
 *
 * <p>Immutable.
 */
public class TableJoined<K, KO> {
    protected final @Nullable StreamPartitioner<K, Void> partitioner;
    protected final @Nullable StreamPartitioner<KO, Void> otherPartitioner;
    protected final @Nullable String name;

    private TableJoined(
            @Nullable StreamPartitioner<K, Void> partitioner,
            @Nullable StreamPartitioner<KO, Void> otherPartitioner,
            @Nullable String name) {
        this.partitioner = partitioner;
        this.otherPartitioner = otherPartitioner;
        this.name = name;
    }

    /** Creates a copy. */
    protected TableJoined(TableJoined<K, KO> other) {
        this(other.partitioner, other.otherPartitioner, other.name);
    }

    /** Specifies how the tables are partitioned. Null means by the bytes of the keys. */
    public static <K, KO> TableJoined<K, KO> with(
            @Nullable StreamPartitioner<K, Void> partitioner, @Nullable StreamPartitioner<KO, Void> otherPartitioner) {
        return new TableJoined<>(partitioner, otherPartitioner, null);
    }

    /** Specifies the beginning of the names of the join's nodes, topics and store. */
    public static <K, KO> TableJoined<K, KO> as(@Nullable String name) {
        return new TableJoined<>(null, null, name);
    }

    /** Sets the beginning of the names of the join's nodes, topics and store. */
    public TableJoined<K, KO> withName(@Nullable String name) {
        return new TableJoined<>(partitioner, otherPartitioner, name);
    }

    /**
     * Sets the partitioner of the left table. It is not called, because each response contains the partition of its
     * row.
     */
    public TableJoined<K, KO> withPartitioner(@Nullable StreamPartitioner<K, Void> partitioner) {
        return new TableJoined<>(partitioner, otherPartitioner, name);
    }

    /** Sets the partitioner of the right table. */
    public TableJoined<K, KO> withOtherPartitioner(@Nullable StreamPartitioner<KO, Void> otherPartitioner) {
        return new TableJoined<>(partitioner, otherPartitioner, name);
    }

    /** Returns the partitioner of the right table, or null. */
    public @Nullable StreamPartitioner<KO, Void> otherPartitioner() {
        return otherPartitioner;
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return name == null ? null : Named.as(name);
    }
}
