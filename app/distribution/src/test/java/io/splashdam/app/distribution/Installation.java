package io.splashdam.app.distribution;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The folder that {@code mvn package} has made, used as a user does who has unpacked the archive. */
final class Installation {
    static final Path ROOT = Path.of(System.getProperty("installation"));

    private Installation() {}

    /** Starts {@code bin/splashdam} in {@code directory}, where the file {@code errors} gets its standard error. */
    static Process start(Path directory, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(ROOT.resolve("bin/splashdam").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("errors").toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("MAVEN", "/there/is/no/maven");
        // Without a class archive: making one takes longer than the tests.
        builder.environment().put("SPLASHDAM_NO_BUILD", "1");
        return builder.start();
    }
}
