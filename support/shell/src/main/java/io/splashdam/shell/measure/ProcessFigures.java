package io.splashdam.shell.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Holds the resource usage of a process since its start, as reported by the kernel. The written bytes are zero if the system
 * has no {@code /proc}. All values are zero if the process has ended.
 *
 * @param cpuNs user and system time
 * @param residentBytes the current resident memory
 * @param writtenBytes bytes that the process has written to block devices
 */
public record ProcessFigures(long cpuNs, long residentBytes, long writtenBytes) {
    /** The unit of CPU times in {@code /proc/PID/stat} is 1/100 s on all supported platforms. */
    private static final long NS_PER_TICK = 10_000_000L;

    private static final int FIELDS_BEFORE_USER_TIME = 11;

    /** Returns the usage of this process. */
    public static ProcessFigures ofThisProcess() {
        var now = of(ProcessHandle.current().pid());
        long exactNs = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toNanos)
                .orElse(now.cpuNs());
        return new ProcessFigures(Math.max(exactNs, now.cpuNs()), now.residentBytes(), now.writtenBytes());
    }

    /** Returns the usage of another process. */
    public static ProcessFigures of(long pid) {
        return of(pid, Path.of("/proc"));
    }

    static ProcessFigures of(long pid, Path proc) {
        if (!Files.isDirectory(proc)) {
            long cpuNs = ProcessHandle.of(pid)
                    .flatMap(process -> process.info().totalCpuDuration())
                    .map(Duration::toNanos)
                    .orElse(0L);
            return new ProcessFigures(cpuNs, ResidentMemory.bytesOf(pid), 0);
        }
        Path process = proc.resolve(String.valueOf(pid));
        return new ProcessFigures(
                cpuNs(read(process.resolve("stat"))),
                field(read(process.resolve("status")), "VmRSS:") * 1024,
                field(read(process.resolve("io")), "write_bytes:"));
    }

    /** Returns the CPU time of the compiler threads that a Java process has now. */
    public static long compilerCpuNs(long pid) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(pid), "task"))) {
            return threads.map(thread -> read(thread.resolve("stat")))
                    .filter(stat -> stat.contains(" CompilerThre"))
                    .mapToLong(ProcessFigures::cpuNs)
                    .sum();
        } catch (IOException e) {
            return 0;
        }
    }

    /** Parses the CPU time. The process name in parentheses may contain spaces, so the fields are counted after it. */
    static long cpuNs(String stat) {
        int name = stat.lastIndexOf(')');
        if (name < 0) {
            return 0;
        }
        String[] fields = stat.substring(name + 2).split(" ", -1);
        long ticks =
                Long.parseLong(fields[FIELDS_BEFORE_USER_TIME]) + Long.parseLong(fields[FIELDS_BEFORE_USER_TIME + 1]);
        return ticks * NS_PER_TICK;
    }

    static long field(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length()).replaceAll("\\D", "")))
                .findFirst()
                .orElse(0);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "";
        }
    }
}
