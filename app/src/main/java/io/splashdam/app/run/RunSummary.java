package io.splashdam.app.run;

import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.connect.runtime.ConnectorStatus;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Table;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.metrics.AppMeter.Totals;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reports what the applications of this process have done with their records, after they have stopped. */
record RunSummary(List<KafkaStreams> apps) {
    /** Prints a row for each application. Saved records and dead letters are not lost, so they are counted apart. */
    void print(PrintStream out) {
        Table table = new Table("APPLICATION", "READ", "WRITTEN", "SAVED", "DROPPED");
        for (KafkaStreams app : apps) {
            ProcessorTopology topology = app.unwrap(Lifecycle.class).topology();
            long read = received(
                    app,
                    node -> node instanceof SourceNode source
                            && source.topics().stream().noneMatch(topology::isRepartition));
            long written =
                    received(app, node -> node instanceof SinkNode sink && !topology.isRepartition(sink.topic()));
            long deadLetters = dropped(app, cause -> cause == Cause.DEAD_LETTER);
            long lost = dropped(app, cause -> cause != Cause.DEAD_LETTER && cause != Cause.LATE_FOR_SOME_WINDOWS);
            table.row(id(app), read, written, sum(app.savedRecords().stream()) + deadLetters, lost);
        }
        if (!table.isEmpty()) {
            table.print(out);
        }
    }

    /**
     * @throws CommandFailure if input was deleted before it was read, or an operator has dropped more than {@code
     *     late.records.max.percent} of its records
     */
    void expectComplete(List<ConnectorStatus> connectors) {
        List<String> losses = new ArrayList<>();
        for (KafkaStreams app : apps) {
            totals(app)
                    .forEach((node, sums) -> app.unwrap(Lifecycle.class)
                            .context()
                            .lateLoss(node, sums.records())
                            .ifPresent(text -> losses.add(id(app) + ": " + text)));
            app.droppedRecords().stream()
                    .filter(each -> each.cause() == Cause.DELETED)
                    .forEach(each -> losses.add(id(app) + ": " + each));
        }
        connectors.stream()
                .filter(each -> each.missed() > 0)
                .forEach(each -> losses.add(each.name() + ": " + ConnectorReport.describeMissed(each.missed())));
        if (!losses.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, "the results are incomplete. " + String.join(".\n", losses), "");
        }
    }

    private static long received(KafkaStreams app, Predicate<TopologyNode> isCounted) {
        Map<String, Totals> totals = totals(app);
        return app.unwrap(Lifecycle.class).topology().subTopologies().stream()
                .flatMap(part -> part.nodes().stream())
                .filter(isCounted)
                .mapToLong(node -> totals.getOrDefault(node.name(), Totals.NONE).records())
                .sum();
    }

    private static long dropped(KafkaStreams app, Predicate<Cause> isCounted) {
        return sum(app.droppedRecords().stream().filter(each -> isCounted.test(each.cause())));
    }

    private static long sum(Stream<DroppedRecords> counts) {
        return counts.mapToLong(DroppedRecords::count).sum();
    }

    private static Map<String, Totals> totals(KafkaStreams app) {
        return new TreeMap<>(
                app.unwrap(Lifecycle.class).context().metrics().meter().totals());
    }

    private static String id(KafkaStreams app) {
        return app.unwrap(Lifecycle.class).context().settings().applicationId();
    }
}
