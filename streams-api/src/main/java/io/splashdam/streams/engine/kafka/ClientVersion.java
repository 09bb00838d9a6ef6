package io.splashdam.streams.engine.kafka;

import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.config.ConfigException;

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

    /**
     * Checks that kafka-clients has the internal classes for {@code group.protocol=streams}. They change in each version.
     *
     * @throws ConfigException if it has not
     */
    public static void checkStreamsProtocol() {
        try {
            Constructor<?> unused = Class.forName(
                            "org.apache.kafka.clients.consumer.internals.StreamsRebalanceData",
                            false,
                            ClientVersion.class.getClassLoader())
                    .getConstructor(
                            UUID.class,
                            Optional.class,
                            Optional.class,
                            Map.class,
                            Map.class,
                            Supplier.class,
                            Supplier.class);
        } catch (ReflectiveOperationException e) {
            throw new ConfigException(
                    "group.protocol=streams requires kafka-clients 4.4, but another version is on the class path;"
                            + " use that version, or group.protocol=classic");
        }
    }

    /** Closes a consumer with the method that all versions have. A static member remains in its group. */
    @SuppressWarnings("deprecation")
    static void close(Consumer<?, ?> consumer, Duration timeout) {
        consumer.close(timeout);
    }
}
