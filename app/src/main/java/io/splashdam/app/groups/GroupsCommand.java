package io.splashdam.app.groups;

import io.splashdam.app.groups.GroupRows.Listed;
import io.splashdam.app.groups.GroupRows.Reset;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.TopicOffsets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code splashdam groups}, with the options of Kafka's {@code kafka-consumer-groups}.
 *
 * <p>{@code --all-topics} includes the partitions of the group's topics in which it has not committed, and so does the
 * lag. With {@code --shift-by} and {@code --to-current}, these partitions are left out.
 */
@Command(
        name = "groups",
        description =
                "Show consumer groups and share groups with their members and lag, delete groups, and reset their offsets.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam groups --list",
            "  splashdam groups --describe --group audit",
            "  splashdam groups --describe --all-groups --state -o json",
            "  splashdam groups --reset-offsets --group audit --topic orders:0,1 --to-earliest",
            "  splashdam groups --reset-offsets --group audit --all-topics --shift-by -100 --execute",
            "  splashdam groups --reset-offsets --group audit --all-topics --to-current --export > before.csv",
            "  splashdam groups --reset-offsets --group audit --from-file before.csv --execute",
            "  splashdam groups --reset-offsets --type share --group workers --topic jobs --to-earliest --execute",
            "  splashdam groups --delete --group audit"
        })
