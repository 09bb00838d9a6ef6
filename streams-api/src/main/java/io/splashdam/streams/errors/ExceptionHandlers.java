package io.splashdam.streams.errors;

import io.splashdam.streams.StreamsConfig;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the exception handlers of an application. Immutable. Kafka Streams does not have this class.
 *
 * @param deserialization {@code deserialization.exception.handler}
 * @param processing {@code processing.exception.handler}
 * @param production {@code production.exception.handler}
 * @param deadLetterTopic {@code errors.dead.letter.queue.topic.name}: where the handlers of this package send the records that they skip
 * @param settings the settings with which the handlers are configured
 */
public record ExceptionHandlers(
        DeserializationExceptionHandler deserialization,
        ProcessingExceptionHandler processing,
        ProductionExceptionHandler production,
        @Nullable String deadLetterTopic,
        Map<String, ?> settings) {
    /** Configures the handlers. */
    public ExceptionHandlers {
        Map<String, Object> configs = new HashMap<>(settings);
        configs.compute(DeadLetter.TOPIC_SETTING, (key, old) -> deadLetterTopic);
        deserialization.configure(configs);
        processing.configure(configs);
        production.configure(configs);
    }

    /** Creates handlers that receive no other setting than the dead letter topic. */
    public ExceptionHandlers(
            DeserializationExceptionHandler deserialization,
            ProcessingExceptionHandler processing,
            ProductionExceptionHandler production,
            @Nullable String deadLetterTopic) {
        this(deserialization, processing, production, deadLetterTopic, Map.of());
    }

    /** Returns handlers that stop the application at the first record that cannot be handled. */
    public static ExceptionHandlers failing() {
        return new ExceptionHandlers(
                new LogAndFailExceptionHandler(),
                new LogAndFailProcessingExceptionHandler(),
                new DefaultProductionExceptionHandler(),
                null);
    }

    /** Returns a copy with another deserialization exception handler. */
    public ExceptionHandlers withDeserialization(DeserializationExceptionHandler chosen) {
        return new ExceptionHandlers(chosen, processing, production, deadLetterTopic, settings);
    }

    /** Returns a copy with another processing exception handler. */
    public ExceptionHandlers withProcessing(ProcessingExceptionHandler chosen) {
        return new ExceptionHandlers(deserialization, chosen, production, deadLetterTopic, settings);
    }

    /** Returns a copy with another production exception handler. */
    public ExceptionHandlers withProduction(ProductionExceptionHandler chosen) {
        return new ExceptionHandlers(deserialization, processing, chosen, deadLetterTopic, settings);
    }

    /** Returns a copy with another dead letter topic, or with none for null. */
    public ExceptionHandlers withDeadLetterTopic(@Nullable String topic) {
        return new ExceptionHandlers(deserialization, processing, production, topic, settings);
    }

    /**
     * Returns the handlers of global stores. They include the processing exception handler only if {@code
     * processing.exception.handler.global.enabled} is true.
     */
    public ExceptionHandlers forGlobalStores() {
        Object isEnabled = settings.get(StreamsConfig.PROCESSING_EXCEPTION_HANDLER_GLOBAL_ENABLED_CONFIG);
        return failsProcessing() || Boolean.parseBoolean(String.valueOf(isEnabled))
                ? this
                : withProcessing(new LogAndFailProcessingExceptionHandler());
    }

    /**
     * Returns the handlers of a new task. As in Kafka Streams, it gets its own instance of each of the application's
     * classes that the settings name, so that these need not be thread-safe.
     */
    public ExceptionHandlers forTask() {
        if (!isNamed(deserialization) && !isNamed(processing) && !isNamed(production)) {
            return this;
        }
        return new ExceptionHandlers(own(deserialization), own(processing), own(production), deadLetterTopic, settings);
    }

    private boolean isNamed(Object handler) {
        Class<?> type = handler.getClass();
        return !type.getPackageName().equals(ExceptionHandlers.class.getPackageName())
                && (settings.containsValue(type) || settings.containsValue(type.getName()));
    }

    @SuppressWarnings("unchecked") // the new instance has the class of the old one
    private <T> T own(T handler) {
        try {
            return isNamed(handler) ? (T) handler.getClass().getConstructor().newInstance() : handler;
        } catch (ReflectiveOperationException e) {
            throw new StreamsException(
                    "Cannot create another instance of " + handler.getClass().getName(), e);
        }
    }

    /** Returns true if every record that cannot be written stops the application. */
    public boolean failsWriting() {
        return production.getClass() == DefaultProductionExceptionHandler.class;
    }

    /** Returns true if every unreadable record stops the application, so that records can be deserialized lazily. */
    public boolean failsReading() {
        return deserialization.getClass() == LogAndFailExceptionHandler.class;
    }

    /** Returns true if every record that cannot be handled stops the application, and no dead letter is written. */
    public boolean failsAlways() {
        return failsReading() && failsProcessing() && failsWriting() && deadLetterTopic == null;
    }

    /** Returns true if every exception stops the application, so that no dead letters are written. */
    public boolean failsProcessing() {
        return processing.getClass() == LogAndFailProcessingExceptionHandler.class;
    }
}
