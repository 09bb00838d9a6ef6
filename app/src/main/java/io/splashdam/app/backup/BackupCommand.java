package io.splashdam.app.backup;

import io.splashdam.app.stopped.DataFormat;
import io.splashdam.broker.backup.Backup;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code splashdam backup}: copies a data directory while its broker runs, or while it is stopped. */
@Command(
        name = "backup",
        description = {
            "Copy a broker's data to a new folder: topics with their settings, records, groups and transactions.",
            "The broker may be running. The copy shows all partitions at the same moment."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam backup --data /var/lib/splashdam /mnt/backup/monday",
            "  splashdam backup --data /var/lib/splashdam /mnt/backup/$(date +%%F) -o json",
            "",
            "Run it on the broker's machine as the broker's user. `splashdam restore` makes a data directory of the"
                    + " copy."
        })
public final class BackupCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "TARGET", description = "The folder of the backup. It must not exist yet, or be empty.")
    private Path target = Path.of("");

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** Creates the command, which prints to the given terminal. */
    public BackupCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Path from = data.directory();
        DataFormat.check(from);
        Duration limit = Duration.ofMillis(timeout.ms());
        var report = new CopyReport(terminal);
        return report.run(() -> Backup.take(from, target, limit, report), "backed up", from, target, output);
    }
}
