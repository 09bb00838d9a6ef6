package io.splashdam.kraft.formation;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.kraft.storage.Fields;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the broker epoch for the next start. A broker that registers with its previous epoch claims that it has lost no
 * acknowledged records, and remains an eligible leader (KIP-966). That is true in three cases:
 *
 * <ul>
 *   <li>The broker has shut down cleanly.
 *   <li>The kernel has not been restarted, so the page cache still has everything that was written.
 *   <li>All replicas have had {@code durability=fsync} since the recovery.
 * </ul>
 *
 * <p>The methods are synchronized, because a shutdown may begin while an image is applied.
 */
public final class PreviousEpoch {
    /** The epoch of a broker that may have lost records. */
    public static final long NONE = -1;

    static final String FILE = QuorumDirectory.ROOT + "/broker.properties";
    private static final Logger log = LoggerFactory.getLogger(PreviousEpoch.class);
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private final Disk disk;
    private final @Nullable String bootId;
    private final @Nullable String copyId;
    private long epoch = NONE;
    private State state = State.RECOVERING;

    /** Says where the acknowledged records are. A process only moves down this list. */
    private enum State {
        /** Records of the previous process may still be in the page cache only. */
        RECOVERING,
        /** All are on the disk. */
        FORCED,
        /** Some may be in the page cache only. */
        CACHED,
        /** Some may be lost, because the kernel drops pages that it has failed to write. */
        UNKNOWN,
        /** All are on the disk, and no more are written. */
        CLOSED
    }

    /** Creates the object for a directory that belongs to a cluster. */
    public PreviousEpoch(Disk disk) {
        this(disk, BOOT_ID);
    }

    PreviousEpoch(Disk disk, Path bootIdFile) {
        this.disk = disk;
        bootId = bootId(bootIdFile);
        copyId = copyId(Objects.requireNonNull(disk.root()).resolve(QuorumDirectory.LOCK));
    }

    private static @Nullable String bootId(Path file) {
        try {
            return Files.readAllLines(file).stream().findFirst().orElse(null);
        } catch (IOException notLinux) {
            return null;
        }
    }

    /** A copy of a running broker's directory may lack records. It is recognized by the lock file, which never changes. */
    private static @Nullable String copyId(Path lock) {
        try {
            return new TreeMap<>(Files.readAttributes(lock, "unix:ino,ctime")).toString();
        } catch (IOException | UnsupportedOperationException notUnix) {
            return null;
        }
    }

    /** Returns the content of the file after a clean shutdown. */
    static Fields ofCleanShutdown(long brokerEpoch) {
        return new Fields().with("broker.epoch", brokerEpoch).with("state", State.CLOSED);
    }

    /** Returns the epoch of the previous process if all its records still exist, and {@link #NONE} otherwise. */
    public synchronized long read() throws IOException {
        Fields fields = Fields.parseChecked(LogFiles.read(disk, FILE));
        if (fields == null) {
            if (disk.exists(FILE)) {
                log.warn("{} is damaged. The broker registers as after a crash that may have lost records.", FILE);
            }
            return NONE;
        }
        boolean hasLogs =
                disk.exists(CheckpointFile.PATH) && !disk.list(LogFiles.LOGS).isEmpty();
        try {
            return hasLogs && isComplete(fields) ? fields.int64("broker.epoch") : NONE;
        } catch (IllegalArgumentException missingKey) {
            return NONE;
        }
    }

    private boolean isComplete(Fields fields) {
        return switch (State.valueOf(fields.required("state"))) {
            case RECOVERING, CACHED ->
                fields.required("copy.id").equals(copyId)
                        && fields.required("boot.id").equals(bootId);
            case FORCED -> fields.required("copy.id").equals(copyId);
            case UNKNOWN -> false;
            case CLOSED -> true;
        };
    }

    /** Records the epoch of this process. Must be called before a log is changed. */
    public synchronized void markRegistered(long brokerEpoch) throws IOException {
        epoch = brokerEpoch;
        write(State.RECOVERING);
    }

    /**
     * Sets the epoch of a process that has not claimed its records. Nothing is recorded before the recovery has ended, so
     * that no later process takes the traces of a power failure for damage.
     */
    public synchronized void markRegisteredUnclean(long brokerEpoch) {
        epoch = brokerEpoch;
    }

    /**
     * Records the durability of the replicas. Must be called before an image is applied.
     *
     * @param isAllForced may only be true after the recovery, which forces all logs
     */
    public synchronized void markDurability(boolean isAllForced) throws IOException {
        advance(isAllForced ? State.FORCED : State.CACHED);
    }

    /** Records that only a clean shutdown proves that the logs are complete. Needs no free space. */
    public synchronized void forget() throws IOException {
        disk.delete(FILE);
        disk.forceDirectory(QuorumDirectory.ROOT);
        state = State.UNKNOWN;
    }

    /** Records that all logs are on the disk. */
    public synchronized void markCleanShutdown() throws IOException {
        advance(State.CLOSED);
    }

    private void advance(State next) throws IOException {
        if (next.compareTo(state) > 0) {
            write(next);
        }
    }

    private void write(State next) throws IOException {
        Fields fields = new Fields()
                .with("broker.epoch", epoch)
                .with("state", next)
                .with("boot.id", bootId)
                .with("copy.id", copyId);
        try {
            LogFiles.replace(disk, FILE, ByteBuffer.wrap(fields.toCheckedBytes()));
            disk.forceDirectory(QuorumDirectory.ROOT);
            state = next;
        } catch (IOException e) {
            // A full disk must not keep the broker from applying the deletion of a topic. Claiming nothing is always
            // safe.
            forget();
        }
    }
}
