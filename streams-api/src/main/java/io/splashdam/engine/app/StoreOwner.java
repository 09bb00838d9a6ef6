package io.splashdam.engine.app;

import io.splashdam.state.KeyValueStore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets a question be asked of one partition of a store where it may be asked: on the thread that owns it. */
public interface StoreOwner {
    int partitions();

    /** True when the partition is here. */
    default boolean has(int partition) {
        return partition < partitions();
    }

    /** False while parts that are to be here are being restored: a question would wait for that. */
    default boolean isRestored() {
        return true;
    }

    /** Where a partition can be asked that is not {@linkplain #has here}, {@code host:port}; null: nobody says. */
    default @Nullable String server(int partition) {
        return null;
    }

    <R> R ask(int partition, Function<KeyValueStore, R> question);
}
