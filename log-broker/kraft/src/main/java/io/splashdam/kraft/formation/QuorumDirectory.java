package io.splashdam.kraft.formation;

import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.config.ConfigException;
import io.splashdam.broker.config.Endpoint;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.snapshot.FileRawSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import org.jspecify.annotations.Nullable;

/**
 * Manages the files that only a node of a cluster has. Nothing is created before the first {@link #store}.
 *
 * <pre>
 *   DIR/quorum/lock
 *              node.properties           {@link NodeIdentity}
 *              broker.properties         {@link PreviousEpoch}
 *              recovered                 exists once the broker has a checkpoint of its logs
 *              __cluster_metadata-0/     Kafka's metadata log, its snapshots, and the last vote
 * </pre>
 *
 * <p>Owned by the thread that starts or stops the node. Any thread may read the identity or call {@link #markRecovered}.
 */
public final class QuorumDirectory implements AutoCloseable {
    static final String ROOT = ControlPlaneFactory.DIRECTORY;
    static final String LOCK = ROOT + "/lock";
    static final String IDENTITY = ROOT + "/node.properties";
    static final String RECOVERED = ROOT + "/recovered";
    private static final String BROKER_IDENTITY = "splashdam.properties";
    static final String LOG = ROOT + "/__cluster_metadata-0";

    /** Kafka's log maps sparse index files into memory. On a full disk, any access to them can raise an InternalError. */
    private static final long MIN_FREE_BYTES = 1 << 20;

    private final Disk disk;
    private final Path root;
    private volatile NodeIdentity identity;
    private @Nullable AutoCloseable lock;

    /** Creates the object without touching the disk. {@link #load} must be called next. */
    public QuorumDirectory(Disk disk, int nodeId) throws IOException {
        Path path = disk.root();
        if (path == null) {
            throw new DirectoryUnusableException("a node of a cluster cannot run in memory: give it a data directory");
        }
        this.disk = disk;
        root = path;
        identity = NodeIdentity.empty(nodeId);
    }

    /** Reads the identity, if there is one. Fails if the directory is in use or belongs to another node. */
    public void load() throws IOException {
        requireFreeSpace(disk);
        if (disk.exists(IDENTITY)) {
            lock = disk.lock(LOCK);
            NodeIdentity stored = read();
            if (stored.nodeId() != identity.nodeId()) {
                throw unusable("belongs to node.id=" + stored.nodeId() + ", but this is node.id=" + identity.nodeId()
                        + ": choose that node id, or another directory");
            }
            identity = stored;
        }
        if (!identity.isMember()) {
            requireNoOtherData();
        } else if (!disk.exists(LOG) || (hasBrokerData() && !hasMetadata())) {
            // With its old directory id, the node would vote as if it still had the log.
            throw lost("the metadata in " + LOG);
        } else if (disk.exists(RECOVERED) && !disk.exists(CheckpointFile.PATH)) {
            // With its old directory id, the broker could be elected with empty logs, and the others would follow it.
            throw lost("the file " + CheckpointFile.PATH);
        }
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

    /** Returns whether there is a segment, or a snapshot other than the one with the first voters. */
    private boolean hasMetadata() throws IOException {
        Path firstVoters = Snapshots.snapshotPath(log(), Snapshots.BOOTSTRAP_SNAPSHOT_ID);
        return disk.list(LOG).stream()
                .anyMatch(name -> name.endsWith(LogFiles.LOG)
                        || (name.endsWith(Snapshots.SUFFIX) && !firstVoters.endsWith(name)));
    }

    /** Records that the broker has recovered its logs, so that later starts notice if they are gone. */
    public void markRecovered() throws IOException {
        if (!disk.exists(RECOVERED)) {
            LogFiles.replace(disk, RECOVERED, ByteBuffer.allocate(0));
            disk.forceDirectory(ROOT);
        }
    }

    private DirectoryUnusableException lost(String part) {
        return unusable(
                "has lost " + part
                        + ": put it back, or, if the other nodes are healthy, empty the whole directory, so that the node joins with a new disk");
    }

    private NodeIdentity read() throws IOException {
        try {
            return NodeIdentity.of(Fields.parse(LogFiles.read(disk, IDENTITY)));
        } catch (IllegalArgumentException | ConfigException e) {
            throw new CorruptLogException(IDENTITY, 0, String.valueOf(e.getMessage()));
        }
    }

    /** A broker deletes all logs that the metadata of its cluster does not assign to it. */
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

    /** Returns the directory of the metadata log. */
    public Path log() {
        return root.resolve(LOG);
    }

    /** Replaces the addresses at which the next start looks for the quorum. Any thread may call it. */
    public synchronized void storeControllers(Map<Integer, Endpoint> controllers) throws IOException {
        store(identity.withControllers(controllers));
    }

    /** Replaces the identity. The file is written last, so a crash leaves the node in its previous state. */
    synchronized void store(NodeIdentity next) throws IOException {
        if (next.equals(identity)) {
            return;
        }
        if (lock == null) {
            create();
        }
        if (next.isMember() && !identity.isMember()) {
            createLog(next);
        }
        LogFiles.replace(disk, IDENTITY, ByteBuffer.wrap(next.toFields().toBytes()));
        disk.forceDirectory(ROOT);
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
        if (disk.exists(LOG + "/" + FileQuorumStateStore.DEFAULT_FILE_NAME)) {
            throw lost(IDENTITY);
        }
    }

    private void createLog(NodeIdentity member) throws IOException {
        disk.deleteTree(LOG);
        disk.createDirectories(LOG);
        if (!member.founders().isEmpty()) {
            FirstVoters.write(
                    member, FileRawSnapshotWriter.create(log(), Snapshots.BOOTSTRAP_SNAPSHOT_ID), Time.SYSTEM);
        }
        disk.forceDirectory(LOG);
        disk.forceDirectory(ROOT);
    }

    /** Deletes all files. Only for a broker that was refused at its first start, and has neither voted nor registered. */
    public void discard() throws IOException {
        disk.deleteTree(ROOT);
    }

    @Override
    public void close() throws Exception {
        if (lock != null) {
            lock.close();
        }
    }
}
