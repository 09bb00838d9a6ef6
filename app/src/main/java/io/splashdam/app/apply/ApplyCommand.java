package io.splashdam.app.apply;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam apply}, which creates and changes topics to match a file. */
@Command(
        name = "apply",
        description =
                "Create and change topics to match a YAML file. Prints the planned changes and asks for confirmation."
                        + " Does not delete anything without --prune.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam apply -f topics.yaml --dry-run     # only prints the plan, which the broker validates",
            "  splashdam apply -f topics.yaml               # asks for confirmation",
            "  splashdam apply -f topics.yaml --yes         # for scripts; running it again changes nothing",
            "  cat topics.yaml | splashdam apply -f - --yes -o json",
            "",
            "topics.yaml:",
            "  topics:",
            "    orders:",
            "      partitions: 6",
            "      replication-factor: 1          # optional, like partitions",
            "      configs:",
            "        retention.ms: 604800000",
            "        cleanup.policy: [compact, delete]",
            "        segment.ms: null             # resets the setting to its default",
            "    clicks: {}"
        })
public final class ApplyCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "The YAML file; - reads standard input.")
    private Path file = Path.of("-");

    @Option(names = "--dry-run", description = "Print the plan and let the broker validate it, but change nothing.")
    private boolean dryRun;

    @Option(
            names = {"--yes", "-y"},
            description = "Apply the changes without confirmation.")
    private boolean yes;

    @Option(
            names = "--prune",
            description = "Also delete settings and topics that are not in the file, except internal topics.")
    private boolean prune;

    /** Creates the command. */
    public ApplyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (dryRun && yes) {
            throw CommandFailure.usage("--dry-run and --yes are mutually exclusive", "use one of them");
        }
        List<DesiredTopic> wanted = TopicsFile.parse(text(), file.toString());
        try (Admin admin = connect.admin(timeout.ms())) {
            var clusterTopics = new ClusterTopics(admin, connect.bootstrap());
            ApplyPlan applyPlan = ApplyPlan.of(wanted, clusterTopics.topics(), prune);
            if (!output.isJson()) {
                show(applyPlan);
            }
            requireNoImpossibleChanges(applyPlan);
            applyPlan.steps().forEach(step -> clusterTopics.execute(step, true));
            boolean isDone = applyPlan.steps().isEmpty() || !dryRun && isConfirmed();
            if (isDone) {
                execute(applyPlan, clusterTopics);
            }
            if (output.isJson()) {
                terminal.out()
                        .println(Json.line(Map.of(
                                "executed", isDone, "steps", applyPlan.steps(), "unchanged", applyPlan.unchanged())));
            }
            if (!isDone && !dryRun) {
                throw CommandFailure.usage(
                        "the changes were not confirmed", "add --yes to apply them, or --dry-run to only print them");
            }
        }
        return ExitCode.OK.number();
    }

    private String text() throws IOException {
        if (file.toString().equals("-")) {
            return new String(terminal.in().readAllBytes(), StandardCharsets.UTF_8);
        }
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw CommandFailure.unreadable(file, e, "check --file");
        }
    }

    private void show(ApplyPlan applyPlan) {
        applyPlan.steps().forEach(step -> terminal.out().println(step.text()));
        terminal.out().println(applyPlan.summary());
        terminal.out().flush();
    }

    private static void requireNoImpossibleChanges(ApplyPlan applyPlan) {
        if (!applyPlan.impossibleChanges().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    String.join("; ", applyPlan.impossibleChanges()),
                    "nothing was changed; correct the file, or create a new topic");
        }
    }

    /** Asks the user for confirmation. Without a terminal, --yes is required. */
    private boolean isConfirmed() throws IOException {
        if (yes) {
            return true;
        }
        if (System.console() == null || file.toString().equals("-")) {
            return false;
        }
        terminal.err().print("Apply these changes? [y/N] ");
        terminal.err().flush();
        String answer = new BufferedReader(new InputStreamReader(terminal.in(), StandardCharsets.UTF_8)).readLine();
        return answer != null && answer.strip().matches("(?i)y(es)?");
    }

    private void execute(ApplyPlan applyPlan, ClusterTopics clusterTopics) {
        for (Step step : applyPlan.steps()) {
            clusterTopics.execute(step, false);
            if (!output.isJson()) {
                terminal.out().println(step.action().done() + " " + step.topic());
            }
        }
    }
}
