package io.splashdam.app.backup;

import io.splashdam.broker.backup.BackupException;
import io.splashdam.broker.backup.Progress;
import io.splashdam.broker.backup.Summary;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.storage.UnavailableException;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Locale;
import java.util.function.Supplier;

/** Prints the progress of a copy on standard error, once a second, and its result on standard output. */
final class CopyReport implements Progress {
    private static final long INTERVAL_NS = 1_000_000_000;

    private final Terminal terminal;
    private final long startNs = System.nanoTime();
    private long printedNs = startNs;

    /** What the commands do. */
    interface Copying {
        Summary run() throws IOException;
    }

    /** The result, as JSON shows it. */
    record Result(String from, String to, int files, long bytes, long reusedBytes, long ms) {}

    CopyReport(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void copied(long bytes, long totalBytes) {
        show(() -> "processed " + mib(bytes) + " of " + mib(totalBytes));
    }

    @Override
    public void note(String line) {
        terminal.err().println(line);
    }

    /** Prints a line of progress, if one is due. */
    void show(Supplier<String> line) {
        long nowNs = System.nanoTime();
        if (nowNs - printedNs >= INTERVAL_NS) {
            printedNs = nowNs;
            note(line.get());
        }
    }

    /** @param to empty if nothing is written */
    int run(Copying copying, String done, String from, String to, OutputOptions output) {
        String failed = from + (to.isEmpty() ? " could not be read: " : " could not be copied to " + to + ": ");
        Summary copied;
        try {
            copied = copying.run();
        } catch (BackupException e) {
            throw new CommandFailure(exitCode(e.reason()), String.valueOf(e.getMessage()), "");
        } catch (UnavailableException e) {
            throw new CommandFailure(ExitCode.UNREACHABLE, failed + e.getMessage(), "run the same command again");
        } catch (FileSystemException e) {
            throw new CommandFailure(ExitCode.FAILED, failed + FailureText.of(e), "check permissions and free space");
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, failed + e.getMessage(), "");
        }
        long ms = (System.nanoTime() - startNs) / 1_000_000;
        var result = new Result(from, to, copied.files(), copied.bytes(), copied.reusedBytes(), ms);
        String reused = copied.reusedBytes() == 0 ? "" : " (" + mib(copied.reusedBytes()) + " reused)";
        terminal.out()
                .println(
                        output.isJson()
                                ? Json.line(result)
                                : done + " " + from + (to.isEmpty() ? "" : " to " + to) + ": " + copied.files()
                                        + " files, " + mib(copied.bytes()) + reused + ", in " + ms + " ms");
        return ExitCode.OK.number();
    }

    private static ExitCode exitCode(BackupException.Reason reason) {
        return switch (reason) {
            case NOT_FOUND -> ExitCode.NOT_FOUND;
            case CONFLICT -> ExitCode.CONFLICT;
            case TIMED_OUT -> ExitCode.UNREACHABLE;
            case FAILED -> ExitCode.FAILED;
        };
    }

    private static String mib(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / 1048576.0);
    }
}
