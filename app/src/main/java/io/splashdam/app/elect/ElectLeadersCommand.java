package io.splashdam.app.elect;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.PartitionsFile;
import io.splashdam.shell.Polling;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam elect-leaders}, with the options of {@code kafka-leader-election} (KIP-460). */
@Command(
        name = "elect-leaders",
        description = "Move leaderships back to the preferred replicas, or force a leader for offline partitions.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam elect-leaders",
            "  splashdam elect-leaders --topic 'orders.*' --dry-run",
            "  splashdam elect-leaders --election-type unclean --topic orders --partition 0",
            "",
            "File format: " + ElectLeadersCommand.EXAMPLE,
            "Exit code 1: a partition needs an election, but has no replica that can be elected."
        })
public final class ElectLeadersCommand implements Callable<Integer> {
    static final String EXAMPLE = "{\"partitions\": [{\"topic\": \"t\", \"partition\": 0}]}";

    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = "--election-type",
            paramLabel = "TYPE",
            description = "preferred (the default), or unclean, which can lose acknowledged records.")
    private ElectionType type = ElectionType.PREFERRED;

    @Option(
            names = {"--topic", "-t"},
            paramLabel = "PATTERN",
            description = "Name or regular expression. Repeatable.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = {"--partition", "-p"},
            split = ",",
            paramLabel = "N",
            description = "Only these partitions of the topics.")
    private List<Integer> numbers = new ArrayList<>();

    @Option(
            names = "--all-topic-partitions",
            description = "All partitions. This is the default for preferred elections.")
    private boolean all;

    @Option(names = "--path-to-json-file", paramLabel = "FILE", description = "JSON file with partitions.")
    private @Nullable Path file;

    @Option(
            names = "--dry-run",
            description =
                    "Only show which leaders would change. After an unclean election, a longer log may take over.")
    private boolean dryRun;

    /** Creates the command. */
    public ElectLeadersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        validate();
        ElectionReport report;
        try (Admin admin = connect.admin(timeout.ms(), timeout.requestMs());
                var polling = new Polling(terminal)) {
            var cluster = new ClusterReader(admin, connect.bootstrap());
            var election = new Election(cluster, type, selected(cluster));
            report = dryRun ? election.predict() : election.run(polling);
        }
        if (output.isJson()) {
            terminal.out().println(Json.line(report));
        } else {
            report.print(terminal.out());
        }
        if (!report.failed().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "no leader can be elected for " + Words.examples(report.failed()),
                    "`splashdam cluster` shows the brokers that are down or behind");
        }
        return ExitCode.OK.number();
    }

    private void validate() {
        long selections = Stream.of(all, file != null, !topics.isEmpty())
                .filter(given -> given)
                .count();
        String remedy = "use one of --topic, --path-to-json-file and --all-topic-partitions";
        if (selections > 1) {
            throw CommandFailure.usage("partitions are selected in several ways", remedy);
        }
        if (selections == 0 && type == ElectionType.UNCLEAN && !dryRun) {
            throw CommandFailure.usage("an unclean election can lose records, so its partitions must be named", remedy);
        }
        if (topics.isEmpty() && !numbers.isEmpty()) {
            throw CommandFailure.usage("--partition requires a topic", "add --topic NAME");
        }
    }

    private Map<TopicPartition, PartitionState> selected(ClusterReader cluster) {
        Set<String> names = cluster.topics(topics);
        var partitions = cluster.partitions(names);
        if (file == null && numbers.isEmpty()) {
            return partitions;
        }
        Set<TopicPartition> named = new LinkedHashSet<>();
        names.forEach(name -> numbers.forEach(number -> named.add(new TopicPartition(name, number))));
        if (file != null) {
            named.addAll(new PartitionsFile(file, EXAMPLE).partitions().keySet());
        }
        partitions.keySet().retainAll(named);
        named.removeAll(partitions.keySet());
        if (!named.isEmpty()) {
            throw CommandFailure.notFound(
                    "there is no partition " + Words.examples(named),
                    "`splashdam topics --describe` shows all partitions");
        }
        return partitions;
    }
}
