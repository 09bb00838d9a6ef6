package io.splashdam.streams.processor;

import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.processor.api.RecordMetadata;
import java.io.File;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Gives a {@link StateStore} access to its task. Must be used only by the thread that calls the store. */
public interface StateStoreContext {
    /** Returns the {@code application.id}. */
    String applicationId();

    /** Returns the id of the task. */
    TaskId taskId();

    /** Returns the source of the record that is being processed. It is empty if there is none. */
    Optional<RecordMetadata> recordMetadata();

    /** Returns the application's default serde for keys. Throws an unchecked exception if there is none. */
    Serde<?> keySerde();

    /** Returns the application's default serde for values. Throws an unchecked exception if there is none. */
    Serde<?> valueSerde();

    /**
     * Returns the directory for the files of the store. It is emptied if the store must be restored from the beginning.
     */
    File stateDir();

    /** Returns the metrics of the application. */
    StreamsMetrics metrics();

    /**
     * Registers a store with the callback that receives the records of its changelog. Must be called in {@link
     * StateStore#init}.
     */
    void register(StateStore store, StateRestoreCallback stateRestoreCallback);

    /**
     * Registers a store like {@link #register(StateStore, StateRestoreCallback)}, with a callback that is called after
     * each {@link StateStore#commit}.
     */
    void register(StateStore store, StateRestoreCallback stateRestoreCallback, @Nullable CommitCallback commitCallback);

    /** Returns the settings of the application. */
    Map<String, Object> appConfigs();

    /** Returns the settings whose names begin with a prefix, without that prefix. */
    Map<String, Object> appConfigsWithPrefix(String prefix);
}
