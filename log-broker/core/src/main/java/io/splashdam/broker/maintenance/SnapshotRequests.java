package io.splashdam.broker.maintenance;

import io.splashdam.broker.access.SecuredMarker;
import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.backup.Manifest;
import io.splashdam.broker.backup.Restore;
import io.splashdam.broker.backup.SnapshotFolder;
import io.splashdam.broker.controller.ImportedUsers;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.directory.DirectorySnapshot;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.quorum.LocalQuorum;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a snapshot of the data directory when {@code splashdam backup} requests one.
 *
 * <p>The snapshot is made on the controller's thread, so no topic, setting or block of producer ids changes meanwhile.
 * Its ends are sampled on the append thread, between two groups of batches. It is therefore what a crash at that moment
 * would have left, with everything flushed, and the ordinary recovery makes a running broker of it.
 */
public final class SnapshotRequests {
    private static final Logger log = LoggerFactory.getLogger(SnapshotRequests.class);
    private static final RepeatLog errors = RepeatLog.of(SnapshotRequests.class);
    private static final long POLL_MS = 500;
    private static final List<String> METADATA =
            List.of("splashdam.properties", LocalQuorum.FILES.get(0), LocalQuorum.FILES.get(1));

    private final SnapshotFolder folder;
    private final Disk disk;
    private final LogDirectory directory;
    private final Ring ring;
    private final Executor controllerThread;

    private SnapshotRequests(Path root, LogDirectory directory, Ring ring, Executor controllerThread) {
        this.folder = new SnapshotFolder(root);
        this.disk = directory.disk();
        this.directory = directory;
        this.ring = ring;
        this.controllerThread = controllerThread;
    }

    /** Refuses a directory whose restore has not finished. Called before anything is written there. */
    public static void refuseIncompleteRestore(Disk disk) throws IOException {
        if (disk.exists(Restore.INCOMPLETE)) {
            throw new IOException(
                    disk + " is incomplete, because a restore did not finish; run `splashdam restore` again");
        }
    }

    /**
     * Deletes the snapshot of an earlier start: recovery may change the files that it links to. Called before recovery.
     */
    public static void deleteOld(LogDirectory directory) throws IOException {
        Path root = directory.disk().root();
        if (root != null) {
            new SnapshotFolder(root).delete();
        }
    }

    /** Looks for requests from now on, if the data is on a file system. */
    public static void serve(
            LogDirectory directory, Ring ring, Executor controllerThread, ScheduledExecutorService timer) {
        Path root = directory.disk().root();
        if (root != null) {
            var requests = new SnapshotRequests(root, directory, ring, controllerThread);
            timer.scheduleWithFixedDelay(requests::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void poll() {
        if (!folder.exists()) {
            return;
        }
        try {
            if (folder.takeRequest()) {
                respond();
            } else {
                folder.deleteIfAbandoned();
            }
        } catch (IOException | RuntimeException e) {
            errors.warn("The snapshot folder in the data directory cannot be used for backups: {}", FailureText.of(e));
        }
    }

    private void respond() throws IOException {
        long startNs = System.nanoTime();
        // The supervisor watches the thread that does the work.
        Progress.idle();
        try {
            int files =
                    CompletableFuture.supplyAsync(this::make, controllerThread).join();
            log.info(EventLine.of("backup.snapshot")
                    .with("files", files)
                    .with("ms", (System.nanoTime() - startNs) / 1_000_000)
                    .toString());
        } catch (CompletionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            errors.warn("A snapshot for a backup failed", cause);
            folder.fail(String.valueOf(cause.getMessage()));
        }
    }

    /** Returns the number of files. */
    private int make() {
        try (DirectorySnapshot snapshot = directory.snapshot()) {
            Path target = folder.begin();
            ring.runAndWait(nowMs -> snapshot.take());
            if (directory.isFailed()) {
                throw new IOException("the data directory has failed: " + directory.failure());
            }
            for (String path : METADATA) {
                snapshot.link(path, disk.size(path), target);
            }
            if (disk.exists(SecuredMarker.FILE)) {
                snapshot.link(SecuredMarker.FILE, 0, target);
            }
            if (disk.exists(ImportedUsers.FILE)) {
                snapshot.link(ImportedUsers.FILE, disk.size(ImportedUsers.FILE), target);
            }
            List<BackupFile> files = snapshot.link(target);
            folder.finish(new Manifest(files));
            return files.size();
        } catch (IOException e) {
            throw new CompletionException(e);
        } catch (UnsupportedOperationException e) {
            throw new CompletionException(
                    new IOException("its file system has no hard links; stop the broker for the backup", e));
        }
    }
}
