package io.splashdam.perf.compare;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Describes the machine of a comparison, without anything that identifies it.
 *
 * @param fileSystem the type of the file system with the brokers' data
 */
public record Machine(String processor, int cores, long memoryBytes, String system, String fileSystem, String java) {

    /** Describes this machine and the file system of a directory. */
    public static Machine current(Path directory) throws IOException {
        return new Machine(
                processorName(),
                Runtime.getRuntime().availableProcessors(),
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize(),
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                Files.getFileStore(directory).type(),
                System.getProperty("java.vm.name") + " " + Runtime.version());
    }

    private static String processorName() throws IOException {
        Path file = Path.of("/proc/cpuinfo");
        return (Files.isReadable(file) ? Files.readString(file) : "")
                .lines()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(System.getProperty("os.arch"));
    }
}
