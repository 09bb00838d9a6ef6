package io.splashdam.streams.processor.api;

import io.splashdam.state.serde.Serde;
import io.splashdam.streams.processor.Cancellable;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.Punctuator;
import io.splashdam.streams.processor.StateStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What a processor knows of its surroundings. Used by its task's thread. */
public interface ProcessingContext {
    String applicationId();

    /** The application's settings, its own and those of Kafka's clients among them, as they were given. */
    Map<String, Object> appConfigs();

    /** Those that begin so, without that: {@code context.appConfigsWithPrefix("shop.")}. */
    default Map<String, Object> appConfigsWithPrefix(String prefix) {
        Map<String, Object> found = new HashMap<>();
        appConfigs().forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), value);
            }
        });
        return found;
    }

    /** The application's default; refused with a remedy when there is none. */
    Serde<?> keySerde();

    /** The application's default; refused with a remedy when there is none. */
    Serde<?> valueSerde();

    /** Name of the task: {@code 0_1}. */
    String taskId();

    /** Where the record that is processed came from; empty in a punctuation, and for what a punctuation or a cache handed on. */
    Optional<RecordMetadata> recordMetadata();

    /**
     * A store that the processor is connected to.
     *
     * @throws RuntimeException naming the processor, when it is not connected to {@code name}
     */
    <S extends StateStore> S getStateStore(String name);

    /** Calls {@code callback} every {@code interval}: by stream time from the first record on, by the wall clock an interval from now. */
    Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback);

    /** As {@link #schedule(Duration, PunctuationType, Punctuator)}, for the first time at {@code startTime} (KIP-1146). */
    Cancellable schedule(Instant startTime, Duration interval, PunctuationType type, Punctuator callback);

    /** Asks for a commit soon. */
    void commit();

    /** Milliseconds since 1970. */
    long currentSystemTimeMs();

    /** Largest timestamp that the task has seen; -1 before the first record. */
    long currentStreamTimeMs();
}
