package io.splashdam.streams.engine.stores.own;

import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.processor.TaskId;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the stores of one task need from their application.
 *
 * @param settings the settings of the application as they were given
 * @param keySerde returns the serde to call for keys, given the chosen one or null
 * @param valueSerde the same for values
 * @param topic returns the changelog of a store, or the source topic of a global store
 * @param directory returns the directory of the task; it is called only if files are needed
 * @param isInMemoryByDefault true if stores without a type are on the heap
 */
public record StoreEnvironment(
        String applicationId,
        TaskId task,
        Map<String, Object> settings,
        Function<@Nullable Serde<?>, Serde<?>> keySerde,
        Function<@Nullable Serde<?>, Serde<?>> valueSerde,
        StreamsMetrics metrics,
        UnaryOperator<String> topic,
        Supplier<Path> directory,
        boolean isInMemoryByDefault,
        Recovery recovery) {

    /** Determines what happens to a persistent store of the application after an unclean stop. */
    public enum Recovery {
        /** The changelog is replayed over the existing data, which suffices for at-least-once processing. */
        REPLAY,
        /** The data is deleted first, because it may contain changes that were never committed. */
        WIPE,
        /** The data is deleted at every start, because the offsets of a global store are not kept. */
        ALWAYS_WIPE
    }
}
