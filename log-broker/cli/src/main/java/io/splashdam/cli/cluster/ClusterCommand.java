package io.splashdam.cli.cluster;

import io.splashdam.cli.shell.CommandFailure;
import io.splashdam.cli.shell.ConnectOptions;
import io.splashdam.cli.shell.ExitCode;
import io.splashdam.cli.shell.Json;
import io.splashdam.cli.shell.OutputOptions;
import io.splashdam.cli.shell.Terminal;
import io.splashdam.cli.shell.TimeoutOption;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code splashdam cluster}, which shows the state of a cluster on one screen. */
@Command(
        name = "cluster",
        description = "Show the brokers, the controller quorum, and partitions that are under-replicated or offline.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam cluster",
            "  splashdam cluster -b node1:9092,node2:9092,node3:9092 -o json",
            "  until splashdam cluster; do sleep 1; done    # before restarting the next node",
            "",
            "Exit code 0: the cluster is healthy; 1: it has a problem; 4: no broker responds."
        })
public final class ClusterCommand implements Callable<Integer> {
    /** A single request gets this fraction of the timeout, so that there is time to ask another broker. */
    private static final int ATTEMPTS = 4;

    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** Creates the command. */
    public ClusterCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        int requestTimeoutMs = Math.max(1, timeout.ms() / ATTEMPTS);
        ClusterStatus status;
        try (Admin admin = connect.admin(timeout.ms(), requestTimeoutMs)) {
            status = new ClusterAdmin(admin, connect.bootstrap(), requestTimeoutMs).status();
        }
        if (output.isJson()) {
            terminal.out().println(Json.line(status));
        } else {
            new ClusterTables(terminal.out()).print(status);
        }
        if (status.problems().isEmpty()) {
            return ExitCode.OK.number();
        }
        throw new CommandFailure(
                ExitCode.FAILED,
                String.join(", ", status.problems()),
                "start the nodes that are down, and check the logs of those that lag");
    }
}
