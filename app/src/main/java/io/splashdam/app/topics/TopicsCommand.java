package io.splashdam.app.topics;

import io.splashdam.app.topics.DescribedTopic.DescribedPartition;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam topics}, with the options of Kafka's {@code kafka-topics}. */
@Command(
        name = "topics",
        description = "Create, alter, delete, list and describe topics.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam topics --create --topic orders --partitions 6",
            "  splashdam topics --create --topic payments --replication-factor 3",
            "  splashdam topics --create --topic audit --replica-assignment 1:2,2:3",
            "  splashdam topics --create --topic clicks --config durability=os --if-not-exists",
            "  splashdam topics --list",
            "  splashdam topics --describe --topic 'orders.*' -o json",
            "  splashdam topics --delete --topic orders"
        })
public final class TopicsCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Action action = new Action();

    /** The action; exactly one is required. */
    static final class Action {
        @Option(names = "--create", description = "Create a topic.")
        boolean create;

        @Option(names = "--alter", description = "Increase the number of partitions.")
        boolean alter;

        @Option(names = "--delete", description = "Delete all matching topics.")
        boolean delete;

        @Option(names = "--describe", description = "Show partitions, leaders and settings.")
        boolean describe;

        @Option(names = "--list", description = "List the names of topics.")
        boolean list;
    }

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "Name of the topic. For --list, --describe, --alter and --delete: a regular expression.")
    private @Nullable String topic;

    @Option(names = "--partitions", paramLabel = "COUNT", description = "Number of partitions.")
    private @Nullable Integer partitions;

    @Option(names = "--replication-factor", paramLabel = "COUNT", description = "Number of replicas of each partition.")
    private @Nullable Short replicationFactor;

    @Option(
            names = "--replica-assignment",
            paramLabel = "ID:ID,ID:ID",
            description = "The brokers of each partition, the preferred leader first. For --alter, only those of the"
                    + " new partitions are used.")
    private @Nullable String assignment;

    @Option(names = "--config", paramLabel = "KEY=VALUE", description = "Setting of the new topic. Repeatable.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Option(names = "--if-exists", description = "Do not fail if no topic matches.")
    private boolean ifExists;

    @Option(names = "--if-not-exists", description = "Do not fail if the topic exists already.")
    private boolean ifNotExists;

    @Option(names = "--exclude-internal", description = "Exclude internal topics such as __consumer_offsets.")
    private boolean excludeInternal;

    @Option(
            names = "--under-replicated-partitions",
            description = "Show only partitions with replicas that are not in sync.")
    private boolean onlyUnderReplicated;

    @Option(names = "--unavailable-partitions", description = "Show only partitions without a leader.")
    private boolean onlyUnavailable;

    @Option(names = "--topics-with-overrides", description = "Show only topics with their own settings.")
    private boolean onlyWithOverrides;

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** Creates the command. */
    public TopicsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        validate();
        try (Admin admin = connect.admin(timeout.ms())) {
            var topics = new TopicsAdmin(admin, connect.bootstrap());
            if (action.create) {
                create(topics);
            } else if (action.alter) {
                alter(topics);
            } else if (action.delete) {
                delete(topics);
            } else if (action.describe) {
                describe(topics);
            } else {
                list(topics);
            }
        }
        return ExitCode.OK.number();
    }

    private void validate() {
        if (topic == null && (action.create || action.alter || action.delete)) {
            throw CommandFailure.usage("no topic was specified", "add --topic NAME");
        }
        if (action.alter && partitions == null) {
            throw CommandFailure.usage(
                    "--alter requires --partitions", "add --partitions COUNT; `splashdam configs` changes settings");
        }
        if (!action.create && !configs.isEmpty()) {
            throw CommandFailure.usage("--config can only be used with --create", "use `splashdam configs` instead");
        }
        if (!action.create && replicationFactor != null) {
            throw CommandFailure.usage(
                    "--replication-factor can only be used with --create",
                    "`splashdam reassign` changes the replicas of a topic");
        }
        if (assignment != null) {
            validateAssignment(assignment);
        }
        if (partitions != null && partitions < 1) {
            throw CommandFailure.usage("--partitions " + partitions + " is too small", "it must be at least 1");
        }
        if (topic != null && !action.create) {
            try {
                Pattern.compile(topic);
            } catch (PatternSyntaxException e) {
                throw CommandFailure.usage(
                        "--topic '" + topic + "' is not a valid regular expression (" + e.getDescription() + ")",
                        "quote it: \\Q…\\E");
            }
        }
    }

    private void validateAssignment(String text) {
        if (!text.matches("\\d{1,9}([:,]\\d{1,9})*+")) {
            throw CommandFailure.usage(
                    "--replica-assignment '" + text + "' is invalid",
                    "separate broker ids with colons and partitions with commas, as in 1:2,2:3");
        }
        if (action.create ? partitions != null || replicationFactor != null : !action.alter) {
            throw CommandFailure.usage(
                    "--replica-assignment does not go with the other options",
                    "use it with --alter, or with --create instead of --partitions and --replication-factor");
        }
        if (partitions != null && replicas().size() != partitions) {
            throw CommandFailure.usage(
                    "--replica-assignment has " + replicas().size() + " partitions, but --partitions is " + partitions,
                    "list the existing partitions too");
        }
    }

    /** Returns the brokers of each partition, or an empty list if the cluster chooses them. */
    private List<List<Integer>> replicas() {
        return assignment == null
                ? List.of()
                : Stream.of(assignment.split(",", -1))
                        .map(ids -> Stream.of(ids.split(":", -1))
                                .map(Integer::valueOf)
                                .toList())
                        .toList();
    }

    private void create(TopicsAdmin topics) {
        String name = String.valueOf(topic);
        try {
            topics.create(name, partitions, replicationFactor, replicas(), configs);
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.CONFLICT) {
                throw failure;
            }
            if (!ifNotExists) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        "topic '" + name + "' already exists at " + connect.bootstrap(),
                        "add --if-not-exists to ignore existing topics");
            }
            output.report(terminal, "exists", List.of(name));
            return;
        }
        output.report(terminal, "created", List.of(name));
    }

    private void alter(TopicsAdmin topics) {
        List<String> names = existing(topics);
        int count = partitions == null ? 0 : partitions;
        names.forEach(name -> topics.setPartitions(name, count, replicas()));
        output.report(terminal, "altered", names);
    }

    private void delete(TopicsAdmin topics) {
        List<String> names = existing(topics);
        names.forEach(topics::delete);
        output.report(terminal, "deleted", names);
    }

    private void list(TopicsAdmin topics) {
        List<String> names = topics.names(topic, !excludeInternal);
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of("topics", names)));
        } else {
            names.forEach(terminal.out()::println);
        }
    }

    private void describe(TopicsAdmin topics) {
        List<DescribedTopic> described = topics.describe(existing(topics)).stream()
                .filter(t -> !onlyWithOverrides || !t.configs().isEmpty())
                .map(this::onlyRequested)
                .filter(t -> !t.partitions().isEmpty())
                .toList();
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of("topics", described)));
            return;
        }
        String between = "";
        for (DescribedTopic each : described) {
            terminal.out().print(between);
            printTopic(each);
            between = System.lineSeparator();
        }
    }

    private DescribedTopic onlyRequested(DescribedTopic all) {
        var requestedPartitions = all.partitions().stream()
                .filter(p -> !onlyUnderReplicated || p.isUnderReplicated())
                .filter(p -> !onlyUnavailable || p.isUnavailable())
                .toList();
        return new DescribedTopic(
                all.topic(),
                all.topicId(),
                all.partitionCount(),
                all.replicationFactor(),
                all.internal(),
                all.configs(),
                requestedPartitions);
    }

    private void printTopic(DescribedTopic described) {
        var settings = new StringBuilder();
        described
                .configs()
                .forEach((key, value) ->
                        settings.append("  ").append(key).append('=').append(value));
        terminal.out()
                .printf(
                        "%s  id=%s  partitions=%d  replication=%d%s%n",
                        described.topic(),
                        described.topicId(),
                        described.partitionCount(),
                        described.replicationFactor(),
                        settings);
        var table = new Table("PARTITION", "LEADER", "REPLICAS", "IN-SYNC");
        for (DescribedPartition p : described.partitions()) {
            table.row(p.partition(), p.isUnavailable() ? "none" : p.leader(), joined(p.replicas()), joined(p.isr()));
        }
        table.print(terminal.out());
    }

    private static String joined(List<Integer> ids) {
        return String.join(",", ids.stream().map(String::valueOf).toList());
    }

    /** Returns the names that match {@code --topic}. Fails if there are none, unless {@code --if-exists} is set. */
    private List<String> existing(TopicsAdmin topics) {
        List<String> names = topics.names(topic, !excludeInternal);
        if (names.isEmpty() && topic != null && !ifExists) {
            throw CommandFailure.notFound(
                    "no topic '" + topic + "' at " + connect.bootstrap(), "`splashdam topics --list` shows all topics");
        }
        return names;
    }
}
