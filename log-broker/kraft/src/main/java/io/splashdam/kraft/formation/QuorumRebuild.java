package io.splashdam.kraft.formation;

import io.splashdam.broker.ControlPlaneFactory.RebuildReport;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.kraft.rpc.Ports;
import io.splashdam.kraft.storage.MetadataFiles;
import io.splashdam.kraft.storage.Rebuild;
import io.splashdam.kraft.storage.StoredRecords;
import io.splashdam.kraft.storage.VoterState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.AbortTransactionRecord;
import org.apache.kafka.common.metadata.BeginTransactionRecord;
import org.apache.kafka.common.metadata.EndTransactionRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.image.writer.RecordListWriter;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.jspecify.annotations.Nullable;

/**
 * Makes a stopped node the only voter of its cluster, with the metadata that it has (docs/internals/design/damage.md).
 * Its log is replaced atomically by one snapshot. Used once, by one thread.
 */
public final class QuorumRebuild {
    /** A broker takes a block of 1,000 producer ids with one metadata record. */
    private static final long PRODUCER_IDS_PER_RECORD = 1_000;

    private final Disk disk;
    private final NodeIdentity identity;
    private final MetadataFiles files;
    private final MetadataDelta delta =
            new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
    private @Nullable List<ApiMessage> openTransaction;

    private QuorumRebuild(Disk disk, QuorumDirectory directory) {
        this.disk = disk;
        identity = directory.identity();
        files = directory.metadata();
    }

    /** Implements {@link io.splashdam.broker.ControlPlaneFactory#rebuildQuorum}. */
    public static RebuildReport run(Disk disk, boolean execute) throws IOException {
        try (var directory = QuorumDirectory.ofStoppedNode(disk)) {
            return new QuorumRebuild(disk, directory).run(execute);
        }
    }

    private RebuildReport run(boolean execute) throws IOException {
        files.check();
        var stored = new StoredRecords(files.path(), this::replay);
        stored.readAll();
        MetadataImage image = delta.apply(MetadataProvenance.EMPTY);
        if (image.features().metadataVersion().isEmpty()) {
            throw new DirectoryUnusableException("data=" + disk + " has no readable metadata in " + MetadataFiles.LOG
                    + ": choose another node of the cluster, which may be a broker");
        }
        OffsetAndEpoch end = stored.end().offset() == files.end().offset() ? files.end() : stored.end();
        Rebuild previous = files.rebuild();
        // Until the node has run, its log ends with the epoch of the rebuild.
        boolean isDone = previous != null && files.damage() == null && isOwn(previous, end);
        var report = new RebuildReport(
                identity.requiredClusterId(),
                identity.nodeId(),
                identity.controllers().containsKey(identity.nodeId()),
                Formation.text(otherVoters()),
                isDone && previous != null ? previous.source().epoch() : end.epoch(),
                isDone && previous != null ? previous.source().offset() : end.offset(),
                stored.lastTimestampMs(),
                Math.max(0, files.end().offset() - end.offset()),
                files.damage(),
                image.topics().topicsById().size(),
                partitionsOfOthers(image),
                unknownLogs(image),
                isDone || execute);
        if (execute && !isDone) {
            requireStoppedVoters();
            replaceLog(image, end);
        }
        return report;
    }

    private boolean isOwn(Rebuild rebuild, OffsetAndEpoch end) {
        return end.epoch() == rebuild.epoch()
                && Objects.requireNonNull(files.state()).voterId().equals(rebuild.id());
    }

    /** Drops the records of a transaction that was not completed (KIP-868). */
    private void replay(ApiMessage record) {
        if (record instanceof BeginTransactionRecord) {
            openTransaction = new ArrayList<>();
        } else if (record instanceof AbortTransactionRecord) {
            openTransaction = null;
        } else if (record instanceof EndTransactionRecord) {
            Objects.requireNonNull(openTransaction).forEach(delta::replay);
            openTransaction = null;
        } else if (openTransaction != null) {
            openTransaction.add(record);
        } else {
            delta.replay(record);
        }
    }

