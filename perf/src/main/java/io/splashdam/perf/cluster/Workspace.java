package io.splashdam.perf.cluster;

import io.splashdam.shell.ConnectOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Owns a temporary directory and child processes. Closing it kills the processes and deletes the directory. This also
 * happens when the JVM exits, for example after Ctrl-C; the thread that has created the workspace is then interrupted.
 * The methods are synchronized because of that shutdown hook.
 */
public final class Workspace implements AutoCloseable {
    private static final long OWNER_TIMEOUT_S = 5;

    private final Thread owner = Thread.currentThread();
    private final CountDownLatch ownerFinished = new CountDownLatch(1);
    private final Path directory;
    private final Thread shutdownHook = new Thread(this::onShutdown, "perf-cleanup");
    private final List<Process> processes = new ArrayList<>();
    private final List<Runnable> cleanups = new ArrayList<>();
    private boolean isClosed;
    private boolean isReleased;

    private Workspace(Path directory) {
        this.directory = directory;
    }

    /** Creates a workspace in a new subdirectory of {@code parent}. */
    public static Workspace in(Path parent) throws IOException {
        Files.createDirectories(parent);
        var workspace = new Workspace(Files.createTempDirectory(parent.toAbsolutePath(), "splashdam-perf-"));
        Runtime.getRuntime().addShutdownHook(workspace.shutdownHook);
        return workspace;
    }

    /** Returns the directory that contains all others. */
    public Path directory() {
        return directory;
    }

    /** Creates an empty directory whose name begins with {@code prefix}. */
    public synchronized Path newDirectory(String prefix) throws IOException {
        requireOpen();
        return Files.createTempDirectory(directory, prefix + "-");
    }

    /** Returns options with only these client settings, and none that the user's environment has for a cluster. */
    public ConnectOptions connectTo(String bootstrap, Map<String, String> settings) throws IOException {
        Path noSettings = Files.writeString(directory.resolve("client.properties"), "");
        return ConnectOptions.to(bootstrap, settings).withFile(noSettings);
    }

    /** Starts a process that does not outlive this workspace. */
    public synchronized Process start(ProcessBuilder builder) throws IOException {
        requireOpen();
        processes.removeIf(process -> !process.isAlive());
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    /** Adds an action that runs at the end, possibly in the shutdown hook. It must not throw. */
    public synchronized void onClose(Runnable cleanup) {
        cleanups.add(cleanup);
    }

    /** Returns whether the workspace is closed. Failures after that are only consequences of the shutdown. */
    public synchronized boolean isClosed() {
        return isClosed;
    }

    /** Kills a process and its descendants with SIGKILL, and blocks until the process has ended. */
    public static void kill(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    /** Deletes a directory with its contents, as far as possible. Does not follow symbolic links. */
    public static void delete(Path path) {
        if (!Files.isSymbolicLink(path)) {
            String[] children = path.toFile().list();
            for (String child : children == null ? new String[0] : children) {
                delete(path.resolve(child));
            }
        }
        path.toFile().delete();
    }

    private void requireOpen() throws IOException {
        if (isClosed) {
            throw new IOException("the command is being stopped");
        }
    }

    /** Lets the owner close its clients first. Otherwise they could create a deleted topic again. */
    private void onShutdown() {
        killProcesses();
        owner.interrupt();
        try {
            ownerFinished.await(OWNER_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        release();
    }

    private synchronized void killProcesses() {
        isClosed = true;
        processes.forEach(Workspace::kill);
    }

    private synchronized void release() {
        if (!isReleased) {
            isReleased = true;
            killProcesses();
            delete(directory);
            cleanups.forEach(Runnable::run);
        }
    }

    @Override
    public void close() {
        ownerFinished.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            // The JVM is exiting, and the hook does the rest.
            return;
        }
        release();
    }
}
