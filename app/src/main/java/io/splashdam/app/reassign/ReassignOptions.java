package io.splashdam.app.reassign;

import io.splashdam.broker.config.setting.NumericSetting;
import io.splashdam.shell.CommandFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Defines the options of {@code splashdam reassign}, and checks their combination. The names are Kafka's where it has one. */
final class ReassignOptions {
    @Mixin
    GoalOptions goal = new GoalOptions();

    @Option(names = "--generate", description = "Print the plan as JSON, and change nothing.")
    boolean generate;

    @Option(names = "--dry-run", description = "Check and show the moves, and change nothing.")
    boolean dryRun;

    @Option(
            names = "--execute",
            description = "Start the moves and wait for them. Required with a plan file, otherwise the default.")
    boolean execute;

    @Option(names = "--verify", description = "Check whether the moves are complete, and remove their throttles if so.")
    boolean verify;

    @Option(names = "--list", description = "Show the running reassignments.")
    boolean list;

    @Option(
            names = "--cancel",
            description = "Revert the running reassignments: all, or those of the topics or the plan.")
    boolean cancel;

    @Option(
            names = {"--reassignment-json-file", "--plan"},
            paramLabel = "FILE",
            description = "Plan from --generate, or written by hand.")
    @Nullable
    Path planFile;

    @Option(
            names = {"--topic", "-t"},
            paramLabel = "PATTERN",
            description = "Name or regular expression. Repeatable (default: all topics, including internal ones).")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--topics-to-move-json-file",
            paramLabel = "FILE",
            description = "Topics as {\"topics\": [{\"topic\": \"t\"}]}.")
    private @Nullable Path topicsFile;

    @Option(
            names = "--throttle",
            paramLabel = "BYTES",
            description =
                    "Bytes per second and broker, such as 50mb. Without a plan, changes the running reassignments.")
    private @Nullable String throttle;

    @Option(names = "--preserve-throttles", description = "Do not remove throttles.")
    boolean preserveThrottles;

    @Option(names = "--additional", description = "Start even though other reassignments are running.")
    boolean additional;

    @Option(
            names = "--disallow-replication-factor-change",
            description = "Refuse a plan that changes the number of replicas.")
    boolean keepFactor;

    @Option(
            names = "--rollback-file",
            paramLabel = "FILE",
            description = "Before starting, write a plan that restores the current replicas.")
    @Nullable
    Path rollbackFile;

    @Option(names = "--no-wait", description = "Return when the moves have started. Use --verify later.")
    boolean noWait;

    @Option(names = "--wait", description = "With --verify: wait until the moves have ended.")
    boolean waits;

    void validate() {
        goal.validate();
        long actions = Stream.of(generate, dryRun, execute, verify, list, cancel)
                .filter(given -> given)
                .count();
        boolean isAboutRunning = verify || list || cancel;
        refuseIf(
                actions > 1,
                "several actions were given",
                "use one of --generate, --dry-run, --execute, --verify, --list and --cancel");
        refuseIf(
                planFile != null && actions == 0,
                "the plan needs an action",
                "add --dry-run, --execute, --verify or --cancel");
        refuseIf(
                planFile != null && (goal.isGiven() || hasTopics()),
                "a plan file already names partitions and replicas",
                "remove the topics and " + GoalOptions.NAMES);
        refuseIf(
                isAboutRunning && (goal.isGiven() || throttle != null),
                "--verify, --list and --cancel start nothing",
                "remove --throttle, " + GoalOptions.NAMES);
        refuseIf(
                !isAboutRunning && !hasPlan() && (actions > 0 || throttle == null),
                "there is nothing to plan",
                "add --reassignment-json-file, " + GoalOptions.NAMES);
        refuseIf(waits && noWait, "--wait cannot be used with --no-wait", "remove one of them");
        refuseIf(bytesPerSecond().orElse(1) < 1, "--throttle " + throttle + " is too small", "it must be at least 1");
    }

    private static void refuseIf(boolean isInvalid, String what, String remedy) {
        if (isInvalid) {
            throw CommandFailure.usage(what, remedy);
        }
    }

    boolean hasPlan() {
        return planFile != null || goal.isGiven();
    }

    boolean hasTopics() {
        return topicsFile != null || !topics.isEmpty();
    }

    List<String> topicPatterns() {
        return topicsFile == null
                ? topics
                : Stream.concat(topics.stream(), PlanFile.readTopics(topicsFile).stream())
                        .toList();
    }

    OptionalLong bytesPerSecond() {
        try {
            return throttle == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(NumericSetting.bytes("--throttle", throttle, 0));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    "--throttle " + throttle + " is not a number of bytes per second", "write 1048576 or 1mb");
        }
    }
}
