package io.splashdam.kraft.storage;

import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.observe.EventLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers or replaces the directory of the metadata log. Owned by the thread that has locked the data directory; any
 * thread may call {@link #state}.
 */
public final class MetadataFiles {
    /** The directory with the segments, the snapshots and the {@link VoterState}. */
    public static final String LOG = ControlPlaneFactory.DIRECTORY + "/__cluster_metadata-0";

    /** The directory that {@link #replace} has replaced last. */
    public static final String REPLACED = ControlPlaneFactory.DIRECTORY + "/replaced";

    private static final String NEXT = ControlPlaneFactory.DIRECTORY + "/next";
    private static final Logger log = LoggerFactory.getLogger(MetadataFiles.class);

    private final Disk disk;
    private final Path root;
    private final VoterStateFile stateFile;
    private @Nullable String damage;
    private OffsetAndEpoch end = VoterState.EMPTY;
    private @Nullable LogScan scan;

    /** Creates the object without touching the disk, which must be a file system. */
    public MetadataFiles(Disk disk) {
        this.disk = disk;
        root = Objects.requireNonNull(disk.root());
        stateFile = new VoterStateFile(disk, LOG);
    }

    /** Checks all files. Only changes the disk to complete an interrupted {@link #replace}. */
    public void check() throws IOException {
        finishReplacement();
        stateFile.read();
        VoterState state = state();
        if (state == null) {
            damage = VoterStateFile.NAME + " is missing or invalid";
            return;
        }
        scan = new LogScan(path(), state);
        damage = scan.damage();
        end = Collections.max(List.of(scan.end(), state.end()));
    }

    /** Checks all files. Unless there is {@link #damage}, repairs what the node can repair without the others. */
    public void recover() throws IOException {
        check();
        if (damage != null) {
            log.error(EventLine.of("metadata.damaged")
                    .with("directory", LOG)
                    .with("reason", damage)
                    .toString());
            return;
        }
        LogScan found = Objects.requireNonNull(scan);
        if (!stateFile.read()) {
            stateFile.write(stateFile.required());
            logRepair(VoterStateFile.NAME, "its two copies differed");
        }
        for (Path snapshot : found.damagedSnapshots) {
            Files.delete(snapshot);
            logRepair(snapshot.getFileName(), "the snapshot was damaged, and other files have its records");
        }
        if (found.flaw != null) {
            cutAt(found.flaw, found.segments);
        }
        restoreDerivedFiles(found.epochs);
    }

    private static void logRepair(Object file, String reason) {
        log.warn(EventLine.of("metadata.repaired")
                .with("file", LOG + '/' + file)
                .with("reason", reason)
                .toString());
    }

    private void cutAt(LogScan.Flaw flaw, NavigableMap<Long, Path> segments) throws IOException {
        for (Path segment : segments.descendingMap().values()) {
            String name = LOG + '/' + segment.getFileName();
            boolean isFirst = segment.equals(flaw.segment());
            long keptBytes = isFirst ? flaw.position() : 0;
            log.warn(EventLine.of("metadata.truncated")
                    .with("file", name)
                    .with("position", keptBytes)
                    .with("bytes", disk.size(name) - keptBytes)
                    .toString());
            if (keptBytes == 0) {
                disk.delete(name);
            } else {
                LogFiles.writeAt(disk, name, keptBytes, ByteBuffer.allocate(0), true);
            }
            if (isFirst) {
                break;
            }
        }
        disk.forceDirectory(LOG);
    }

    /** Kafka rebuilds the indexes at each start, but trusts these two files, which have no checksum. */
    private void restoreDerivedFiles(Map<Long, Integer> epochs) throws IOException {
        StringBuilder list = new StringBuilder("0\n" + epochs.size() + "\n");
        epochs.forEach(
                (offset, epoch) -> list.append(epoch).append(' ').append(offset).append('\n'));
        restore(LogScan.EPOCHS, list.toString());
        restore(PartitionMetadata.FILE, "version: 0\ntopic_id: " + Uuid.METADATA_TOPIC_ID);
    }

    private void restore(String name, String text) throws IOException {
        ByteBuffer expected = StandardCharsets.UTF_8.encode(text);
        if (!expected.equals(LogFiles.read(disk, LOG + '/' + name))) {
            LogFiles.writeAt(disk, LOG + '/' + name, 0, expected, false);
        }
    }

    /** Returns why the node may have lost metadata or a vote, or null. Such a node must not start its Raft client. */
    public @Nullable String damage() {
        return damage;
    }

    /** Returns the state of the voter, or null if there is none or it is lost. */
    public @Nullable VoterState state() {
        return stateFile.get();
    }

    /** Returns the last rebuild of the quorum that this metadata belongs to, or null. */
    public @Nullable Rebuild rebuild() {
        VoterState state = state();
        return state == null ? null : state.rebuild();
    }

    /** Returns whether the node has met a quorum that has replaced the one in this metadata. */
    public boolean isSuperseded() {
        VoterState state = state();
        return state != null && state.rebuiltEpoch() > 0;
    }

    /** Returns the latest position that the log was known to have reached when it was checked. */
    public OffsetAndEpoch end() {
        return end;
    }

    /** Returns the directory of the log. */
    public Path path() {
        return root.resolve(LOG);
    }

    /**
     * Creates the first log of a node.
     *
     * @param snapshot may write a snapshot to the given directory
     */
    public void create(VoterState state, Consumer<Path> snapshot) throws IOException {
        write(disk, LOG, state, snapshot);
        disk.forceDirectory(ControlPlaneFactory.DIRECTORY);
        stateFile.read();
    }

    /** Writes a new log to any directory. The caller must force its parent. */
    public static void write(Disk disk, String directory, VoterState state, Consumer<Path> snapshot)
            throws IOException {
        disk.deleteTree(directory);
        disk.createDirectories(directory);
        snapshot.accept(Objects.requireNonNull(disk.root()).resolve(directory));
        new VoterStateFile(disk, directory).write(state);
        disk.forceDirectory(directory);
    }

    /** Replaces the log atomically by a new one, and keeps the old one in {@link #REPLACED}. */
    public void replace(VoterState state, Consumer<Path> snapshot) throws IOException {
        write(disk, NEXT + LogFiles.TEMPORARY, state, snapshot);
        disk.rename(NEXT + LogFiles.TEMPORARY, NEXT);
        disk.forceDirectory(ControlPlaneFactory.DIRECTORY);
        check();
    }

    private void finishReplacement() throws IOException {
        if (!disk.exists(NEXT)) {
            return;
        }
        if (disk.exists(LOG)) {
            disk.deleteTree(REPLACED);
            disk.rename(LOG, REPLACED);
        }
        disk.rename(NEXT, LOG);
        disk.forceDirectory(ControlPlaneFactory.DIRECTORY);
    }

    /**
     * Returns the log for the Raft client.
     *
     * @param opened Kafka's log in {@link #path}
     * @param stop is called with a reason and a remedy if the node must not continue
     */
    public RaftLog checked(RaftLog opened, Consumer<String> stop) {
        return new CheckedLog(opened, path(), stateFile, stop);
    }

    /** Returns the store of the Raft client's votes. See {@link #checked} for the parameter. */
    public QuorumStateStore votes(Consumer<String> stop) {
        return new Votes(stateFile, path(), stop);
    }
}
