package io.splashdam.kraft.formation;

import io.splashdam.broker.config.setting.Endpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;

/** Writes the first snapshot, from which the Raft client of a founder reads the first voters (KIP-853). */
public final class FirstVoters {
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private FirstVoters() {}

    /** Writes and completes the snapshot. */
    public static void write(NodeIdentity founder, RawSnapshotWriter target, Time time) {
        write(founder, List.of(), target, time);
    }

    /** Writes and completes a snapshot that also contains metadata. */
    static void write(NodeIdentity founder, List<ApiMessageAndVersion> records, RawSnapshotWriter target, Time time) {
        Map<Integer, VoterSet.VoterNode> voters = new TreeMap<>();
        founder.founders()
                .forEach((id, directoryId) -> voters.put(
                        id,
                        VoterSet.VoterNode.of(
                                ReplicaKey.of(id, directoryId),
                                endpoints(Objects.requireNonNull(
                                        founder.controllers().get(id))),
                                Feature.KRAFT_VERSION.supportedVersionRange())));
        try (var snapshot = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(target)
                .setTime(time)
                .setMaxBatchSizeBytes(MAX_BATCH_BYTES)
                .setLastContainedLogTimestamp(time.milliseconds())
                .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
                .setVoterSet(Optional.of(VoterSet.fromMap(voters)))
                .build(MetadataRecordSerde.INSTANCE)) {
            records.forEach(record -> snapshot.append(List.of(record)));
            snapshot.freeze();
        }
    }

    /** Returns the address of a voter in the form of the Raft client. */
    public static Endpoints endpoints(Endpoint address) {
        return Endpoints.fromInetSocketAddresses(Map.of(
                new ListenerName(address.name()), InetSocketAddress.createUnresolved(address.host(), address.port())));
    }
}
