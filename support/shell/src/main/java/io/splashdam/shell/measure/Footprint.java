package io.splashdam.shell.measure;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Holds the resources that a Java process occupies. A value is NaN if it is not available: the heap requires the
 * {@code jcmd} of a JDK, and the counts require {@code /proc}.
 *
 * @param liveHeapMb the size of the reachable objects in units of 10⁶ bytes
 */
public record Footprint(double liveHeapMb, double residentMb, double fileDescriptors, double threads) {
    /**
     * The Java option that the measured process needs for an exact live heap. Without it, a full collection may leave
     * some megabytes of garbage in place. It has no effect on other collections.
     */
    public static final String EXACT_HEAP_OPTION = "-XX:MarkSweepDeadRatio=0";

    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    /** Measures a process. This causes a full garbage collection in it, and takes some tenths of a second. */
    public static Footprint of(long pid) throws IOException, InterruptedException {
        // These are read first, because the collection closes files and frees buffers that were leaked.
        long residentBytes = ProcessFigures.of(pid).residentBytes();
        double fileDescriptors = countEntries(pid, "fd");
        double threads = countEntries(pid, "task");
        return new Footprint(
                liveHeapBytes(pid) / 1e6,
                residentBytes == 0 ? Double.NaN : residentBytes / 1e6,
                fileDescriptors,
                threads);
    }

    /** Returns the size of the files in a directory, in units of 10⁶ bytes. Files may be deleted meanwhile. */
    public static double diskMb(Path directory) {
        return bytesIn(directory.toFile()) / 1e6;
    }

    private static long bytesIn(File file) {
        File[] children = file.listFiles();
        if (children == null) {
            return file.length();
        }
        long bytes = 0;
        for (File child : children) {
            bytes += bytesIn(child);
        }
        return bytes;
    }

    private static double countEntries(long pid, String directory) {
        String[] entries = new File("/proc/" + pid, directory).list();
        return entries == null ? Double.NaN : entries.length;
    }

    private static double liveHeapBytes(long pid) throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        if (!Files.isExecutable(jcmd)) {
            return Double.NaN;
        }
        // A process cannot read its own histogram from a pipe: Java 25 writes it while all threads are stopped.
        Path output = Files.createTempFile("splashdam-heap-", ".txt");
        try {
            new ProcessBuilder(jcmd.toString(), "-J-XX:TieredStopAtLevel=1", String.valueOf(pid), "GC.class_histogram")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start()
                    .waitFor();
            Matcher total = HISTOGRAM_TOTAL.matcher(Files.readString(output, StandardCharsets.ISO_8859_1));
            return total.find() ? Double.parseDouble(total.group(1)) : Double.NaN;
        } finally {
            Files.delete(output);
        }
    }
}
