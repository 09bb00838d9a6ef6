package io.splashdam.streams.processor;

import io.splashdam.engine.processor.Headers;
import io.splashdam.streams.kstream.ValueTransformerWithKey;
import io.splashdam.streams.processor.api.ProcessingContext;

/** What a {@link ValueTransformerWithKey} knows of its surroundings: Kafka Streams' older context, which cannot forward there. */
public interface ProcessorContext extends ProcessingContext {
    /** Where the record came from; empty in a punctuation. */
    String topic();

    /** -1 in a punctuation. */
    int partition();

    /** -1 in a punctuation, and behind a repartitioning in the process. */
    long offset();

    Headers headers();

    /** Milliseconds since 1970; -1 in a punctuation. */
    long timestamp();
}
