package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.move.MoveOperation;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.PropertiesFile;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements the command {@code move}. */
@Command(
        name = "move",
        description = {
            "Move a stopped pipeline to a cluster of Splashdam or Apache Kafka.",
            "Shows the steps, and takes them with --execute. The pipeline keeps its history, its state and its targets,"
                    + " and then runs with --bootstrap. Stop its producers first.",
            "--embedded or --bootstrap names the log that the pipeline leaves.",
            ""
        })
public final class MoveCommand extends PipelineCommand {
    @Option(names = "--to", required = true, paramLabel = "HOST:PORT", description = "The cluster to move to.")
    private String address = "";

    @Option(
            names = "--to-config",
            paramLabel = "FILE",
            description = "A client.properties with the TLS settings and credentials for that cluster.")
    private @Nullable Path clientFile;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "The replicas of each topic that declares none (default: that of the cluster).")
    private @Nullable Short replicationFactor;

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "Also move a topic that the pipeline does not name. Repeatable.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--skip-group",
            paramLabel = "ID",
            description = "Do not move this group of another program, and only show its new offsets. Repeatable.")
    private List<String> skippedGroups = new ArrayList<>();

    @Option(names = "--execute", description = "Execute the move. It can be repeated after a failure.")
    private boolean isExecuted;

    @Mixin
    private Maintenance maintenance = new Maintenance();

    public MoveCommand(Terminal terminal, PipelineOrigin origin) {
        super(
                terminal,
                origin,
                "--to kafka:9092",
                "--to kafka:9093 --to-config client.properties --replication-factor 3 --execute");
    }

    @Override
    void execute() {
        PipelineDefinition definition = define(maintenance.log(), Map.of());
        ResetReport report = maintenance.onCluster(destination(), cluster -> {
            var operation =
                    new MoveOperation(cluster, new TreeSet<>(topics), new TreeSet<>(skippedGroups), !isExecuted);
            return maintenance.onPipeline(terminal, operation, definition);
        });
        if (isExecuted || !report.hasChanges()) {
            terminal.err().println("the move is complete; start the pipeline with --bootstrap " + address);
        } else {
            terminal.err().println("nothing was changed; add --execute to move");
        }
    }

    private ConnectOptions destination() {
        Map<String, String> settings = new TreeMap<>();
        if (clientFile != null) {
            settings.putAll(PropertiesFile.read(clientFile, "check --to-config"));
        }
        if (replicationFactor != null) {
            settings.put("replication.factor", replicationFactor.toString());
        }
        var options = ConnectOptions.to(address, settings).withoutStoredSettings();
        try {
            options.requireListener();
        } catch (CommandFailure e) {
            // The usual remedies name the options of the old log.
            String cause = String.valueOf(e.getMessage()).replaceFirst("; [^;]*$", "");
            throw new CommandFailure(e.exitCode(), cause, "check --to and --to-config");
        }
        return options;
    }
}
