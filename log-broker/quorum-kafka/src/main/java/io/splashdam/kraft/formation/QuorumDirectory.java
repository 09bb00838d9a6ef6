package io.splashdam.kraft.formation;

import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.config.ConfigException;
import io.splashdam.log.disk.CorruptLogException;
import io.splashdam.log.disk.DirectoryUnusableException;
import io.splashdam.log.disk.Disk;
import io.splashdam.log.disk.LogFiles;
import io.splashdam.shaded.kafka.common.utils.Time;
import io.splashdam.shaded.kafka.raft.FileQuorumStateStore;
import io.splashdam.shaded.kafka.snapshot.FileRawSnapshotWriter;
import io.splashdam.shaded.kafka.snapshot.Snapshots;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Manages the files that only a node of a cluster has. Nothing is created before the first {@link #store}.
 *
 * <pre>
 *   DIR/quorum/lock
 *              node.properties           {@link NodeIdentity}
 *              broker.properties         {@link PreviousEpoch}
 *              __cluster_metadata-0/     Kafka's metadata log, its snapshots, and the last vote
 * </pre>
 *
 * <p>Owned by the thread that starts or stops the node. Any thread may read the identity.
 */
public final class QuorumDirectory implements AutoCloseable {
    static final String ROOT = ControlPlaneFactory.DIRECTORY;
    static final String LOCK = ROOT + "/lock";
    private static final String IDENTITY = ROOT + "/node.properties";
    private static final String LOG = ROOT + "/__cluster_metadata-0";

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
        } else if (!disk.exists(LOG)) {
            // With its old directory id, the node would vote as if it still had the log.
            throw unusable("has lost " + LOG + ": empty the whole directory, so that the node joins with a new disk");
        }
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
        if (hasBrokerData()) {
            throw unusable(
                    "holds the data of a single node, which cannot become part of a cluster yet: choose an empty directory, or omit --quorum and --join");
        }
        if (disk.exists("meta.properties")) {
            throw unusable(
                    "holds data of Apache Kafka (meta.properties), which cannot be read here and has been left as it is: choose another directory");
        }
    }

    /** Returns whether a broker has used the data directory before. */
    public boolean hasBrokerData() throws IOException {
        return disk.exists("splashdam.properties") || !disk.list(LogFiles.LOGS).isEmpty();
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

    /** Replaces the identity. The file is written last, so a crash leaves the node in its previous state. */
    void store(NodeIdentity next) throws IOException {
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
            throw unusable(
                    "has lost " + IDENTITY + ": empty the whole directory, so that the node joins with a new disk");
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
