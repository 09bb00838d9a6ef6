package io.splashdam.server.wire;

import org.jspecify.annotations.Nullable;

/**
 * Holds the header of a request.
 *
 * @param apiKey the key of the API
 * @param version the version of the API
 * @param correlationId returned in the response
 * @param clientId the client's {@code client.id}, or null
 */
public record RequestHeader(
        short apiKey,
        short version,
        int correlationId,
        @Nullable String clientId) {
    /** Returns the API's name in Kafka's metrics, such as {@code Produce} or {@code FetchConsumer}. */
    public String apiName() {
        KafkaApi api = KafkaApi.of(apiKey);
        return api == null ? String.valueOf(apiKey) : api.metricName();
    }

    /** Returns whether the header of the response ends with tagged fields. */
    boolean isResponseHeaderFlexible() {
        KafkaApi api = KafkaApi.of(apiKey);
        return api != null && api.isResponseHeaderFlexible(version);
    }
}
