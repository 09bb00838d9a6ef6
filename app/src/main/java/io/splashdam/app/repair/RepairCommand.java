package io.splashdam.app.repair;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam repair}. */
@Command(
        name = "repair",
        description = {
            "Copy a replica again, or skip damaged records of which no sound copy exists.",
            "A cluster repairs damage by itself as long as one replica is sound. Without --execute nothing is changed."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam repair --broker 2 --topic orders:0 --execute",
            "  splashdam repair --data ./splashdam-data",
            "  splashdam repair --data ./splashdam-data --topic orders --execute",
            "",
            "With --data and without --execute, the exit code is 1 if there is damage."
        })
public final class RepairCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Target target = new Target();

    /** What is repaired; exactly one option is required. */
    static final class Target {
        @Option(
                names = "--broker",
                paramLabel = "ID",
                description = "Drop the replicas of --topic on this broker, and copy them from the other replicas.")
        int broker;

        @Option(
                names = "--data",
                paramLabel = "DIR",
                description = "Check the data directory of a stopped broker, and skip its damage at the next start.")
        @Nullable
        Path data;
    }

    @Option(
            names = {"--topic", "-t"},
            paramLabel = "NAME[:N,N]",
            description = "Topic, or some of its partitions. Repeatable. With --data, the default is all topics.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--execute", description = "Carry out the repair instead of showing it.")
    private boolean execute;

    /** Creates the command. */
    public RepairCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (target.data != null) {
            return new SkipDamage(terminal, output.isJson(), execute)
                    .run(target.data, topics)
                    .number();
        }
        if (topics.isEmpty()) {
            throw CommandFailure.usage("no topic was specified", "add --topic NAME[:N,N]");
        }
        try (Admin admin = connect.admin(timeout.ms())) {
            new CopyAgain(terminal, output.isJson(), execute, admin, connect.bootstrap()).run(target.broker, topics);
        }
        return ExitCode.OK.number();
    }
}
