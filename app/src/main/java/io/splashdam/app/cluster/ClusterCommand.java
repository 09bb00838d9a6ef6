package io.splashdam.app.cluster;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Polling;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam cluster}, which shows the state of a cluster on one screen. */
@Command(
        name = "cluster",
        description = "Show the health and balance of the cluster, and what to do about them.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam cluster",
            "  splashdam cluster -b node1:9092,node2:9092,node3:9092 -o json",
            "  until splashdam cluster; do sleep 1; done    # before restarting the next node",
            "  splashdam cluster --unregister 3",
            "",
            "Exit code 0: the cluster is healthy; 1: it has a problem; 4: no broker responds."
        })
public final class ClusterCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = "--unregister",
            paramLabel = "ID",
            description = "Remove a stopped node without replicas from the brokers and voters.")
    private @Nullable Integer unregister;

    /** Creates the command. */
    public ClusterCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        return unregister == null ? show() : remove(unregister);
    }

    private int remove(int id) {
        try (Admin admin = connect.admin(timeout.ms());
                var polling = new Polling(terminal)) {
            var cluster = new ClusterReader(admin, connect.bootstrap());
            output.report(terminal, "unregistered", polling.get(new NodeRemoval(cluster, polling, id)::run));
        }
        return ExitCode.OK.number();
    }

    private int show() {
        ClusterStatus status;
        try (Admin admin = connect.admin(timeout.ms(), timeout.requestMs());
                var requests = new BrokerRequests(connect, timeout.requestMs())) {
            var cluster = new ClusterReader(admin, connect.bootstrap());
            status = ClusterStatus.of(new ClusterAdmin(cluster, requests, timeout.requestMs()).observe());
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
                ExitCode.FAILED, String.join(", ", status.problems()), "follow the advice in the report");
    }
}
