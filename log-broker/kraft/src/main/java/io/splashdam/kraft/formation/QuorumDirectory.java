package io.splashdam.kraft.formation;

import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.log.directory.DirectoryFormat;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.log.journal.JournalFiles;
import io.splashdam.broker.migration.DirectoryMigration;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.kraft.storage.Fields;
import io.splashdam.kraft.storage.MetadataFiles;
import io.splashdam.kraft.storage.Rebuild;
import io.splashdam.kraft.storage.VoterState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the files that only a node of a cluster has. Nothing is created before the first {@link #store}.
 *
 * <pre>
 *   DIR/quorum/lock
 *              node.properties           {@link NodeIdentity}
 *              node.properties.copy      replaces it if it is damaged
 *              broker.properties         {@link PreviousEpoch}
 *              recovered                 exists once the broker has a checkpoint of its logs
 *              __cluster_metadata-0/     {@link MetadataFiles}: Kafka's metadata log, its snapshots, and the last vote
 *              replaced/                 the previous log, after damage or a rebuild of the quorum
 * </pre>
 *
 * <p>Owned by the thread that starts or stops the node. Any thread may read the identity or call {@link
 * #markRecovered}.
 */
public final class QuorumDirectory implements AutoCloseable {
    static final String ROOT = ControlPlaneFactory.DIRECTORY;
    static final String LOCK = ROOT + "/lock";
    static final String IDENTITY = ROOT + "/node.properties";
    static final String RECOVERED = ROOT + "/recovered";
    private static final String BROKER_IDENTITY = "splashdam.properties";
    private static final String COPY = IDENTITY + ".copy";
    private static final Logger log = LoggerFactory.getLogger(QuorumDirectory.class);

    /**
     * Kafka's log maps sparse index files into memory. On a full disk, any access to them can raise an InternalError.
     */
    private static final long MIN_FREE_BYTES = 1 << 20;

    private final Disk disk;
    private final MetadataFiles metadata;
    private volatile NodeIdentity identity;
    private @Nullable AutoCloseable lock;

    /** Fails if the directory has a newer format, and changes nothing. {@link #load} must be called next. */
    public QuorumDirectory(Disk disk, int nodeId) throws IOException {
        if (disk.root() == null) {
            throw new DirectoryUnusableException("a node of a cluster cannot run in memory: give it a data directory");
        }
        DirectoryFormat.check(disk);
        this.disk = disk;
        metadata = new MetadataFiles(disk);
        identity = NodeIdentity.empty(nodeId);
    }

    /** Locks the directory of a member, and reads its identity. Changes nothing. */
    static QuorumDirectory ofStoppedNode(Disk disk) throws IOException {
        var directory = new QuorumDirectory(disk, -1);
        directory.lock = disk.lock(LOCK);
        try {
            directory.identity = directory.read();
            if (!directory.identity.isMember()) {
                throw directory.unusable("has not joined a cluster yet: choose another node");
            }
            return directory;
        } catch (IOException e) {
            directory.close();
            throw e;
        }
    }

    /**
     * Reads the identity, if there is one, and recovers the metadata. Fails if the directory is in use or belongs to
     * another node.
     */
    public void load() throws IOException {
        requireFreeSpace(disk);
        if (disk.exists(IDENTITY) || disk.exists(COPY)) {
            lock = disk.lock(LOCK);
            NodeIdentity stored = read();
            if (stored.nodeId() != identity.nodeId()) {
                throw unusable("belongs to node.id=" + stored.nodeId() + ", but this is node.id=" + identity.nodeId()
                        + ": choose that node id, or another directory");
            }
            identity = stored;
            DirectoryMigration.raise(disk, IDENTITY);
            DirectoryMigration.raise(disk, COPY);
            restoreCopies();
        }
        if (!identity.isMember()) {
            requireNoOtherData();
        } else if (disk.exists(RECOVERED) && !disk.exists(CheckpointFile.PATH) && !hasLogsAndJournal()) {
            // Recovery could take the directory for a new one. With its old directory id, the broker
            // could then be elected with empty logs, and the others would follow it.
            throw lost("the file " + CheckpointFile.PATH);
        } else {
            metadata.recover();
        }
    }

    /** Recovery then notices that the checkpoint is missing, and has the replicas copied again. */
    private boolean hasLogsAndJournal() throws IOException {
        return !disk.list(LogFiles.LOGS).isEmpty()
                && !disk.list(JournalFiles.DIRECTORY).isEmpty();
    }

    static void requireFreeSpace(Disk disk) throws DirectoryUnusableException {
        if (disk.usableBytes() < MIN_FREE_BYTES) {
            throw new DirectoryUnusableException("data=" + disk + " is on a full disk, and the metadata of the cluster"
                    + " needs 1 MiB: free space, or enlarge the volume");
        }
    }

    static boolean isOfSingleNode(Disk disk) throws IOException {
        return !disk.exists(ROOT) && disk.exists(BROKER_IDENTITY) && !hasReplicas(disk);
    }

    private static boolean hasReplicas(Disk disk) throws IOException {
        return Fields.parse(LogFiles.read(disk, BROKER_IDENTITY)).optional("replicated") != null;
    }

    /** Records that the broker has recovered its logs, so that later starts notice if they are gone. */
    public void markRecovered() throws IOException {
        if (!disk.exists(RECOVERED)) {
            LogFiles.replace(disk, RECOVERED, ByteBuffer.allocate(0));
            disk.forceDirectory(ROOT);
        }
    }

    private DirectoryUnusableException lost(String part) {
        return unusable("has lost " + part
                + ": put it back, or, if the other nodes are healthy, empty the whole directory, so that the node joins with a new disk."
                + " Emptying loses the partitions that have no other replica");
    }

    private NodeIdentity read() throws IOException {
        for (String path : List.of(IDENTITY, COPY)) {
            Fields fields = Fields.parseChecked(LogFiles.read(disk, path));
            if (fields != null) {
                return NodeIdentity.of(fields);
            }
        }
        throw lost("the content of " + IDENTITY + " and of its copy");
    }

    private void restoreCopies() throws IOException {
        if (!encode(identity).equals(LogFiles.read(disk, IDENTITY))) {
            write(identity);
            log.warn(EventLine.of("metadata.repaired")
                    .with("file", IDENTITY)
                    .with("reason", "it was damaged or missing, and its copy was sound")
                    .toString());
        } else if (!encode(identity).equals(LogFiles.read(disk, COPY))) {
            LogFiles.writeAt(disk, COPY, 0, encode(identity), true);
        }
    }

    /** The copy is not forced, because the next start writes it again if a crash has lost it. */
    private void write(NodeIdentity next) throws IOException {
        LogFiles.replace(disk, IDENTITY, encode(next));
        disk.forceDirectory(ROOT);
        LogFiles.writeAt(disk, COPY, 0, encode(next), false);
    }

    private static ByteBuffer encode(NodeIdentity content) {
        return ByteBuffer.wrap(content.toFields().toCheckedBytes());
    }

    /** A broker removes all logs that the metadata of its cluster does not assign to it. */
    private void requireNoOtherData() throws IOException {
        if (hasReplicas(disk)) {
            throw lost(IDENTITY);
        }
        if (hasBrokerData()) {
            throw unusable("holds the data of a single node, which can only become the first broker of a new cluster:"
                    + " list only this node in --quorum and let the others --join it, or choose an empty directory");
        }
        if (disk.exists("meta.properties")) {
            throw unusable(
                    "holds data of Apache Kafka (meta.properties), which cannot be read here and has been left as it is: choose another directory");
        }
    }

    /** Returns whether a broker has used the data directory before. */
    public boolean hasBrokerData() throws IOException {
        return disk.exists(BROKER_IDENTITY) || !disk.list(LogFiles.LOGS).isEmpty();
    }

    private DirectoryUnusableException unusable(String reason) {
        return new DirectoryUnusableException("data=" + disk + " " + reason);
    }

    /** Returns the identity that is on the disk. */
    public NodeIdentity identity() {
        return identity;
    }

    /** Returns the files of the metadata log. */
    public MetadataFiles metadata() {
        return metadata;
    }

    /** Returns the id with which this node fetches metadata and votes, or null if it has none. */
    public @Nullable Uuid voterId() {
        VoterState state = metadata.state();
        return state == null ? identity.directoryId() : state.voterId();
    }

    /** Replaces the addresses at which the next start looks for the quorum. Any thread may call it. */
    public synchronized void storeControllers(Map<Integer, Endpoint> controllers) throws IOException {
        store(identity.withControllers(controllers));
    }

    /** Replaces the identity. The file is written last, so a crash leaves the node in its previous state. */
    void store(NodeIdentity next) throws IOException {
        store(next, null);
    }

    /** Like {@link #store(NodeIdentity)}, for a node that joins a quorum which may have been rebuilt. */
    synchronized void store(NodeIdentity next, @Nullable Rebuild rebuild) throws IOException {
        if (next.equals(identity)) {
            return;
        }
        if (lock == null) {
            create();
        }
        if (next.isMember() && !identity.isMember()) {
            createLog(next, rebuild);
        }
        write(next);
        identity = next;
    }

    /** Checks the directory again, because it was not locked while this node waited for the others. */
    private void create() throws IOException {
        requireNoOtherData();
        disk.createDirectories(ROOT);
        disk.forceDirectory("");
        lock = disk.lock(LOCK);
        if (disk.exists(IDENTITY)) {
            throw unusable("is in use by another node: give each node a directory of its own");
        }
        if (disk.list(MetadataFiles.LOG).stream().anyMatch(name -> name.endsWith(LogFiles.LOG))) {
            throw lost(IDENTITY);
        }
    }

    private void createLog(NodeIdentity member, @Nullable Rebuild rebuild) throws IOException {
        metadata.create(VoterState.first(member.requiredDirectoryId(), VoterState.EMPTY, rebuild), directory -> {
            if (!member.founders().isEmpty()) {
                FirstVoters.write(
                        member, FileRawSnapshotWriter.create(directory, Snapshots.BOOTSTRAP_SNAPSHOT_ID), Time.SYSTEM);
            }
        });
    }

    /**
     * Deletes all files. Only for a broker that was refused at its first start, and has neither voted nor registered.
     */
    public void discard() throws IOException {
        disk.deleteTree(ROOT);
    }

    @Override
    public void close() throws IOException {
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (Exception e) {
            throw new IOException("Could not release " + LOCK, e);
        }
    }
}
