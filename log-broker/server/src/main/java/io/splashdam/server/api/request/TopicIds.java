package io.splashdam.server.api.request;

import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** Converts topic ids between {@link UUID} and Kafka's {@link Uuid}. */
public final class TopicIds {
    public static final UUID NONE = new UUID(0, 0);

    private TopicIds() {}

    public static Uuid toWire(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    public static UUID fromWire(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
