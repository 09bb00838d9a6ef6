package io.splashdam.broker.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a command with directories that are mounted read-only. Permissions would not stop root, and give another error. */
public final class ReadOnlyMounts {
    private static final String SCRIPT =
            "while [ \"$1\" != -- ]; do mount --bind -o ro \"$1\" \"$1\" || exit; shift; done; shift; exec \"$@\"";

    private ReadOnlyMounts() {}

    /** Skips the test if this system does not let a process have mounts of its own. */
    public static void assumeAvailable(Path anyDirectory) throws InterruptedException {
        boolean isAvailable;
        try {
            isAvailable = new ProcessBuilder(around(List.of(anyDirectory), List.of("true")))
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            isAvailable = false;
        }
        assumeTrue(isAvailable, "requires unshare, and user namespaces of Linux");
    }

    /** Returns a command that mounts the directories, and then replaces itself with the given command. */
    public static List<String> around(List<Path> directories, List<String> command) {
        List<String> all = new ArrayList<>(List.of("unshare", "--map-root-user", "--mount", "sh", "-c", SCRIPT, "sh"));
        directories.forEach(directory -> all.add(directory.toString()));
        all.add("--");
        all.addAll(command);
        return all;
    }
}
