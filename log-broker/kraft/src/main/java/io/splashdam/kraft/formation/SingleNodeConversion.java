package io.splashdam.kraft.formation;

import io.splashdam.broker.Broker;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.recovery.Recovery;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.kraft.metadata.SingleNodeRecords;
import io.splashdam.kraft.storage.Fields;
import io.splashdam.kraft.storage.MetadataFiles;
import io.splashdam.kraft.storage.VoterState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the directory of a single node the first node of a cluster (docs/internals/design/cluster.md). The files of the
 * quorum are prepared under another name. Until they are renamed, the directory is still that of a single node. Used by
 * the thread that starts the node.
 */
public final class SingleNodeConversion {
    private static final Logger log = LoggerFactory.getLogger(SingleNodeConversion.class);
    private static final String STAGING = QuorumDirectory.ROOT + LogFiles.TEMPORARY;

    private final BrokerConfig config;
    private final ClusterConfig cluster;
    private final Disk disk;

    /** Creates the conversion for a node with the settings of a cluster. */
    public SingleNodeConversion(BrokerConfig config, Disk disk) {
        this.config = config;
        this.disk = disk;
        cluster = Objects.requireNonNull(config.cluster());
    }

    /**
     * Returns whether the directory is that of a single node, and this node is the only voter. With other voters, a mistyped
     * directory would irreversibly become a second cluster.
     */
    public boolean isRequested() throws IOException {
        return cluster.foundsAlone() && cluster.isBroker() && QuorumDirectory.isOfSingleNode(disk);
    }

    /** Converts the directory. After a failure, the next start can do so again. */
    public void run(InstantSource clock) throws Exception {
        QuorumDirectory.requireFreeSpace(disk);
        // Only the recovery of a single node removes the parts of an embedded transaction that a crash has interrupted.
        Broker single = Broker.start(config, disk, Broker.Threads.OWN, clock, new SecureRandom(), null);
        single.close();
        requireNoUnknownLogs(single);
        try (var lock = disk.lock(LogDirectory.LOCK)) {
            prepare(single);
            disk.rename(STAGING, QuorumDirectory.ROOT);
            disk.forceDirectory("");
        } catch (IOException | UncheckedIOException e) {
            throw new IOException(
                    "data=" + disk + " cannot be converted for a cluster (" + FailureText.of(e)
                            + "): check the disk and its free space, and start again",
                    e);
        }
        log.info(EventLine.of("directory.converted")
                .with("cluster.id", single.image().clusterId())
                .with("topics", single.image().topics().size())
                .toString());
    }

    private void requireNoUnknownLogs(Broker single) throws DirectoryUnusableException {
        for (String name : single.recoveryReport().strayDirectories()) {
            if (Recovery.isNamedLikeALog(name)) {
                throw new DirectoryUnusableException(
                        "data=" + disk + " contains " + LogFiles.LOGS + "/" + name
                                + ", which belongs to no topic and which a cluster would remove: move it away, and start again");
            }
        }
    }

    private void prepare(Broker single) throws IOException {
        Uuid directoryId = Uuid.randomUuid();
        var founder = new NodeIdentity(
                config.nodeId(),
                directoryId,
                single.image().clusterId(),
                Map.of(config.nodeId(), directoryId),
                cluster.voters());
        disk.deleteTree(STAGING);
        writeSnapshot(single, founder);
        write(QuorumDirectory.IDENTITY, founder.toFields());
        write(QuorumDirectory.RECOVERED, new Fields());
        write(PreviousEpoch.FILE, PreviousEpoch.ofCleanShutdown(SingleNodeRecords.BROKER_EPOCH));
        disk.forceDirectory(STAGING);
    }

    private void writeSnapshot(Broker single, NodeIdentity founder) throws IOException {
        long nextProducerId = single.controller().producerIdsEnd();
        var records =
                SingleNodeRecords.of(single.image(), single.config(), founder.requiredDirectoryId(), nextProducerId);
        // In a cluster, the offset is the epoch of the features. Clients ignore epochs below the highest that they have
        // seen.
        var end = new OffsetAndEpoch(single.image().featuresEpoch() + 1, 0);
        MetadataFiles.write(
                disk,
                staged(MetadataFiles.LOG),
                VoterState.first(founder.requiredDirectoryId(), end, null),
                directory ->
                        FirstVoters.write(founder, records, FileRawSnapshotWriter.create(directory, end), Time.SYSTEM));
    }

    private void write(String path, Fields fields) throws IOException {
        LogFiles.replace(disk, staged(path), ByteBuffer.wrap(fields.toCheckedBytes()));
    }

    private static String staged(String path) {
        return STAGING + path.substring(QuorumDirectory.ROOT.length());
    }
}
