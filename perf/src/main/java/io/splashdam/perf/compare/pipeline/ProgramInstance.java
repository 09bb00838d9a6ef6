package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.shell.measure.ProcessFigures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Holds one process of a measured program, and the last usage that was read before its exit. Owned by one thread. */
final class ProgramInstance {
    private static final int SHOWN_OUTPUT_LINES = 20;

    private final Process process;
    private final Path output;
    private long cpuNs;
    private long writtenBytes;

    private ProgramInstance(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** Starts a process whose output and errors go to a file. */
    static ProgramInstance start(ProcessBuilder builder, Path output, Workspace workspace) throws IOException {
        return new ProgramInstance(
                workspace.start(builder.redirectErrorStream(true).redirectOutput(output.toFile())), output);
    }

    /** Returns false if the process is still running after the timeout. */
    boolean awaitExit(long timeoutMs) throws InterruptedException {
        return process.waitFor(timeoutMs, TimeUnit.MILLISECONDS);
    }

    /** Reads the usage. Returns the resident memory in bytes, which is 0 after the exit. */
    long sample() {
        if (!process.isAlive()) {
            return 0;
        }
        ProcessFigures now = ProcessFigures.of(process.pid());
        cpuNs = Math.max(cpuNs, now.cpuNs());
        writtenBytes = Math.max(writtenBytes, now.writtenBytes());
        return now.residentBytes();
    }

    long cpuNs() {
        return cpuNs;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    /** Throws an exception with the end of the output if the process has exited with an error. */
    void requireNoFailure() throws IOException {
        if (!process.isAlive() && process.exitValue() != 0) {
            throw new IOException("the program has exited with code " + process.exitValue() + ": " + endOfOutput());
        }
    }

    /** Returns the last lines of the output, without the frames of stack traces. */
    private String endOfOutput() throws IOException {
        List<String> lines = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("\t"))
                .toList();
        return String.join(" / ", lines.subList(Math.max(0, lines.size() - SHOWN_OUTPUT_LINES), lines.size()));
    }

    void killIfAlive() {
        if (process.isAlive()) {
            Workspace.kill(process);
        }
    }
}
