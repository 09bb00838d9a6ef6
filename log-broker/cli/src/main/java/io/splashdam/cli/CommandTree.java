package io.splashdam.cli;

import io.splashdam.cli.acls.AclsCommand;
import io.splashdam.cli.apply.ApplyCommand;
import io.splashdam.cli.backup.BackupCommand;
import io.splashdam.cli.backup.RestoreCommand;
import io.splashdam.cli.cluster.ClusterCommand;
import io.splashdam.cli.completion.CompletionCommand;
import io.splashdam.cli.configs.ConfigsCommand;
import io.splashdam.cli.doctor.DoctorCommand;
import io.splashdam.cli.dump.DumpLogCommand;
import io.splashdam.cli.elect.ElectLeadersCommand;
import io.splashdam.cli.groups.GroupsCommand;
import io.splashdam.cli.history.StateChangesCommand;
import io.splashdam.cli.logdirs.LogDirsCommand;
import io.splashdam.cli.offsets.OffsetsCommand;
import io.splashdam.cli.quotas.QuotasCommand;
import io.splashdam.cli.reassign.ReassignCommand;
import io.splashdam.cli.records.ConsumeCommand;
import io.splashdam.cli.records.ProduceCommand;
import io.splashdam.cli.secure.SecureCommand;
import io.splashdam.cli.secure.UsersCommand;
import io.splashdam.cli.server.BrokerCommand;
import io.splashdam.cli.shell.CommandShell;
import io.splashdam.cli.shell.Terminal;
import io.splashdam.cli.topics.TopicsCommand;
import io.splashdam.cli.trim.DeleteRecordsCommand;
import io.splashdam.cli.verify.VerifyReplicasCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The root command, with all commands of this module. */
@Command(
        name = "splashdam",
        description = "A durable log for Kafka clients, and stream processing on it.",
        footerHeading = "%nAlso:%n",
        footer = {
            "  demo     count the words of a text: embedded broker and topology in one process",
            "  sample   run one of the samples: pageviews, enrichment, payments",
            "  run      run your own topology",
            "  perf     measure throughput and latency",
            "",
            "Exit codes: 0 ok, 1 failed, 2 usage, 3 not found, 4 unreachable or timed out, 5 conflict.",
            "`splashdam COMMAND --help` shows flags and examples. SPLASHDAM_BOOTSTRAP sets the broker's address."
        })
final class CommandTree {
    private CommandTree() {}

    /**
     * Returns the root command. Contains only the command named by {@code firstWord} if it exists, because reading the
     * flags of all commands takes a while.
     */
    static CommandLine of(Terminal terminal, String firstWord) {
        if (firstWord.equals("broker")) {
            var broker = BrokerCommand.preloaded(terminal);
            return CommandShell.configure(new CommandLine(new CommandTree()).addSubcommand(broker), terminal);
        }
        var root = new CommandLine(new CommandTree());
        Map<String, Function<Terminal, Object>> commands = commands();
        Function<Terminal, Object> named = commands.get(firstWord);
        if (named != null) {
            root.addSubcommand(named.apply(terminal));
        } else {
            commands.values().forEach(command -> root.addSubcommand(command.apply(terminal)));
        }
        return CommandShell.configure(root, terminal);
    }

    /**
     * Returns all commands for the completion script. Commands with a main class of their own are included by name
     * only.
     */
    private static CommandLine withExternalCommands(Terminal terminal) {
        CommandLine root = of(terminal, "");
        for (String externalCommand : List.of("demo", "sample", "run", "perf")) {
            root.addSubcommand(externalCommand, CommandSpec.create());
        }
        return root;
    }

    private static Map<String, Function<Terminal, Object>> commands() {
        var commands = new LinkedHashMap<String, Function<Terminal, Object>>();
        commands.put("broker", BrokerCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("topics", TopicsCommand::new);
        commands.put("produce", ProduceCommand::new);
        commands.put("consume", ConsumeCommand::new);
        commands.put("groups", GroupsCommand::new);
        commands.put("offsets", OffsetsCommand::new);
        commands.put("configs", ConfigsCommand::new);
        commands.put("acls", AclsCommand::new);
        commands.put("quotas", QuotasCommand::new);
        commands.put("delete-records", DeleteRecordsCommand::new);
        commands.put("log-dirs", LogDirsCommand::new);
        commands.put("reassign", ReassignCommand::new);
        commands.put("elect-leaders", ElectLeadersCommand::new);
        commands.put("verify-replicas", VerifyReplicasCommand::new);
        commands.put("state-changes", StateChangesCommand::new);
        commands.put("dump-log", DumpLogCommand::new);
        commands.put("secure", SecureCommand::new);
        commands.put("users", UsersCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put("apply", ApplyCommand::new);
        commands.put("doctor", DoctorCommand::new);
        commands.put("completion", terminal -> new CompletionCommand(terminal, () -> withExternalCommands(terminal)));
        return commands;
    }
}
