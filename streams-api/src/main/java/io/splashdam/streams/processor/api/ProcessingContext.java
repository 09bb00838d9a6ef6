package io.splashdam.streams.processor.api;

import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.processor.Cancellable;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.Punctuator;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.TaskId;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.serialization.Serde;

/** Gives a processor access to its task. Must be used by the task's thread only. */
public interface ProcessingContext {

    /** Returns the {@code application.id}. */
    String applicationId();

    /** Returns the id of the task. */
    TaskId taskId();

    /** Returns the application's default serde for keys. Throws a {@code TopologyException} if there is none. */
    Serde<?> keySerde();

    /** Returns the application's default serde for values. Throws a {@code TopologyException} if there is none. */
    Serde<?> valueSerde();

    /**
     * Returns a store that is connected to the processor, or a global store. Throws a {@code TopologyException} for
     * any other name.
     */
    <S extends StateStore> S getStateStore(String name);

    /**
     * Calls a punctuator periodically. The first call is at the first record for stream time, and after one interval
     * for wall-clock time.
     */
    Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback);

    /** Calls a punctuator periodically, for the first time at {@code startTime} (KIP-1146). */
    Cancellable schedule(Instant startTime, Duration interval, PunctuationType type, Punctuator callback);

    /** Returns the metrics of the application, to which a processor can add sensors. */
    StreamsMetrics metrics();

    /**
     * Returns a directory for files of this task, which is created if necessary. Its files are not restored, and may be
     * deleted when the task does not run.
     */
    File stateDir();

    /** Requests a commit as soon as possible. */
    void commit();

    /** Returns all settings of the application. Those of Kafka Streams have their types and defaults. */
    Map<String, Object> appConfigs();

    /** Returns the settings whose names begin with a prefix, without that prefix. */
    Map<String, Object> appConfigsWithPrefix(String prefix);

    /** Returns the wall-clock time in milliseconds since 1970. */
    long currentSystemTimeMs();

    /** Returns the largest timestamp that the task has seen, or -1 before the first record. */
    long currentStreamTimeMs();

    /**
     * Returns the source of the current record. In a punctuation and for its records, the topic is null, and partition
     * and offset are -1. The offset is also -1 after a repartitioning in memory. Empty in {@code init} and {@code
     * close}.
     */
    Optional<RecordMetadata> recordMetadata();
}
