package io.splashdam.server.api;

import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** Converts topic ids between {@link UUID} and Kafka's {@link Uuid}. */
final class TopicIds {
    static final UUID NONE = new UUID(0, 0);

    private TopicIds() {}

    static Uuid toWire(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    static UUID fromWire(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
