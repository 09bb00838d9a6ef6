package io.splashdam.app.server;

import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.ControlPlaneFactory.RebuildReport;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam rebuild-quorum}, which makes a stopped node the only controller of its cluster. */
@Command(
        name = "rebuild-quorum",
        description = {
            "Make a stopped node the only controller of its cluster, after most controllers were lost for good.",
            "Without --execute, only show what that would do."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam rebuild-quorum --data /var/lib/splashdam",
            "  splashdam rebuild-quorum --data /var/lib/splashdam --execute",
            "",
            "Stop all nodes, and run the command without --execute on each that still has its disk, including brokers.",
            "Choose the node with the highest epoch, and among those the highest offset.",
            "Exit code 5: this node or another controller is still running."
        })
public final class RebuildQuorumCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "The node's data directory.")
    private Path data = Path.of("");

    @Option(names = "--execute", description = "Rebuild the quorum. It is safe to repeat this after a crash.")
    private boolean execute;

    @Mixin
    private OutputOptions output = new OutputOptions();

    /** Creates the command. */
    public RebuildQuorumCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (!Files.isDirectory(data.resolve(ControlPlaneFactory.DIRECTORY))) {
            throw CommandFailure.notFound(
                    "--data " + data + " is not the data directory of a node of a cluster", "check the path");
        }
        RebuildReport report;
        try (var disk = new FileDisk(data.toAbsolutePath().normalize())) {
            report = ControlPlaneFactory.load().rebuildQuorum(disk, execute);
        } catch (IOException | UncheckedIOException e) {
            throw BrokerCommand.failure("", e);
        }
        if (output.isJson()) {
            terminal.out().println(Json.line(report));
        } else {
            print(report);
        }
        return ExitCode.OK.number();
    }

    private void print(RebuildReport report) {
        line("cluster", report.clusterId());
        line(
                "metadata",
                "epoch " + report.epoch() + ", offset " + report.offset() + ", " + report.topics()
                        + " topics, written at " + Instant.ofEpochMilli(report.lastChangeMs()));
        if (report.damage() != null) {
            line("damage", report.damage() + "; " + report.unreadableRecords() + " records are known to be lost");
        }
        String removed = report.removedVoters().isEmpty() ? "" : ", without " + report.removedVoters();
        line("voters", "only node " + report.nodeId() + removed);
        line("lost", "later changes of topics, settings, users, ACLs and in-sync replicas, if there were any");
        if (!report.unknownLogs().isEmpty()) {
            line("set aside", "logs of topics that this metadata lacks: " + Words.examples(report.unknownLogs()));
        }
        if (!report.partitionsOfOthers().isEmpty()) {
            line(
                    "offline",
                    "until another broker returns with its disk: " + Words.examples(report.partitionsOfOthers()));
        }
        terminal.out().println();
        String how = report.isController() ? "" : " with --quorum " + report.nodeId() + "@HOST:PORT";
        terminal.out()
                .println(
                        report.isRebuilt()
                                ? "The quorum is rebuilt. Start this node" + how
                                        + ", then the others that have their disks, and then the empty ones."
                                : "Nothing was changed. If no other node has later metadata, add --execute.");
    }

    private void line(String label, String text) {
        terminal.out().printf("%-11s%s%n", label, text);
    }
}
