package io.splashdam.kraft.formation;

import io.splashdam.log.disk.Disk;
import io.splashdam.log.disk.LogFiles;
import io.splashdam.log.journal.CheckpointFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the broker epoch for the next start. A broker that registers with its previous epoch claims that it has lost no
 * records, and remains an eligible leader (KIP-966). That is true after a clean shutdown. It is also true if only the process
 * has died, because the page cache then still has everything that was written.
 */
public final class PreviousEpoch {
    /** The epoch of a broker that may have lost records. */
    public static final long NONE = -1;

    private static final String FILE = QuorumDirectory.ROOT + "/broker.properties";
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private final Disk disk;
    private final @Nullable String pageCacheId;

    /** Creates the object for a directory that belongs to a cluster. */
    public PreviousEpoch(Disk disk) {
        this(disk, BOOT_ID);
    }

    PreviousEpoch(Disk disk, Path bootId) {
        this.disk = disk;
        pageCacheId = pageCacheId(bootId, Objects.requireNonNull(disk.root()).resolve(QuorumDirectory.LOCK));
    }

    /**
     * Identifies this run of the kernel and this copy of the directory, or returns null if that is not possible. A restored
     * copy may lack records. It is recognized by its lock file, which is never changed otherwise.
     */
    private static @Nullable String pageCacheId(Path bootId, Path lock) {
        try {
            return Files.readAllLines(bootId).get(0) + new TreeMap<>(Files.readAttributes(lock, "unix:dev,ino,ctime"));
        } catch (IOException | RuntimeException notLinux) {
            return null;
        }
    }

    /** Returns the epoch of the previous process if all its records still exist, and {@link #NONE} otherwise. */
    public long read() throws IOException {
        Fields fields = Fields.parse(LogFiles.read(disk, FILE));
        boolean isComplete = "true".equals(fields.optional("clean.shutdown"))
                || (pageCacheId != null && pageCacheId.equals(fields.optional("page.cache.id")));
        String epoch = String.valueOf(fields.optional("broker.epoch"));
        boolean hasLogs =
                disk.exists(CheckpointFile.PATH) && !disk.list(LogFiles.LOGS).isEmpty();
        return isComplete && hasLogs && epoch.matches("\\d{1,18}") ? Long.parseLong(epoch) : NONE;
    }

    /** Records the epoch of this process. Must be called before a log is changed. */
    public void markRunning(long epoch) throws IOException {
        write(new Fields().with("broker.epoch", epoch).with("page.cache.id", pageCacheId));
    }

    /** Records that the page cache cannot be trusted. The kernel may drop pages that it has failed to write. */
    public void forget() throws IOException {
        disk.delete(FILE);
    }

    /** Records that all logs are on the disk. */
    public void markCleanShutdown(long epoch) throws IOException {
        write(new Fields().with("broker.epoch", epoch).with("clean.shutdown", true));
    }

    private void write(Fields fields) throws IOException {
        LogFiles.replace(disk, FILE, ByteBuffer.wrap(fields.toBytes()));
        disk.forceDirectory(QuorumDirectory.ROOT);
    }
}
