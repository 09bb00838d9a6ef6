package io.splashdam.server.kill;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A broker in a JVM of its own, which can be killed without warning. */
public final class BrokerProcess implements AutoCloseable {
    private final Process process;
    private final BufferedReader output;

    private BrokerProcess(Process process) {
        this.process = process;
        this.output = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    }

    /**
     * The main method of the child process: opens the directory, listens, prints that it is ready, and waits until it
     * is stopped.
     */
    public static void main(String[] args) throws Exception {
        Splashdam splashdam = Splashdam.open(Path.of(args[0]), Map.of("journal.bytes", args[2]));
        System.out.println("ready " + splashdam.listen(Integer.parseInt(args[1])));
        Thread.currentThread().join();
    }

    /** Starts the JVM without waiting for it to be ready. */
    public static BrokerProcess launch(Path directory, int port, int journalBytes) throws IOException {
        List<String> command = JavaCommand.of(BrokerProcess.class, directory, port, journalBytes);
        return new BrokerProcess(
                new ProcessBuilder(command).redirectErrorStream(true).start());
    }

    /** Waits until the broker has printed that it is ready. */
    public BrokerProcess awaitReady() throws IOException {
        StringBuilder seen = new StringBuilder();
        String line = output.readLine();
        while (line != null && !line.startsWith("ready ")) {
            seen.append(line).append('\n');
            line = output.readLine();
        }
        if (line == null) {
            throw new IOException("Expected the broker to become ready, but it ended:\n" + seen);
        }
        drainInBackground();
        return this;
    }

    private void drainInBackground() {
        Thread drain = new Thread(() -> output.lines().forEach(System.out::println), "broker-output");
        drain.setDaemon(true);
        drain.start();
    }

    /** Kills the process with SIGKILL. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            throw new IllegalStateException("Expected the broker to be dead after kill -9");
        }
    }

    @Override
    public void close() throws InterruptedException {
        kill();
    }
}
