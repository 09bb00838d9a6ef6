package io.splashdam.app.guide;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Runs the examples of pages, and prints their results. The exit code is 1 if a page shows other results. */
public final class Examples {
    private Examples() {}

    public static void main(String[] pages) throws IOException, InterruptedException {
        if (pages.length == 0) {
            System.err.println("Name pages or their sections, such as docs/guides/dsl/windows.md#session-windows");
            System.exit(2);
        }
        Path scratch = Files.createTempDirectory("splashdam-examples");
        int exitCode = process(List.of(pages), scratch).inheritIO().start().waitFor();
        Utils.delete(scratch.toFile());
        System.exit(exitCode);
    }

    /** Prepares a JVM in an empty directory, because examples write files with relative paths. */
    public static ProcessBuilder process(List<String> pages, Path scratch) throws IOException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-cp", classPath));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of("-Dfile.encoding=UTF-8", "-Djava.io.tmpdir=" + scratch, Runner.class.getName()));
        pages.forEach(page -> command.add(new File(page).getAbsolutePath()));
        return new ProcessBuilder(command)
                .directory(Files.createDirectory(scratch.resolve("work")).toFile());
    }
}
