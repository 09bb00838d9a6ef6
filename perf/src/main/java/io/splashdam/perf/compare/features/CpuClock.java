package io.splashdam.perf.compare.features;

import io.splashdam.shell.measure.ProcessFigures;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sums up the CPU time of this process during the measured parts of one run, with that of the collector and of native
 * threads. On Linux, the time of the JIT compilers is counted apart. Owned by one thread.
 */
final class CpuClock {
    private static final int CLOCK_PROCESS_CPUTIME_ID = 2;

    /** Java and {@code /proc} report the time of a process in steps of 10 ms, which is too coarse for a small input. */
    private static final @Nullable MethodHandle CLOCK_GETTIME =
            System.getProperty("os.name").equals("Linux") ? linkClockGettime() : null;

    /** The last known time of each compiler thread. On a large machine, such threads come and go. */
    private final Map<Path, Long> compilersNs = new HashMap<>();

    private long totalNs;
    private long compilingNs;

    void start() {
        compilingNs -= compilersNs();
        totalNs -= processNs();
    }

    void stop() {
        totalNs += processNs();
        compilingNs += compilersNs();
    }

    /** Adds the time that another process has used. */
    void add(long cpuNs) {
        totalNs += cpuNs;
    }

    /** Returns the time without that of the compilers. */
    long workNs() {
        return totalNs - compilingNs;
    }

    long compilingNs() {
        return compilingNs;
    }

    @SuppressWarnings("restricted")
    private static MethodHandle linkClockGettime() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("clock_gettime"),
                FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
    }

    private static long processNs() {
        if (CLOCK_GETTIME == null) {
            return ProcessFigures.ofThisProcess().cpuNs();
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment time = arena.allocate(ValueLayout.JAVA_LONG, 2);
            CLOCK_GETTIME.invokeExact(CLOCK_PROCESS_CPUTIME_ID, time);
            return time.getAtIndex(ValueLayout.JAVA_LONG, 0) * 1_000_000_000
                    + time.getAtIndex(ValueLayout.JAVA_LONG, 1);
        } catch (Throwable e) {
            throw new IllegalStateException("Expected the CPU time of this process, but clock_gettime has failed", e);
        }
    }

    /** Returns 0 on a system without {@code /proc}. */
    private long compilersNs() {
        try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
            threads.filter(thread -> read(thread.resolve("comm")).contains(" CompilerThre"))
                    .forEach(this::readTime);
            return compilersNs.values().stream().mapToLong(ns -> ns).sum();
        } catch (IOException e) {
            return 0;
        }
    }

    private void readTime(Path thread) {
        String line = read(thread.resolve("schedstat"));
        if (!line.isEmpty()) {
            compilersNs.put(thread, Long.parseLong(line.substring(0, line.indexOf(' '))));
        }
    }

    /** Returns an empty text if the thread has ended. */
    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "";
        }
    }
}
