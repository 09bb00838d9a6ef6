package io.splashdam.app.backup;

import io.splashdam.app.stopped.DataFormat;
import io.splashdam.broker.backup.Restore;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code splashdam restore}: makes a data directory of a backup. */
@Command(
        name = "restore",
        description = {
            "Copy a backup into an empty data directory, and compare every file with its checksum.",
            "Then start a broker there, with the settings that it had. Everything written after the backup is lost."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam restore --data /var/lib/splashdam /mnt/backup/monday",
            "  splashdam restore --data ./trial /mnt/backup/monday && splashdam broker --data ./trial --listen"
                    + " 127.0.0.1:9192"
        })
public final class RestoreCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "BACKUP", description = "The folder that `splashdam backup` has made.")
    private Path backup = Path.of("");

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    /** Creates the command, which prints to the given terminal. */
    public RestoreCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        DataFormat.check(backup);
        Path to = data.directory();
        var report = new CopyReport(terminal);
        return report.run(() -> Restore.run(backup, to, report), "restored", backup, to, output);
    }
}
