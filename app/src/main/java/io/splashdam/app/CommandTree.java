package io.splashdam.app;

import io.splashdam.app.acls.AclsCommand;
import io.splashdam.app.apply.ApplyCommand;
import io.splashdam.app.backup.BackupCommand;
import io.splashdam.app.backup.RestoreCommand;
import io.splashdam.app.cluster.ClusterCommand;
import io.splashdam.app.completion.CompletionCommand;
import io.splashdam.app.configs.ConfigsCommand;
import io.splashdam.app.connect.ConnectCommand;
import io.splashdam.app.connect.ConnectorsCommand;
import io.splashdam.app.connect.Installer;
import io.splashdam.app.demo.DemoCommand;
import io.splashdam.app.demo.SampleCommand;
import io.splashdam.app.doctor.DoctorCommand;
import io.splashdam.app.dump.DumpLogCommand;
import io.splashdam.app.elect.ElectLeadersCommand;
import io.splashdam.app.groups.GroupsCommand;
import io.splashdam.app.history.StateChangesCommand;
import io.splashdam.app.logdirs.LogDirsCommand;
import io.splashdam.app.offsets.OffsetsCommand;
import io.splashdam.app.quotas.QuotasCommand;
import io.splashdam.app.reassign.ReassignCommand;
import io.splashdam.app.records.ConsumeCommand;
import io.splashdam.app.records.ProduceCommand;
import io.splashdam.app.records.RestoreLogCommand;
import io.splashdam.app.records.StoresCommand;
import io.splashdam.app.repair.RepairCommand;
import io.splashdam.app.reset.ResetCommand;
import io.splashdam.app.run.FileCommands;
import io.splashdam.app.schemas.SchemasCommand;
import io.splashdam.app.secure.SecureCommand;
import io.splashdam.app.secure.UsersCommand;
import io.splashdam.app.server.BrokerCommand;
import io.splashdam.app.server.RebuildQuorumCommand;
import io.splashdam.app.topics.TopicsCommand;
import io.splashdam.app.trim.DeleteRecordsCommand;
import io.splashdam.app.verify.VerifyReplicasCommand;
import io.splashdam.perf.PerfCommand;
import io.splashdam.shell.CommandShell;
import io.splashdam.shell.Terminal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The root command. */
@Command(
        name = "splashdam",
        description = "A durable log for Kafka clients, and stream processing on it.",
        footerHeading = "%n",
        footer = {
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

    private static Map<String, Function<Terminal, Object>> commands() {
        var commands = new LinkedHashMap<String, Function<Terminal, Object>>();
        commands.put("demo", DemoCommand::new);
        commands.put("sample", SampleCommand::new);
        commands.put("broker", BrokerCommand::new);
        commands.putAll(FileCommands.byName());
        commands.put("reset", ResetCommand::new);
        commands.put("dead-letters", FileCommands::deadLetters);
        commands.put("connect", ConnectCommand::new);
        commands.put("connectors", ConnectorsCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("topics", TopicsCommand::new);
        commands.put("produce", ProduceCommand::new);
        commands.put("consume", ConsumeCommand::new);
        commands.put("schemas", SchemasCommand::new);
        commands.put("stores", StoresCommand::new);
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
        commands.put("repair", RepairCommand::new);
        commands.put("rebuild-quorum", RebuildQuorumCommand::new);
        commands.put("state-changes", StateChangesCommand::new);
        commands.put("dump-log", DumpLogCommand::new);
        commands.put("secure", SecureCommand::new);
        commands.put("users", UsersCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put("restore-log", RestoreLogCommand::new);
        commands.put("apply", ApplyCommand::new);
        commands.put("doctor", DoctorCommand::new);
        commands.put(
                "perf",
                terminal -> PerfCommand.of(terminal, new Installer(terminal.err())::jars)
                        .addSubcommand("pipeline", FileCommands.benchmark(terminal)));
        commands.put("completion", terminal -> new CompletionCommand(terminal, () -> of(terminal, "")));
        return commands;
    }
}
