package io.splashdam.perf;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Runs the commands that start brokers in a workspace, and words their failures. */
final class Workspaces {
    private Workspaces() {}

    /** Does the work of a command. */
    interface Work<T> {
        T run(Workspace workspace) throws Exception;
    }

    /** Returns the result of the work, after its workspace below the directory of {@code --dir} was removed. */
    static <T> T run(Path directory, Work<T> work) throws Exception {
        try (Workspace workspace = open(directory.toAbsolutePath())) {
            try {
                return work.run(workspace);
            } catch (Exception e) {
                // Ctrl-C kills the brokers, so any failure after it is only a consequence.
                if (workspace.isClosed()) {
                    throw new CommandFailure(ExitCode.FAILED, "the command was interrupted", "");
                }
                if (e instanceof LoadFailure || e instanceof IOException || e instanceof UncheckedIOException) {
                    throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()), "");
                }
                throw e;
            }
        }
    }

    private static Workspace open(Path directory) {
        try {
            return Workspace.in(directory);
        } catch (IOException e) {
            throw CommandFailure.usage("cannot create a directory in " + directory, "choose another with --dir");
        }
    }
}
