package io.splashdam.server.api.record;

import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.PartitionLookup;
import org.jspecify.annotations.Nullable;

/**
 * Holds what each read of a {@link Fetch} request needs.
 *
 * @param sessions the fetch sessions of all listeners
 * @param controlPlane the connection to the controllers of the cluster; null on a single node
 */
public record FetchSources(
        PartitionLookup lookup,
        AdvertisedListener listener,
        FetchSessions sessions,
        DynamicBrokerConfig config,
        @Nullable ControlPlane controlPlane) {}
