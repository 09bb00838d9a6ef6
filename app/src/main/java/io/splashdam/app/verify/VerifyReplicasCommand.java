package io.splashdam.app.verify;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Polling;
import io.splashdam.shell.Progress;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeText;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.TopicOffsets;
import io.splashdam.shell.Words;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam verify-replicas}, the counterpart of {@code kafka-replica-verification}. */
@Command(
        name = "verify-replicas",
        description = "Compare the offsets and checksums of all replicas, and name the first difference.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam verify-replicas",
            "  splashdam verify-replicas --topic 'orders.*' --since P1D -o json",
            "  splashdam verify-replicas --continuous --since PT0S",
            "",
            "Exit code 0: no difference; 1: replicas differ or are corrupt; 4: a replica is down or behind."
        })
public final class VerifyReplicasCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = {"--topic", "--topics-include", "-t"},
            paramLabel = "PATTERN",
            description = "Name or regular expression (default: all topics, including internal ones).")
    private @Nullable String topic;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Skip older records: a date, ms, or PT1H for an hour ago.")
    private @Nullable String since;

    @Option(
            names = "--continuous",
            description = "Keep checking new records and topics, until a difference is found or Ctrl-C is pressed.")
    private boolean continuous;

    @Option(
            names = "--report-interval-ms",
            paramLabel = "MS",
            description = "Pause between the rounds of --continuous (default: ${DEFAULT-VALUE}).")
    private long intervalMs = 10_000;

    /** Creates the command. */
    public VerifyReplicasCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (intervalMs < 1) {
            throw CommandFailure.usage("--report-interval-ms " + intervalMs + " is too small", "it must be at least 1");
        }
        long start = since == null
                ? ListOffsetsRequest.EARLIEST_TIMESTAMP
                : TimeText.ofOption("--since", since, InstantSource.system()).toEpochMilli();
        try (Admin admin = connect.admin(timeout.ms(), timeout.requestMs());
                var requests = new BrokerRequests(connect, timeout.ms());
                var polling = new Polling(terminal)) {
            var cluster = new ClusterReader(admin, connect.bootstrap());
            // The pattern must match now. Later its topics may be deleted.
            cluster.topics(Stream.ofNullable(topic).toList());
            var names = new TopicOffsets(admin, connect.bootstrap());
            var verifier = new Verifier(
                    cluster,
                    requests,
                    polling,
                    () -> names.topicsMatching(Objects.requireNonNullElse(topic, ".*"), true),
                    start);
            do {
                report(verifier.round(new Progress(terminal)));
            } while (continuous && polling.pause(intervalMs));
        }
        return ExitCode.OK.number();
    }

    private void report(Verdict verdict) {
        if (output.isJson()) {
            terminal.out().println(Json.line(verdict));
        } else {
            verdict.print(terminal.out());
        }
        terminal.out().flush();
        if (!verdict.differences().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    verdict.differences().get(0).text(),
                    "inspect the replicas with `splashdam dump-log`, and replace the wrong one with `splashdam reassign`");
        }
        if (!continuous && !verdict.unverified().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    Words.count(verdict.unverified().size(), "replica") + " could not be read to the end",
                    "repeat the command when `splashdam cluster` reports no problems or moves");
        }
    }
}
