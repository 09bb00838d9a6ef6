package io.splashdam.app.history;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.broker.history.HistoryLine;
import io.splashdam.broker.history.StateChange;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Progress;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeText;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.Words;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam state-changes}, the counterpart of the StateChangeLogMerger that Kafka had before 4.0. */
@Command(
        name = "state-changes",
        description = "Show one ordered history of brokers, leaders and replicas, from the logs of all brokers.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam state-changes --since PT1H",
            "  splashdam state-changes --topic orders --partition 0 -o json",
            "  splashdam state-changes --logs /mnt/broker3    # with the disk of a dead broker",
            "  splashdam state-changes --offline --logs data1,data2,data3",
            "",
            "The order is that of the metadata log. Times are from the brokers' clocks.",
            "A broker that cannot be read causes a warning, but no failure."
        })
public final class StateChangesCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = {"--topic", "-t"},
            paramLabel = "PATTERN",
            description = "Name or regular expression, also of deleted topics.")
    private @Nullable Pattern topic;

    @Option(
            names = {"--partition", "--partitions", "-p"},
            split = ",",
            paramLabel = "N",
            description = "Only these partitions of the topics.")
    private List<Long> numbers = new ArrayList<>();

    @Option(
            names = {"--since", "--start-time"},
            paramLabel = "TIME",
            description = "Earliest time: a date, ms, or PT1H for an hour ago.")
    private @Nullable String since;

    @Option(
            names = {"--until", "--end-time"},
            paramLabel = "TIME",
            description = "Latest time.")
    private @Nullable String until;

    @Option(
            names = "--logs",
            split = ",",
            paramLabel = "PATH",
            description = "Also read these data directories, or copies of their directory state-changes.")
    private List<Path> logs = new ArrayList<>();

    @Option(names = "--offline", description = "Read only --logs, and connect to no broker.")
    private boolean offline;

    /** The document of {@code -o json}. */
    record Result(List<EventRow> events, List<String> warnings) {}

    /** Creates the command. */
    public StateChangesCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Instant from = since == null ? Instant.MIN : TimeText.ofOption("--since", since, InstantSource.system());
        Instant to = until == null ? Instant.MAX : TimeText.ofOption("--until", until, InstantSource.system());
        validate(from, to);
        var sources = new Sources(this::isSelected);
        logs.forEach(sources::read);
        if (!offline) {
            readBrokers(sources);
        }
        sources.warnings().forEach(terminal.err()::println);
        List<Timeline.Event> events = Timeline.merge(sources.lines()).stream()
                .filter(event -> !event.first().time().isBefore(from)
                        && !event.first().time().isAfter(to))
                .toList();
        if (output.isJson()) {
            terminal.out()
                    .println(Json.line(
                            new Result(events.stream().map(EventRow::of).toList(), sources.warnings())));
        } else {
            print(events);
        }
        return ExitCode.OK.number();
    }

    private void validate(Instant from, Instant to) {
        if (from.isAfter(to)) {
            throw CommandFailure.usage("--since " + since + " is after --until " + until, "exchange them");
        }
        if (offline && logs.isEmpty()) {
            throw CommandFailure.usage("--offline has nothing to read", "add --logs PATH");
        }
        if (topic == null && !numbers.isEmpty()) {
            throw CommandFailure.usage("--partition requires a topic", "add --topic NAME");
        }
    }

    private boolean isSelected(StateChange change) {
        String name = EventRow.topicOf(change);
        return topic == null
                || (name != null
                        && topic.matcher(name).matches()
                        && (numbers.isEmpty() || numbers.contains(EventRow.numberOf(change))));
    }

    private void readBrokers(Sources sources) {
        try (Admin admin = connect.admin(timeout.ms(), timeout.requestMs());
                var requests = new BrokerRequests(connect, timeout.ms())) {
            var progress = new Progress(terminal);
            for (Node broker :
                    new ClusterReader(admin, connect.bootstrap()).brokers().values()) {
                progress.print(() -> "reading the log of broker " + broker.id());
                sources.read(broker, requests);
            }
        } catch (CommandFailure failure) {
            throw logs.isEmpty()
                    ? failure
                    : new CommandFailure(failure.exitCode(), failure.line(), "--offline reads only the files");
        }
    }

    private void print(List<Timeline.Event> events) {
        var table = new Table("TIME", "OFFSET", "EVENT", "SUBJECT", "DETAILS", "LOGGED-BY");
        for (Timeline.Event event : events) {
            HistoryLine line = event.first();
            table.row(
                    EventRow.TIME.format(line.time()),
                    line.metadataOffset(),
                    line.change().kind().text(),
                    line.change().subject(),
                    line.change().details(),
                    Words.ids(event.nodes()));
        }
        if (table.isEmpty()) {
            terminal.out().println("no state changes were found");
        } else {
            table.print(terminal.out());
        }
    }
}
