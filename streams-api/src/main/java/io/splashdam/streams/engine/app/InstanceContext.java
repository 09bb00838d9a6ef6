package io.splashdam.streams.engine.app;

import io.splashdam.streams.AppConfig;
import io.splashdam.streams.engine.kafka.MetricsRegistry;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.metrics.ClientIds;
import java.time.InstantSource;

/**
 * Holds what the threads of an instance get from the object that starts them.
 *
 * @param clock the wall clock of punctuations and commits
 */
public record InstanceContext(ClientIds ids, AppMetrics metrics, InstantSource clock) {

    /** @param hasBuiltInMetrics false if only the sensors of the application's own code are recorded */
    public static InstanceContext of(
            AppConfig config, String defaultClientId, boolean hasBuiltInMetrics, InstantSource clock) {
        String given = String.valueOf(config.given().getOrDefault("client.id", ""));
        String clientId = given.isEmpty() ? defaultClientId : given;
        return new InstanceContext(
                new ClientIds(clientId),
                new AppMetrics(() -> MetricsRegistry.create(clientId, config.given()), hasBuiltInMetrics),
                clock);
    }
}
