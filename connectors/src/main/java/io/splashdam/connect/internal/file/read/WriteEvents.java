package io.splashdam.connect.internal.file.read;

import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import io.splashdam.broker.failure.EscapingLogger;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Wakes a source up when the operating system has reported writes to its files, and these writes have paused
 * (docs/internals/design/files.md). The source still polls, because many file systems report nothing. Owned by the
 * thread of the source; another thread waits for the events.
 */
public final class WriteEvents implements AutoCloseable {
    private static final Logger log = EscapingLogger.of(WriteEvents.class);

    /** Writes with shorter pauses belong together, as those of a program that appends a whole file. */
    private static final long QUIET_MS = 5;

    /** A source with more files lists them too rarely to gain from events. */
    private static final int MAX_FILES = 1000;

    private final String threadName;
    private @Nullable Runnable wakeUp;
    private @Nullable WatchService service;
    private Set<Path> files = Set.of();
    private Set<WatchKey> directories = Set.of();
    private volatile Set<Path> realPaths = Set.of();

    public WriteEvents(Path path) {
        this.threadName = "file-events-" + path.getFileName();
    }

    /** Nothing is watched until this method has been called. */
    public void setWakeUp(Runnable action) {
        wakeUp = action;
    }

    /** Replaces the watched files. */
    public void watch(List<Path> paths) {
        Runnable action = wakeUp;
        Set<Path> wanted = paths.size() > MAX_FILES ? Set.of() : Set.copyOf(paths);
        if (action == null || (wanted.equals(files) && directories.stream().allMatch(WatchKey::isValid))) {
            return;
        }
        files = wanted;
        try {
            register(action);
        } catch (IOException | UnsupportedOperationException e) {
            log.debug("Writes to {} are only found by polling: {}", paths, e.toString());
        }
    }

    private void register(Runnable action) throws IOException {
        Set<Path> real = new HashSet<>();
        Set<WatchKey> keys = new HashSet<>();
        for (Path file : files) {
            Path target = file.toRealPath();
            real.add(target);
            keys.add(Objects.requireNonNull(target.getParent()).register(service(target, action), ENTRY_MODIFY));
        }
        directories.stream().filter(key -> !keys.contains(key)).forEach(WatchKey::cancel);
        directories = keys;
        realPaths = real;
    }

    private WatchService service(Path file, Runnable action) throws IOException {
        if (service == null) {
            WatchService opened = file.getFileSystem().newWatchService();
            service = opened;
            Thread thread = new Thread(() -> awaitWrites(opened, action), threadName);
            thread.setDaemon(true);
            thread.start();
        }
        return service;
    }

    private void awaitWrites(WatchService events, Runnable action) {
        try {
            for (boolean wasWritten = false; ; Thread.sleep(QUIET_MS)) {
                boolean isWritten = hasWrites(wasWritten ? events.poll() : events.take(), events);
                if (wasWritten && !isWritten) {
                    action.run();
                }
                wasWritten = isWritten;
            }
        } catch (ClosedWatchServiceException | InterruptedException e) {
            // The source has been closed.
        }
    }

    /** Removes the events of all directories. Returns true if one of them is about a watched file. */
    private boolean hasWrites(@Nullable WatchKey first, WatchService events) {
        List<WatchKey> keys = new ArrayList<>();
        for (WatchKey key = first; key != null; key = events.poll()) {
            keys.add(key);
        }
        boolean isWritten = false;
        for (WatchKey key : keys) {
            for (WatchEvent<?> event : key.pollEvents()) {
                isWritten |= event.context() instanceof Path name
                        && realPaths.contains(((Path) key.watchable()).resolve(name));
            }
            key.reset();
        }
        return isWritten;
    }

    @Override
    public void close() throws IOException {
        if (service != null) {
            service.close();
        }
    }
}