    private Map<Integer, Endpoint> otherVoters() {
        Map<Integer, Endpoint> others = new TreeMap<>(identity.controllers());
        others.remove(identity.nodeId());
        return others;
    }

    private List<String> partitionsOfOthers(MetadataImage image) {
        List<String> names = new ArrayList<>();
        for (var topic : image.topics().topicsById().values()) {
            topic.partitions().forEach((number, partition) -> {
                if (!Replicas.contains(partition.isr, identity.nodeId())
                        && !Replicas.contains(partition.elr, identity.nodeId())) {
                    names.add(topic.name() + "-" + number);
                }
            });
        }
        Collections.sort(names);
        return names;
    }

    private List<String> unknownLogs(MetadataImage image) throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : disk.list(LogFiles.LOGS)) {
            UUID owner = PartitionMetadata.read(disk, LogFiles.LOGS + '/' + name);
            if (owner != null && image.topics().getTopic(Uuid.fromString(PartitionMetadata.encode(owner))) == null) {
                names.add(name);
            }
        }
        return names;
    }

    private void requireStoppedVoters() throws JoinRefusedException {
        for (var voter : otherVoters().entrySet()) {
            Endpoint address = voter.getValue();
            if (Ports.probe(new Node(voter.getKey(), address.host(), address.port())) == Ports.State.OPEN) {
                throw new JoinRefusedException("the address " + address.address() + " of controller " + voter.getKey()
                        + " is in use: stop all nodes first, or, if the quorum still works, do not rebuild it");
            }
        }
    }

    private void replaceLog(MetadataImage image, OffsetAndEpoch source) throws IOException {
        QuorumDirectory.requireFreeSpace(disk);
        VoterState state = files.state();
        int epoch = Math.max(source.epoch(), state == null ? 0 : state.highestEpoch()) + Rebuild.GAP;
        // The gap is larger if the node has met a quorum that was rebuilt from another node.
        int gap = (epoch - source.epoch() + Rebuild.GAP / 2) / Rebuild.GAP * Rebuild.GAP;
        var rebuild = new Rebuild(Uuid.randomUuid(), epoch, source);
        var end = new OffsetAndEpoch(source.offset() + gap, epoch);
        var founder = new NodeIdentity(
                identity.nodeId(),
                rebuild.id(),
                identity.clusterId(),
                Map.of(identity.nodeId(), rebuild.id()),
                Map.of(identity.nodeId(), ownAddress()));
        files.replace(
                VoterState.first(rebuild.id(), end, rebuild),
                directory -> FirstVoters.write(
                        founder, records(image, gap), FileRawSnapshotWriter.create(directory, end), Time.SYSTEM));
    }

    /** A broker has no such address yet. As the leader, it replaces this one by the one in its settings. */
    private Endpoint ownAddress() {
        String listener = identity.controllers().values().iterator().next().name();
        return identity.controllers().getOrDefault(identity.nodeId(), new Endpoint(listener, "localhost", 9192));
    }

    /**
     * Logs and clients may have leader epochs and producer ids from metadata that is lost. They must not be used again.
     */
    private List<ApiMessageAndVersion> records(MetadataImage image, int gap) {
        var writer = new RecordListWriter();
        image.write(writer, new ImageWriterOptions.Builder(image).build());
        List<ApiMessageAndVersion> records = new ArrayList<>(writer.records());
        records.removeIf(record -> record.message() instanceof ProducerIdsRecord);
        long nextProducerId = Math.max(0, image.producerIds().nextProducerId()) + gap * PRODUCER_IDS_PER_RECORD;
        records.add(new ApiMessageAndVersion(
                new ProducerIdsRecord().setBrokerId(identity.nodeId()).setNextProducerId(nextProducerId), (short) 0));
        for (ApiMessageAndVersion record : records) {
            if (record.message() instanceof PartitionRecord partition) {
                partition.setLeaderEpoch(Math.addExact(partition.leaderEpoch(), gap));
                partition.setPartitionEpoch(Math.addExact(partition.partitionEpoch(), gap));
            }
        }
        return records;
    }
}
