package io.splashdam.perf.topology;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.workload.Job;
import io.splashdam.shell.measure.ProcessFigures;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs applications in a child process, which the first of them starts. Both libraries get the same Java options, and
 * neither has a class archive. Owned by one thread; a second one reads the output of the process.
 */
public final class ProcessHost implements TopologyHost {
    /** The maximum heap of the process. */
    public static final String HEAP_OPTION = "-Xmx1g";

    /** Further Java options of the process, separated by spaces, for example those of a profiler. */
    private static final String OPTIONS_VARIABLE = "SPLASHDAM_APP_JAVA_OPTS";

    private static final long STOP_TIMEOUT_S = 90;

    private final StreamsLibrary library;
    private final Workspace workspace;
    private final Path directory;
    private final Semaphore stops = new Semaphore(0);
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private volatile OptionalLong runningSinceNs = OptionalLong.empty();
    private volatile boolean hasEnded;
    private @Nullable Process process;

    /**
     * Prepares the files of the process.
     *
     * @param settings all settings except {@code application.id} and {@code state.dir}. They may contain passwords, and
     *     are therefore passed in a file that only this user can reach.
     */
    public ProcessHost(StreamsLibrary library, Map<String, ?> settings, Workspace workspace) throws IOException {
        this.library = library;
        this.workspace = workspace;
        this.directory = workspace.newDirectory("application");
        var properties = new Properties();
        settings.forEach((key, value) -> properties.put(key, String.valueOf(value)));
        properties.put("state.dir", directory.resolve("state").toString());
        try (OutputStream out = Files.newOutputStream(settingsFile())) {
            properties.store(out, null);
        }
    }

    private Path settingsFile() {
        return directory.resolve("application.properties");
    }

    @Override
    public void start(Job job, String applicationId, List<String> inputs, String output) throws LoadFailure {
        runningSinceNs = OptionalLong.empty();
        hasEnded = false;
        if (process == null) {
            process = launch();
        }
        send(String.join(" ", job.name(), applicationId, output, String.join(" ", inputs)));
    }

    private Process launch() throws LoadFailure {
        List<String> command = JavaProgram.java();
        command.addAll(List.of(HEAP_OPTION, "--enable-native-access=ALL-UNNAMED"));
        // RocksDB unpacks its native library there, and a killed process does not delete it.
        command.add("-Djava.io.tmpdir=" + directory);
        command.add("-Dorg.slf4j.simpleLogger.log.io.splashdam=warn");
        JavaProgram.addOptions(command, OPTIONS_VARIABLE);
        command.addAll(List.of("-cp", library.classPath(), library.mainClass()));
        command.add(settingsFile().toString());
        try {
            Process started = workspace.start(new ProcessBuilder(command).redirectErrorStream(true));
            var reader = new Thread(() -> follow(started), "perf-application-output");
            reader.setDaemon(true);
            reader.start();
            return started;
        } catch (IOException e) {
            throw new LoadFailure("cannot start the process for " + library.name() + ": " + e.getMessage(), e);
        }
    }

    private void follow(Process started) {
        String lastLine = "";
        try (BufferedReader lines = started.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.equals(TopologyProgram.RUNNING) && runningSinceNs.isEmpty()) {
                    runningSinceNs = OptionalLong.of(System.nanoTime());
                } else if (line.equals(TopologyProgram.ENDED)) {
                    hasEnded = true;
                } else if (line.equals(TopologyProgram.STOPPED)) {
                    stops.release();
                } else if (line.startsWith(TopologyProgram.FAILED)) {
                    failure.compareAndSet(null, line.substring(TopologyProgram.FAILED.length()));
                } else if (!line.startsWith("\t")) {
                    lastLine = line;
                }
            }
        } catch (IOException e) {
            lastLine = e.toString();
        }
        failure.compareAndSet(null, "its process has ended; its last output was: " + lastLine);
        stops.release();
    }

    private void send(String line) throws LoadFailure {
        try {
            OutputStream commands = Objects.requireNonNull(process).getOutputStream();
            commands.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            commands.flush();
        } catch (IOException e) {
            requireNoFailure();
            throw new LoadFailure("the process for " + library.name() + " has ended", e);
        }
    }

    @Override
    public OptionalLong runningSinceNs() throws LoadFailure {
        requireNoFailure();
        return runningSinceNs;
    }

    @Override
    public boolean hasEnded() {
        return hasEnded;
    }

    private void requireNoFailure() throws LoadFailure {
        String reason = failure.get();
        if (reason != null) {
            throw new LoadFailure("the application on " + library.name() + " has failed: " + reason, null);
        }
    }

    @Override
    public ProcessFigures usage() {
        return process == null ? new ProcessFigures(0, 0, 0) : ProcessFigures.of(process.pid());
    }

    /** Returns the part of the CPU time that Java's compilers have used, or 0 if it is unknown. */
    public long compilerCpuNs() {
        return process == null ? 0 : ProcessFigures.compilerCpuNs(process.pid());
    }

    @Override
    public void stop() throws LoadFailure {
        send("stop");
        try {
            if (!stops.tryAcquire(STOP_TIMEOUT_S, TimeUnit.SECONDS)) {
                failure.compareAndSet(null, "it did not close within " + STOP_TIMEOUT_S + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LoadFailure("the run was interrupted", e);
        }
        requireNoFailure();
    }

    @Override
    public void close() {
        if (process != null) {
            Workspace.kill(process);
        }
        Workspace.delete(directory);
    }
}
