package io.splashdam.streams;

import io.splashdam.streams.state.HostInfo;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes the instances that have a key; see {@link KafkaStreams#queryMetadataForKey}. Immutable. */
public class KeyQueryMetadata {
    /** The result if the store or its assignment is unknown. */
    public static final KeyQueryMetadata NOT_AVAILABLE = new KeyQueryMetadata(HostInfo.unavailable(), Set.of(), -1);

    private final HostInfo activeHost;
    private final Set<HostInfo> standbyHosts;
    private final int partition;

    /** Creates an instance. */
    public KeyQueryMetadata(HostInfo activeHost, Set<HostInfo> standbyHosts, int partition) {
        this.activeHost = activeHost;
        this.standbyHosts = standbyHosts;
        this.partition = partition;
    }

    /** Returns the instance that runs the task, or {@link HostInfo#unavailable} if there is none. */
    public HostInfo activeHost() {
        return activeHost;
    }

    /** Returns the instances that have a standby of the task. */
    public Set<HostInfo> standbyHosts() {
        return standbyHosts;
    }

    /** Returns the partition of the key. */
    public int partition() {
        return partition;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyQueryMetadata that
                && Objects.equals(activeHost, that.activeHost)
                && Objects.equals(standbyHosts, that.standbyHosts)
                && partition == that.partition;
    }

    @Override
    public int hashCode() {
        return Objects.hash(activeHost, standbyHosts, partition);
    }

    @Override
    public String toString() {
        return "KeyQueryMetadata{activeHost=" + activeHost + ", standbyHosts=" + standbyHosts + ", partition="
                + partition + "}";
    }
}