public final class GroupsCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Action action = new Action();

    /** The action; exactly one is required. */
    static final class Action {
        @Option(names = "--list", description = "List groups.")
        boolean list;

        @Option(
                names = "--describe",
                description = "Show offsets and lag, or members or states with --members or --state.")
        boolean describe;

        @Option(names = "--delete", description = "Delete groups without members.")
        boolean delete;

        @Option(names = "--reset-offsets", description = "Reset the offsets of groups without members.")
        boolean resetOffsets;

        @Option(names = "--delete-offsets", description = "Delete the group's offsets for --topic.")
        boolean deleteOffsets;
    }

    @Option(names = "--group", paramLabel = "ID", description = "Group id. Repeatable.")
    private List<String> groups = new ArrayList<>();

    @Option(names = "--all-groups", description = "Select all groups.")
    private boolean allGroups;

    @Option(names = "--topic", paramLabel = "NAME[:P,P]", description = "Topic, or some of its partitions. Repeatable.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--all-topics", description = "Select all topics for which the group has offsets.")
    private boolean allTopics;

    @Option(names = "--offsets", description = "Show offsets and lag (the default of --describe).")
    private boolean offsets;

    @Option(names = "--members", description = "Show members and their assigned partitions.")
    private boolean members;

    @Option(
            names = "--state",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "STATE,…",
            description = "Show the state and coordinator of groups; with --list, only groups in these states.")
    private @Nullable String state;

    @Option(
            names = "--type",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "TYPE,…",
            description = "With --list: show types, or only groups of these types (classic, consumer, share, streams)."
                    + " With --reset-offsets, share creates a missing group as a share group.")
    private @Nullable String type;

    @Option(names = "--verbose", description = "Also show epochs, target assignments and static member ids.")
    private boolean verbose;

    @ArgGroup(exclusive = true)
    private Target target = new Target();

    /** The target of a reset; at most one is allowed. */
    static final class Target {
        @Option(names = "--to-earliest", description = "Reset to the earliest offset.")
        boolean toEarliest;

        @Option(names = "--to-latest", description = "Reset to the latest offset.")
        boolean toLatest;

        @Option(names = "--to-current", description = "Reset to the current offset, limited to the existing records.")
        boolean toCurrent;

        @Option(names = "--to-offset", paramLabel = "OFFSET", description = "Reset to this offset.")
        @Nullable
        Long toOffset;

        @Option(
                names = "--shift-by",
                paramLabel = "COUNT",
                description = "Move the current offset by this number of records, backwards if negative.")
        @Nullable
        Long shiftBy;

        @Option(
                names = "--to-datetime",
                paramLabel = "TIME",
                description = "Reset to the first record at or after this time (UTC).")
        @Nullable
        String toDateTime;

        @Option(
                names = "--by-duration",
                paramLabel = "DURATION",
                description = "Reset to the first record that is not older than this duration, such as PT1H.")
        @Nullable
        String byDuration;

        @Option(
                names = "--from-file",
                paramLabel = "FILE",
                description = "Reset to the offsets printed by --export:"
                        + " topic,partition,offset or group,topic,partition,offset.")
        @Nullable
        Path fromFile;
    }

    @Option(names = "--dry-run", description = "Only show the new offsets (default).")
    private boolean dryRun;

    @Option(names = "--execute", description = "Execute the reset.")
    private boolean execute;

    @Option(names = "--export", description = "Print the new offsets as a file for --from-file.")
    private boolean export;

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** Creates the command. */
    public GroupsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        validate();
        try (Admin client = connect.admin(timeout.ms())) {
            var admin = new GroupsAdmin(client, connect, timeout.ms(), "share".equalsIgnoreCase(type));
            if (action.list) {
                list(admin);
            } else if (action.describe) {
                describe(admin);
            } else if (action.delete) {
                delete(admin);
            } else if (action.resetOffsets) {
                reset(admin);
            } else {
                deleteOffsets(admin);
            }
        }
        return ExitCode.OK.number();
    }

    private void validate() {
        if (!action.list && groups.isEmpty() && !allGroups) {
            throw CommandFailure.usage("no group was specified", "add --group ID or --all-groups");
        }
        if (action.resetOffsets && topics.isEmpty() && !allTopics && target.fromFile == null) {
            throw CommandFailure.usage("no topic was specified", "add --topic NAME or --all-topics");
        }
        if (action.deleteOffsets && topics.isEmpty()) {
            throw CommandFailure.usage("no topic was specified", "add --topic NAME");
        }
        if (dryRun && execute) {
            throw CommandFailure.usage("--dry-run and --execute are mutually exclusive", "use one of them");
        }
    }

    private void list(GroupsAdmin admin) {
        List<Listed> listed = admin.list().stream()
                .filter(g -> isNamed(state, g.state()) && isNamed(type, g.type()))
                .toList();
        tables().listed(listed, state != null || type != null || verbose);
    }

    /**
     * Returns true if the list {@code names} (such as {@code stable,empty}) contains {@code name}, or if there is no
     * list.
     */
    private static boolean isNamed(@Nullable String names, String name) {
        return names == null
                || names.isBlank()
                || List.of(names.toLowerCase(Locale.ROOT).split("\\s*,\\s*", -1))
                        .contains(name.toLowerCase(Locale.ROOT));
    }

    private void describe(GroupsAdmin admin) {
        List<String> chosen = chosenGroups(admin);
        if (state != null) {
            tables().states(admin.states(chosen), verbose);
        } else if (members) {
            tables().members(admin.members(chosen), verbose);
        } else {
            tables().offsets(admin.offsets(chosen));
        }
    }

    private GroupTables tables() {
        return new GroupTables(terminal, output);
    }

    /**
     * Deletes the groups. If one cannot be deleted, the others are deleted anyway, and the first failure is reported at
     * the end.
     */
    private void delete(GroupsAdmin admin) {
        var deleted = new ArrayList<String>();
        CommandFailure first = null;
        for (String group : chosenGroups(admin)) {
            try {
                admin.delete(group);
                deleted.add(group);
            } catch (CommandFailure failure) {
                first = first == null ? failure : first;
            }
        }
        if (first == null || !deleted.isEmpty()) {
            output.report(terminal, "deleted", deleted);
        }
        if (first != null) {
            throw first;
        }
    }

    private void reset(GroupsAdmin admin) {
        List<Reset> plan = plan(admin);
        var byGroup = new TreeMap<String, List<Reset>>();
        plan.forEach(
                r -> byGroup.computeIfAbsent(r.group(), g -> new ArrayList<>()).add(r));
        if (execute || !export) {
            byGroup.keySet().forEach(group -> warnOfState(admin, group));
        }
        if (execute) {
            byGroup.keySet().forEach(admin::requireEmpty);
            byGroup.forEach(admin::apply);
        }
        if (export && !output.isJson()) {
            ResetFile.lines(plan).forEach(terminal.out()::println);
        } else {
            tables().resets(plan, execute);
        }
        if (!execute && !export) {
            terminal.err().println("nothing was changed; add --execute to reset the offsets");
        }
    }

    private void warnOfState(GroupsAdmin admin, String group) {
        List<String> changelogs = admin.changelogs(group);
        if (!changelogs.isEmpty()) {
            terminal.err()
                    .println("warning: group '" + group + "' keeps its state in " + changelogs + ", so records"
                            + " that it reads again are counted twice; use `splashdam reset` to reset the state too");
        }
    }

    private List<Reset> plan(GroupsAdmin admin) {
        if (target.fromFile != null) {
            return admin.plan(written(target.fromFile));
        }
        ResetTarget where = resetTarget();
        var all = new ArrayList<Reset>();
        for (String group : allGroups ? chosenGroups(admin) : groups) {
            if (!export) {
                admin.requireEmpty(group);
            }
            all.addAll(admin.plan(group, partitions(admin, group, where.isRelative()), where));
        }
        return all;
    }

    private List<Reset> written(Path file) {
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (IOException e) {
            throw CommandFailure.unreadable(file, e, "check --from-file");
        }
        List<Reset> all = ResetFile.parse(lines, groups.size() == 1 ? groups.get(0) : null, file.toString());
        return all.stream().filter(r -> allGroups || groups.contains(r.group())).toList();
    }

    private ResetTarget resetTarget() {
        if (target.toEarliest) {
            return ResetTarget.earliest();
        } else if (target.toLatest) {
            return ResetTarget.latest();
        } else if (target.toCurrent) {
            return ResetTarget.current();
        } else if (target.toOffset != null) {
            return ResetTarget.offset(target.toOffset);
        } else if (target.shiftBy != null) {
            return ResetTarget.shiftedBy(target.shiftBy);
        } else if (target.toDateTime != null) {
            return ResetTarget.at(target.toDateTime);
        } else if (target.byDuration != null) {
            return ResetTarget.ago(target.byDuration, InstantSource.system());
        }
        throw CommandFailure.usage(
                "no target was specified", "add --to-earliest, --to-latest, --to-offset N or another target");
    }

    /** @param needsOffsets true if {@code --all-topics} selects only the partitions in which the group has committed */
    private Set<TopicPartition> partitions(GroupsAdmin admin, String group, boolean needsOffsets) {
        var chosen = new TreeSet<>(TopicOffsets.BY_NAME);
        if (allTopics) {
            chosen.addAll(needsOffsets ? admin.committedPartitions(group) : admin.partitionsOfTopics(group));
        }
        topics.forEach(text -> chosen.addAll(admin.partitions(text)));
        return chosen;
    }

    private void deleteOffsets(GroupsAdmin admin) {
        List<String> chosen = chosenGroups(admin);
        chosen.forEach(group -> admin.deleteOffsets(group, partitions(admin, group, true)));
        output.report(terminal, "offsets deleted of", chosen);
    }

    private List<String> chosenGroups(GroupsAdmin admin) {
        List<String> existing = admin.list().stream().map(Listed::group).toList();
        if (allGroups) {
            return existing;
        }
        for (String group : groups) {
            if (!existing.contains(group)) {
                throw CommandFailure.notFound(
                        "no group '" + group + "' at " + connect.bootstrap(),
                        "`splashdam groups --list` shows all groups");
            }
        }
        return groups;
    }
}
