package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.shell.CommandShell;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.engine.remedy.Audience;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Defines the command line of a {@link Program}. Used once, by the main thread. */
@Command(
        customSynopsis = "${COMMAND-NAME} [COMMAND] [OPTIONS]",
        description = {
            "Runs a pipeline of Splashdam. Without a command, it processes all new input and exits.",
            "The broker is embedded, with its data in ./ID-data, unless you add --embedded DIR or --bootstrap HOST:PORT.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ${COMMAND-NAME}",
            "  ${COMMAND-NAME} --backfill --close-windows --set num.stream.threads=4",
            "  ${COMMAND-NAME} serve --listen 9092",
            "  ${COMMAND-NAME} serve --bootstrap broker:9092",
            "  ${COMMAND-NAME} preview --bootstrap broker:9092",
            "  ${COMMAND-NAME} recalculate",
            "",
            "Options follow the command. ID is the id of the pipeline.",
            "Exit codes: 0 ok, 1 failed, 2 usage, 3 not found, 4 unreachable or timed out, 5 conflict.",
            "`${COMMAND-NAME} COMMAND --help` shows options and examples."
        })
public final class ProgramCommands {
    private final Program program;
    private final Terminal terminal;
    private final RunCommand run;
    private final RecalculateCommand recalculate;

    public ProgramCommands(Program program, PrintStream out, PrintStream err) {
        this.program = program;
        this.terminal = new Terminal(System.in, out, err);
        this.run = new RunCommand(terminal, program);
        this.recalculate = new RecalculateCommand(terminal, program);
    }

    /** Returns true if a word is the name of a command. */
    public static boolean isCommand(String word) {
        var empty = new Program(
                Program.class,
                Map.of("application.id", ""),
                (_, settings) -> PipelineDefinition.of(settings),
                _ -> {},
                run -> run);
        return new ProgramCommands(empty, System.out, System.err)
                .commands()
                .getSubcommands()
                .containsKey(word);
    }

    private CommandLine commands() {
        CommandLine root = new CommandLine(this).setCommandName(program.name());
        List.of(
                        run,
                        new ServeCommand(terminal, program),
                        new ResumeCommand(terminal, program.keys().get("application.id")),
                        new DeadLettersCommand(terminal, program),
                        new PlanCommand(terminal, program),
                        new PreviewCommand(terminal, program),
                        recalculate,
                        new AcceptCommand(terminal, program),
                        new PrintCommand(terminal, program),
                        new SavepointCommand(terminal, program),
                        new RollbackCommand(terminal, program),
                        new RescaleCommand(terminal, program),
                        new MoveCommand(terminal, program))
                .forEach(root::addSubcommand);
        root.addSubcommand("perf", new BenchmarkCommand(terminal, program));
        return CommandShell.configure(root, terminal);
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    public int execute(String... args) {
        CommandLine root = commands();

        List<String> words = new ArrayList<>(List.of(args));
        boolean namesCommand = args.length > 0
                && (!args[0].startsWith("-")
                        || root.getCommandSpec().optionsMap().containsKey(args[0]));
        if (!namesCommand) {
            words.add(0, "run");
        }
        int exitCode = Audience.PROGRAM.during(() -> root.execute(words.toArray(String[]::new)));
        terminal.out().flush();
        return exitCode;
    }

    /** Runs the command, and ends the process unless that has processed all input. */
    public void executeOrExit(String... args) {
        int exitCode = CommandShell.haltOnError(() -> execute(args));
        if (!run.hasEnded() && !recalculate.hasEnded()) {
            System.exit(exitCode);
        }
    }
}
