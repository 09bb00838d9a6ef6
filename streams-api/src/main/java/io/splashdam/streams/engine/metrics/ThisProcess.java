package io.splashdam.streams.engine.metrics;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names this process in reports. */
public final class ThisProcess {
    public static final String HOST = hostName(Path.of("/proc/sys/kernel/hostname"), System.getenv("COMPUTERNAME"));

    /** A text such as {@code shop-1, pid 4711}. */
    public static final String NAME = HOST + ", pid " + ProcessHandle.current().pid();

    private ThisProcess() {}

    /** {@code InetAddress.getLocalHost} would wait for a name server. */
    static String hostName(Path ofLinux, @Nullable String ofWindows) {
        try (Stream<String> lines = Files.lines(ofLinux)) {
            return lines.findFirst().orElse("localhost");
        } catch (IOException e) {
            return ofWindows != null ? ofWindows : askUname();
        }
    }

    private static String askUname() {
        var uname = new ProcessBuilder("uname", "-n").redirectError(ProcessBuilder.Redirect.DISCARD);
        try (BufferedReader output = uname.start().inputReader()) {
            return Objects.requireNonNullElse(output.readLine(), "localhost");
        } catch (IOException e) {
            return "localhost";
        }
    }
}
