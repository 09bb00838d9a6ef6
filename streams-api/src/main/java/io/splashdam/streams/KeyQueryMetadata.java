package io.splashdam.streams;

import io.splashdam.streams.state.HostInfo;
import java.util.Set;

/**
 * Who has a key: see {@link KafkaStreams#queryMetadataForKey}.
 *
 * @param activeHost who runs its partition; {@link HostInfo#unavailable} while nobody does
 * @param standbyHosts who follows it
 */
public record KeyQueryMetadata(HostInfo activeHost, Set<HostInfo> standbyHosts, int partition) {
    /** While it is not known yet who has what. */
    public static final KeyQueryMetadata NOT_AVAILABLE = new KeyQueryMetadata(HostInfo.unavailable(), Set.of(), -1);
}
