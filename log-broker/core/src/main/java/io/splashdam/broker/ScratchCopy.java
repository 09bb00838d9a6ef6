package io.splashdam.broker;

import io.splashdam.broker.backup.Backup;
import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.broker.log.disk.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a second broker on a snapshot of a single node (docs/internals/design/backups.md). It reads the files of
 * the snapshot on demand, and keeps what it writes in memory, so the original never changes. It opens no listener.
 * Thread-safe.
 */
public final class ScratchCopy implements AutoCloseable {
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(60);

    private final Backup.Snapshot snapshot;
    private final Splashdam splashdam;

    private ScratchCopy(Backup.Snapshot snapshot, Splashdam splashdam) {
        this.snapshot = snapshot;
        this.splashdam = splashdam;
    }

    /**
     * Asks the broker of a data directory for a snapshot, and opens it. Transactions that were open at that moment remain open.
     *
     * @throws UncheckedIOException with one line if there is no snapshot, for example because this is not the broker's user
     */
    public static ScratchCopy open(Path data, Map<String, String> given) {
        try {
            return of(Backup.snapshot(data, SNAPSHOT_TIMEOUT), data, given);
        } catch (IOException e) {
            throw new UncheckedIOException(data + " is in use, and cannot be read meanwhile: " + e.getMessage(), e);
        }
    }

    /** Opens the files of a stopped broker, which cannot start until this object is closed. Returns null if the broker is running. */
    public static @Nullable ScratchCopy openIfStopped(Path data, Map<String, String> given) {
        try {
            Backup.Snapshot snapshot = Backup.snapshotIfStopped(data);
            return snapshot == null ? null : of(snapshot, data, given);
        } catch (IOException e) {
            throw new UncheckedIOException(data + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static ScratchCopy of(Backup.Snapshot snapshot, Path data, Map<String, String> given) throws IOException {
        try {
            Map<String, String> settings = new HashMap<>(SecurityDirectory.addTo(given, data));
            // The cleaner would copy whole segments to the heap.
            settings.put("log.cleaner.enable", "false");
            return new ScratchCopy(snapshot, start(snapshot, BrokerConfig.of(settings)));
        } catch (IOException | RuntimeException e) {
            try (snapshot) {
                throw e;
            }
        }
    }

    private static Splashdam start(Backup.Snapshot snapshot, BrokerConfig config) throws IOException {
        MemoryDisk disk = new MemoryDisk();
        for (BackupFile file : snapshot.files()) {
            disk.addFile(file.path(), snapshot.folder().resolve(file.path()), file.bytes());
        }
        Broker broker = Broker.start(config, disk, Broker.Threads.CALLER, InstantSource.system(), new SecureRandom());
        return Splashdam.ready(broker, null, false);
    }

    /** Returns the broker of the copy. */
    public Splashdam splashdam() {
        return splashdam;
    }

    /** Closes the broker, and releases the snapshot. */
    @Override
    public void close() {
        try (snapshot) {
            splashdam.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
