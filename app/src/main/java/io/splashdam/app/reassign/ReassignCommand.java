package io.splashdam.app.reassign;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.console.replicas.Layout;
import io.splashdam.console.replicas.PlanException;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Polling;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.TopicOffsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code splashdam reassign}, with the options of {@code kafka-reassign-partitions} and a planner. */
@Command(
        name = "reassign",
        description = "Move replicas between brokers, or change their number.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam reassign --replication-factor 3",
            "  splashdam reassign --away-from 3 --throttle 50mb",
            "  splashdam reassign --balance --dry-run",
            "  splashdam reassign --generate --topic orders --broker-list 4,5,6 > plan.json",
            "  splashdam reassign --execute --plan plan.json --no-wait",
            "  splashdam reassign --verify --plan plan.json",
            "  splashdam reassign --throttle 200mb",
            "  splashdam reassign --cancel",
            "",
            "Plan: " + PlanFile.EXAMPLE,
            "Ctrl-C only ends the waiting. To continue, repeat the command or use --verify --wait.",
            "Exit code of --verify: 0 complete, 1 the replicas differ from the plan, 5 still running."
        })
public final class ReassignCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Mixin
    private ReassignOptions options = new ReassignOptions();

    /** Creates the command. */
    public ReassignCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        options.validate();
        Map<TopicPartition, List<Integer>> plan = new TreeMap<>(TopicOffsets.BY_NAME);
        if (options.planFile != null) {
            plan.putAll(PlanFile.read(options.planFile));
        }
        List<String> patterns = options.topicPatterns();
        try (Admin admin = connect.admin(timeout.ms(), timeout.requestMs());
                var polling = new Polling(terminal)) {
            var cluster = new ClusterReader(admin, connect.bootstrap());
            Set<String> topics = cluster.topics(patterns);
            Layout layout = polling.get(() -> Layout.read(cluster));
            Predicate<TopicPartition> isSelected = plan::containsKey;
            if (options.planFile == null) {
                isSelected = id -> topics.contains(id.topic());
                layout.running().keySet().stream().filter(isSelected).forEach(id -> plan.put(id, layout.target(id)));
            }
            if (options.goal.isGiven()) {
                plan.putAll(options.goal.toGoal().plan(layout, topics, options.hasTopics()));
            }
            var execution = new Execution(cluster, polling, terminal);
            new Actions(options, layout, execution, isSelected, terminal, this::print).run(layout.moves(plan));
        } catch (PlanException e) {
            throw new CommandFailure(exitCode(e.kind()), String.valueOf(e.getMessage()), e.remedy());
        }
        return ExitCode.OK.number();
    }

    private static ExitCode exitCode(PlanException.Kind kind) {
        return switch (kind) {
            case INVALID -> ExitCode.USAGE;
            case NOT_FOUND -> ExitCode.NOT_FOUND;
            case OFFLINE -> ExitCode.CONFLICT;
        };
    }

    private void print(Report report) {
        if (output.isJson()) {
            terminal.out().println(Json.line(report));
        } else if (report.partitions().isEmpty()) {
            terminal.out().println(options.goal.describeEmptyPlan());
        } else {
            report.print(terminal.out());
        }
    }
}
