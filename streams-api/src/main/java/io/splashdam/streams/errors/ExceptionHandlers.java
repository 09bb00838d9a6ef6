package io.splashdam.streams.errors;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of records that cannot be handled.
 *
 * @param deserialization {@code deserialization.exception.handler}
 * @param processing {@code processing.exception.handler}
 * @param production {@code production.exception.handler}
 * @param deadLetterTopic {@code errors.dead.letter.queue.topic.name}: where the handlers of this package send what they leave out
 */
public record ExceptionHandlers(
        DeserializationExceptionHandler deserialization,
        ProcessingExceptionHandler processing,
        ProductionExceptionHandler production,
        @Nullable String deadLetterTopic) {
    private static final ExceptionHandlers FAILING = new ExceptionHandlers(
            new LogAndFailExceptionHandler(),
            new LogAndFailProcessingExceptionHandler(),
            new DefaultProductionExceptionHandler(),
            null);

    public ExceptionHandlers {
        Map<String, ?> configs = deadLetterTopic == null ? Map.of() : Map.of(DeadLetter.TOPIC_SETTING, deadLetterTopic);
        deserialization.configure(configs);
        processing.configure(configs);
        production.configure(configs);
    }

    /** The application stops at the first record that cannot be handled. */
    public static ExceptionHandlers failing() {
        return FAILING;
    }

    public ExceptionHandlers withDeserialization(DeserializationExceptionHandler chosen) {
        return new ExceptionHandlers(chosen, processing, production, deadLetterTopic);
    }

    public ExceptionHandlers withProcessing(ProcessingExceptionHandler chosen) {
        return new ExceptionHandlers(deserialization, chosen, production, deadLetterTopic);
    }

    public ExceptionHandlers withProduction(ProductionExceptionHandler chosen) {
        return new ExceptionHandlers(deserialization, processing, chosen, deadLetterTopic);
    }

    public ExceptionHandlers withDeadLetterTopic(@Nullable String topic) {
        return new ExceptionHandlers(deserialization, processing, production, topic);
    }

    /** True when what cannot be read always stops the application: then it need not be known before somebody needs it. */
    public boolean failsReading() {
        return deserialization instanceof LogAndFailExceptionHandler;
    }

    /** True when what throws always stops the application: then operators get whole batches. */
    public boolean failsProcessing() {
        return processing instanceof LogAndFailProcessingExceptionHandler;
    }
}
