package io.splashdam.app.backup;

import io.splashdam.app.stopped.DataFormat;
import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.backup.Restore;
import io.splashdam.broker.backup.Summary;
import io.splashdam.broker.backup.remote.BackedUpTopic;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.storage.Location;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code splashdam restore}: makes a data directory of a backup, or produces one of its topics. */
@Command(
        name = "restore",
        description = {
            "Copy a backup into an empty data directory, and compare every file with its checksum.",
            "Then start a broker there, with the settings that it had. Everything written after the backup is lost.",
            "The broker can grow into a cluster. With --topic, one topic is restored into a running cluster instead."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam restore --data /var/lib/splashdam /mnt/backup/monday",
            "  splashdam restore --bootstrap node1:9092 --topic orders /mnt/backup/monday",
            "  splashdam restore --data ./trial /mnt/backup/monday && splashdam broker --data ./trial --listen"
                    + " 127.0.0.1:9192"
        })
public final class RestoreCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            paramLabel = "BACKUP",
            description = "The folder that `splashdam backup` has made, on a disk or in a bucket.")
    private Location backup = Location.of(Path.of(""));

    @Option(
            names = {"--topic", "-t"},
            paramLabel = "NAME",
            description = "Restore only this topic, with its settings. Its committed records get new offsets.")
    private @Nullable String topic;

    @Option(names = "--as", paramLabel = "NAME", description = "Another name for the restored topic.")
    private @Nullable String newName;

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Spec
    private @Nullable CommandSpec command;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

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
        DataFormat.checkBackup(backup);
        Path to = data.directory();
        var report = new CopyReport(terminal);
        if (DataOption.selectsBrokers(command) || newName != null) {
            String name = topic;
            if (name == null) {
                throw CommandFailure.usage(
                        "a running cluster takes one topic at a time",
                        "add --topic, or restore everything with --data");
            }
            String target = Objects.requireNonNullElse(newName, name);
            return report.run(() -> restoreTopic(name, target, report), "restored", backup.toString(), target, output);
        }
        return report.run(() -> Restore.run(backup, to, report), "restored", backup.toString(), to.toString(), output);
    }

    private Summary restoreTopic(String name, String target, CopyReport report) throws IOException {
        if (TopicImage.isInternal(target)) {
            throw CommandFailure.usage("'" + target + "' is an internal topic", "restore everything with --data");
        }
        Path scratch = Files.createTempDirectory("splashdam-restore-");
        try {
            return produce(BackedUpTopic.read(backup, name, scratch, report), target, report);
        } finally {
            DurableFiles.deleteTree(scratch);
        }
    }

    private Summary produce(BackedUpTopic source, String target, CopyReport report) throws IOException {
        try (var restore = new TopicRestore(source, target, connect, timeout.ms(), report)) {
            restore.run();
            return source.verified();
        } catch (KafkaException e) {
            throw KafkaFailures.of(e, "restoring to '" + target + "'", connect.bootstrap());
        }
    }
}
