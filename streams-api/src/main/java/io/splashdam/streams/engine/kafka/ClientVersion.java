package io.splashdam.streams.engine.kafka;

import java.time.Duration;
import org.apache.kafka.clients.consumer.Consumer;

/** Describes the version of kafka-clients on the class path, which a framework may have chosen. */
public final class ClientVersion {
    /** True from version 3.9, which Spring Boot 3.5 chooses. */
    public static final boolean IS_SUPPORTED = has("admin.AddRaftVoterOptions");

    /** True from version 4.1. Before, a static member cannot leave its group, and a poll may lack its next offsets. */
    static final boolean IS_CURRENT = has("consumer.CloseOptions");

    private ClientVersion() {}

    private static boolean has(String name) {
        try {
            Class.forName("org.apache.kafka.clients." + name, false, Consumer.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Closes a consumer with the method that all versions have. A static member remains in its group. */
    @SuppressWarnings("deprecation")
    static void close(Consumer<?, ?> consumer, Duration timeout) {
        consumer.close(timeout);
    }
}
