package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Represents the response to the initialization of an embedded producer.
 *
 * @param producer null if there is an error
 */
public record EmbeddedProducerResponse(
        ErrorCode error, @Nullable EmbeddedProducer producer) {
    static EmbeddedProducerResponse failed(ErrorCode error) {
        return new EmbeddedProducerResponse(error, null);
    }
}
