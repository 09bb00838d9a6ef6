package io.splashdam.streams.engine.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Names this process in reports. */
public final class ThisProcess {
    public static final String HOST = hostName();

    /** A text such as {@code shop-1, pid 4711}. */
    public static final String NAME = HOST + ", pid " + ProcessHandle.current().pid();

    private ThisProcess() {}

    /** {@code InetAddress.getLocalHost} would wait for a name server. */
    private static String hostName() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/sys/kernel/hostname"))) {
            return lines.findFirst().orElse("localhost");
        } catch (IOException e) {
            return System.getenv().getOrDefault("COMPUTERNAME", "localhost");
        }
    }
}
