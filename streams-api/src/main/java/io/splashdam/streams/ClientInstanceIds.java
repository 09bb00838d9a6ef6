package io.splashdam.streams;

import java.util.Map;
import org.apache.kafka.common.Uuid;

/** Holds the ids under which an application's clients push their metrics to the brokers (KIP-714). Immutable. */
public interface ClientInstanceIds {

    /**
     * Returns the id of the admin client.
     *
     * @throws IllegalStateException if it does not push metrics
     */
    Uuid adminInstanceId();

    /** Returns the ids of the consumers that push metrics, by their {@code client.id}. */
    Map<String, Uuid> consumerInstanceIds();

    /** Returns the ids of the producers that push metrics, by their {@code client.id}. */
    Map<String, Uuid> producerInstanceIds();
}
