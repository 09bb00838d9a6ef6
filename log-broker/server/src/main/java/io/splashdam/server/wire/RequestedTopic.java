package io.splashdam.server.wire;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Represents a topic as a request identifies it: by name in older versions, by id in newer ones. All partitions that a
 * request lists under a topic share one instance.
 *
 * @param name null in versions that use ids
 * @param id {@link #NO_ID} in versions that use names
 */
public record RequestedTopic(@Nullable String name, UUID id) {
    /** The zero id, which stands for no id. */
    public static final UUID NO_ID = new UUID(0, 0);

    /** Returns a topic that is identified by its name. */
    public static RequestedTopic named(String name) {
        return new RequestedTopic(name, NO_ID);
    }

    /** Returns a topic that is identified by its id. */
    public static RequestedTopic withId(UUID id) {
        return new RequestedTopic(null, id);
    }
}
