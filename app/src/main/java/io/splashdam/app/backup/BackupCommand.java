package io.splashdam.app.backup;

import io.splashdam.app.stopped.DataFormat;
import io.splashdam.broker.backup.Backup;
import io.splashdam.broker.backup.Restore;
import io.splashdam.broker.backup.remote.RemoteBackup;
import io.splashdam.broker.storage.Location;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code splashdam backup}: copies a running cluster or a data directory, or verifies a copy. */
@Command(
        name = "backup",
        description = {
            "Copy a running cluster (--bootstrap) or a single node's directory (--data) to a new folder.",
            "The copy has topics, settings, groups, transactions, schemas, users and ACLs, all at the same moment."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam backup --bootstrap node1:9092 /mnt/backup/monday",
            "  splashdam backup --bootstrap node1:9092 --base /mnt/backup /mnt/backup/$(date +%%F) -o json",
            "  splashdam backup --data /var/lib/splashdam /mnt/backup/monday",
            "  splashdam backup --verify /mnt/backup/monday",
            "",
            "SPLASHDAM_BOOTSTRAP alone does not select a cluster; without --bootstrap, the command copies a directory.",
            "--bootstrap requires ALTER on the cluster. With --data, run the command as the broker's user."
        })
public final class BackupCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            paramLabel = "TARGET",
            description = "The folder of the backup, or s3://BUCKET/PREFIX. It must not exist yet, or be empty.")
    private Location target = Location.of(Path.of(""));

    @Option(
            names = "--base",
            paramLabel = "DIR",
            description =
                    "Copy only what this backup lacks, or the newest backup in this folder. It can be deleted later.")
    private @Nullable Location base;

    @Option(
            names = "--verify",
            description = "Compare the existing backup TARGET with its checksums, and change nothing.")
    private boolean verifies;

    @Spec
    private @Nullable CommandSpec command;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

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
        var report = new CopyReport(terminal);
        String to = target.toString();
        boolean isRemote = DataOption.selectsBrokers(command);
        if (verifies && isRemote) {
            throw CommandFailure.usage("--verify only reads an existing backup", "run it with the folder alone");
        }
        if (verifies) {
            DataFormat.checkBackup(target);
            return report.run(() -> Restore.verify(target, path -> true, report), "verified", to, "", output);
        }
        if (isRemote) {
            try (var brokers = new NetworkBrokers(connect, timeout)) {
                return report.run(
                        () -> RemoteBackup.take(brokers, target, base, report),
                        "backed up",
                        connect.bootstrap(),
                        to,
                        output);
            }
        }
        Path from = data.directory();
        DataFormat.check(from);
        Duration limit = Duration.ofMillis(timeout.ms());
        return report.run(() -> Backup.take(from, target, limit, report), "backed up", from.toString(), to, output);
    }
}
