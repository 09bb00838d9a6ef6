package io.splashdam.app.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** The folder that {@code mvn package} has made, used as a user does who has unpacked the archive. */
final class Installation {
    static final Path ROOT = Path.of(System.getProperty("installation"));

    private static final int USER_ID = 54_321;
    private static final List<String> AS_USER =
            List.of("setpriv", "--reuid=" + USER_ID, "--regid=" + USER_ID, "--clear-groups");
    private static final boolean CAN_CHANGE_USER = canChangeUser();

    private Installation() {}

    /** Starts {@code bin/splashdam} in {@code directory}, where the file {@code errors} gets its standard error. */
    static Process start(Path directory, String... arguments) throws IOException {
        return start(directory, List.of(ROOT.resolve("bin/splashdam").toString()), arguments);
    }

    /**
     * Starts the launcher of {@code root}. If the tests run as root, the process gets a user without an account, as in a
     * container. This requires {@code setpriv}, and an installation and a JDK that all users can read.
     */
    static Process startUnprivileged(Path root, Path directory, String... arguments) throws IOException {
        // These runs end before the second compiler pays off.
        List<String> launcher = new ArrayList<>(List.of("env", "SPLASHDAM_JAVA_OPTS=-XX:TieredStopAtLevel=1"));
        if (CAN_CHANGE_USER) {
            Files.setAttribute(directory, "unix:uid", USER_ID);
            launcher.addAll(AS_USER);
        }
        launcher.add(root.resolve("bin/splashdam").toString());
        return start(directory, launcher, arguments);
    }

    static void copyLauncherTo(Path bin) throws IOException {
        for (String name : List.of("splashdam", "java-options")) {
            Files.copy(ROOT.resolve("bin").resolve(name), bin.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private static boolean canChangeUser() {
        List<String> command = new ArrayList<>(AS_USER);
        command.addAll(List.of("test", "-r", ROOT + "/lib", "-a", "-r", System.getProperty("java.home")));
        try {
            return new ProcessBuilder(command).start().onExit().join().exitValue() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    private static Process start(Path directory, List<String> launcher, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(launcher);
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
