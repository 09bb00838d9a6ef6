package io.splashdam.streams.engine.localstate;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.storage.PrivateDirectory;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.stores.own.FileTrees;
import io.splashdam.streams.processor.TaskId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the directory with the stores of one application. It is locked while the application runs. Owned by the
 * application.
 */
public final class StateDirectory implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StateDirectory.class);
    private static final String POSITION = ".position";
    private static final String DAMAGED = ".damaged";
    private static final Pattern TASK = Pattern.compile("(\\d+)_(\\d+)");

    private final Set<TaskId> locked = new HashSet<>();
    private final Map<TaskId, Long> unusedSinceMs = new HashMap<>();
    private final Path directory;
    private final FileChannel channel;
    private final FileLock lock;

    private StateDirectory(Path directory, FileChannel channel, FileLock lock) {
        this.directory = directory;
        this.channel = channel;
        this.lock = lock;
    }

    /**
     * Creates and locks the directory of an application.
     *
     * @throws StartFailure if another instance has locked the directory, or it is not writable or has a newer format
     */
    public static StateDirectory open(Path root, String applicationId) {
        Path directory = root.resolve(applicationId);
        Path file = directory.resolve(".lock");
        try {
            PrivateDirectory.create(root);
            PrivateDirectory.create(directory);
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = lock(channel);
            if (lock == null) {
                channel.close();
                throw new StartFailure(
                        StartFailure.Kind.LOCKED_STATE_DIRECTORY,
                        "Another instance of application " + applicationId + " uses " + directory
                                + "; stop it, or give this one a state.dir of its own, or another"
                                + " application.id if it has exchange=local");
            }
            try {
                checkFormat(directory);
            } catch (IOException | StartFailure e) {
                channel.close();
                throw e;
            }
            return new StateDirectory(directory, channel, lock);
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    /** Without this check, the stores of a newer release would count as damaged or outdated, and be deleted. */
    private static void checkFormat(Path directory) throws IOException {
        Path file = directory.resolve("format");
        // A crash during the first start can leave the file empty.
        String found = Files.exists(file) ? Files.readString(file).trim() : "";
        if (found.isEmpty()) {
            Files.writeString(file, FormatVersion.STATE_DIRECTORY.current() + "\n");
        } else {
            FormatVersion.STATE_DIRECTORY.check(
                    "The state directory " + directory,
                    found,
                    message -> new StartFailure(StartFailure.Kind.UNUSABLE_STATE_DIRECTORY, message));
        }
    }

    /**
     * Opens a directory like {@link #open}. If other instances use it, the name gets a number: {@code app#2}, and so
     * on.
     */
    public static StateDirectory openFirstUnused(Path root, String applicationId) {
        for (int number = 1; ; number++) {
            try {
                return open(root, number == 1 ? applicationId : applicationId + "#" + number);
            } catch (StartFailure e) {
                if (e.kind() != StartFailure.Kind.LOCKED_STATE_DIRECTORY) {
                    throw e;
                }
            }
        }
    }

    private static StartFailure unusable(Path directory, IOException cause) {
        return new StartFailure(
                StartFailure.Kind.UNUSABLE_STATE_DIRECTORY,
                "The state directory " + directory + " cannot be used (" + FailureText.of(cause)
                        + "); set state.dir to a writable directory");
    }

    private static @Nullable FileLock lock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // Another object in this process holds the lock.
            return null;
        }
    }

    /**
     * Deletes the stores if they were filled from another log or before a reset, because their positions are not valid
     * now. Must be called before any task is opened.
     *
     * @param logId identifies the log and the last reset of the application
     */
    public void deleteStoresOfOtherLog(String logId) {
        Path file = directory.resolve("log-id");
        try {
            String before = Files.exists(file) ? Files.readString(file) : "";
            if (!before.equals(logId)) {
                clean();

                Files.writeString(file, logId);
            }
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    /** Returns the id of the process that uses this directory. It is created once and never changes. */
    public String processId() {
        Path file = directory.resolve("process-id");
        try {
            if (!Files.exists(file)) {
                Files.writeString(file, UUID.randomUUID().toString());
            }
            return Files.readString(file).trim();
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    /** Locks a task for one thread of this process. Returns false while another thread has it. */
    public synchronized boolean tryLock(TaskId task) {
        unusedSinceMs.remove(task);
        return locked.add(task);
    }

    /** Releases the lock of a task. */
    public synchronized void release(TaskId task) {
        locked.remove(task);
    }

    /**
     * Writes the position of a task's stores for {@link #storedPositions}. A failure is logged and otherwise ignored.
     */
    public void writePosition(TaskId task, long position) {
        Path file = directory.resolve(task + POSITION);
        try {
            Files.writeString(file, Long.toString(position));
        } catch (IOException e) {
            log.info(
                    "{} cannot be written ({}); the next rebalance may assign the task to another process",
                    file,
                    FailureText.of(e));
        }
    }

    /** Returns the last written position of each task that has stores in this directory. */
    public Map<TaskId, Long> storedPositions() {
        Map<TaskId, Long> stored = new HashMap<>();
        try (Stream<Path> tasks = Files.list(directory)) {
            for (Path task : tasks.filter(Files::isDirectory).toList()) {
                Matcher name = TASK.matcher(task.getFileName().toString());
                if (name.matches()) {
                    stored.put(
                            new TaskId(Integer.parseInt(name.group(1)), Integer.parseInt(name.group(2))),
                            readPosition(task));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The stores in " + directory + " could not be listed", e);
        }
        return stored;
    }

    private static long readPosition(Path task) {
        try {
            return Long.parseLong(Files.readString(task.resolveSibling(task.getFileName() + POSITION))
                    .trim());
        } catch (IOException | NumberFormatException e) {
            // The process was killed before a position was written.
            return 0;
        }
    }

    /**
     * Moves the damaged stores of a task to another directory, so that the task is restored from its changelogs. Only
     * the last damaged stores of each task are kept. They are deleted if the disk has too little space for both copies.
     * Must be called before the task is opened.
     *
     * @return the new directory, or null if the stores were deleted
     */
    public @Nullable Path moveAside(TaskId task) {
        Path stores = task(task);
        Path aside = directory.resolve(task + DAMAGED);
        try {
            Files.deleteIfExists(directory.resolve(task + POSITION));
            if (Files.exists(aside)) {
                FileTrees.delete(aside);
            }
            if (Files.getFileStore(directory).getUsableSpace() < sizeBytes(stores)) {
                FileTrees.delete(stores);
                return null;
            }
            return Files.move(stores, aside);
        } catch (IOException e) {
            throw new StartFailure(
                    StartFailure.Kind.UNUSABLE_STATE_DIRECTORY,
                    "The damaged stores in " + stores + " could not be moved to " + aside + " (" + FailureText.of(e)
                            + "); delete both directories: the stores are restored from their changelogs, and those without one start empty");
        }
    }

    private static long sizeBytes(Path stores) throws IOException {
        long sizeBytes = 0;
        try (Stream<Path> files = Files.list(stores)) {
            for (Path file : files.toList()) {
                sizeBytes += Files.size(file);
            }
        } catch (AccessDeniedException e) {
            // The files belong to another user.
            return 0;
        }
        return sizeBytes;
    }

    /** Returns the file of the {@link KeptTotals}. */
    Path totals() {
        return directory.resolve("totals");
    }

    /** Returns the directory with the stores of a task. */
    public Path task(TaskId task) {
        return directory.resolve(task.toString());
    }

    /**
     * Deletes the stores of tasks that no thread has locked for a time. That time begins with the first call that finds a
     * task unlocked.
     *
     * @param isKept selects the tasks that use their stores without a lock
     */
    void deleteUnused(Predicate<TaskId> isKept, long delayMs, long nowMs) throws IOException {
        List<Path> files;
        try (Stream<Path> listed = Files.list(directory)) {
            files = listed.toList();
        }
        Map<TaskId, List<Path>> byTask = files.stream()
                .filter(file -> TASK.matcher(taskName(file)).matches())
                .collect(Collectors.groupingBy(file -> TaskId.parse(taskName(file))));
        for (Map.Entry<TaskId, List<Path>> each : byTask.entrySet()) {
            if (!isKept.test(each.getKey())) {
                deleteIfUnused(each.getKey(), each.getValue(), delayMs, nowMs);
            }
        }
    }

    private static String taskName(Path file) {
        return file.getFileName().toString().replaceFirst("\\..*", "");
    }

    /** Holds the monitor, so that the task is not opened and the directory is not closed meanwhile. */
    private synchronized void deleteIfUnused(TaskId task, List<Path> files, long delayMs, long nowMs)
            throws IOException {
        if (!lock.isValid()
                || locked.contains(task)
                || nowMs - unusedSinceMs.computeIfAbsent(task, any -> nowMs) < delayMs) {
            return;
        }
        for (Path file : files) {
            // A crash must not leave a part of a store under its name.
            FileTrees.delete(Files.move(file, directory.resolve(task + ".deleted-" + UUID.randomUUID())));
        }
        log.info(
                "Deleted the stores of task {} from {}, because it no longer runs here (state.cleanup.delay.ms)",
                task,
                directory);
    }

    /** Deletes all stores. They are restored from their changelogs at the next start. No task may be open. */
    public void clean() {
        try (Stream<Path> tasks = Files.list(directory)) {
            for (Path task : tasks.filter(Files::isDirectory).toList()) {
                FileTrees.delete(task);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The stores in " + directory + " could not be deleted", e);
        }
    }

    @Override
    public synchronized void close() {
        try {
            lock.release();
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("The lock of " + directory + " could not be released", e);
        }
    }
}
