package io.splashdam.pipeline.internal.command;

import io.splashdam.shell.CommandShell;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.engine.remedy.Audience;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
    private static final List<String> NAMES = List.of(
            "run",
            "serve",
            "resume",
            "dead-letters",
            "plan",
            "preview",
            "recalculate",
            "accept",
            "print",
            "savepoint",
            "rollback",
            "rescale",
            "move",
            "perf");

    /** The options that need no command. */
    private static final Set<String> OWN_OPTIONS = Set.of("-h", "--help", "-V", "--version");

    private final Program program;
    private final Terminal terminal;
    private boolean hasProcessedAllInput;

    public ProgramCommands(Program program, PrintStream out, PrintStream err) {
        this.program = program;
        this.terminal = new Terminal(System.in, out, err);
    }

    /** Returns true if a word is the name of a command. */
    public static boolean isCommand(String word) {
        return NAMES.contains(word);
    }

    /** Contains only the command that the first word names, if there is one, because reading the options of all commands takes a while. */
    private CommandLine commands(String firstWord) {
        CommandLine root = new CommandLine(this).setCommandName(program.name());
        for (String name : isCommand(firstWord) ? List.of(firstWord) : NAMES) {
            root.addSubcommand(name, command(name));
        }
        return CommandShell.configure(root, terminal);
    }

    private Object command(String name) {
        return switch (name) {
            case "run" -> new RunCommand(terminal, program);
            case "serve" -> new ServeCommand(terminal, program);
            case "resume" -> new ResumeCommand(terminal, program.keys().get("application.id"));
            case "dead-letters" -> new DeadLettersCommand(terminal, program);
            case "plan" -> new PlanCommand(terminal, program);
            case "preview" -> new PreviewCommand(terminal, program);
            case "recalculate" -> new RecalculateCommand(terminal, program);
            case "accept" -> new AcceptCommand(terminal, program);
            case "print" -> new PrintCommand(terminal, program);
            case "savepoint" -> new SavepointCommand(terminal, program);
            case "rollback" -> new RollbackCommand(terminal, program);
            case "rescale" -> new RescaleCommand(terminal, program);
            case "move" -> new MoveCommand(terminal, program);
            case "perf" -> new BenchmarkCommand(terminal, program);
            default -> throw new IllegalArgumentException("Expected the name of a command, but found " + name);
        };
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    public int execute(String... args) {
        int exitCode = Audience.PROGRAM.during(() -> args.length == 0 ? runWithoutArguments() : parseAndRun(args));
        terminal.out().flush();
        return exitCode;
    }

    /** This is the usual call of a program, and it need not wait for the parser (docs/internals/design/build.md). */
    private int runWithoutArguments() {
        RunCommand run = new RunCommand(terminal, program);
        int exitCode = run.runWithoutArguments(program.name() + " run");
        hasProcessedAllInput = run.hasEnded();
        return exitCode;
    }

    private int parseAndRun(String[] args) {
        List<String> words = new ArrayList<>(List.of(args));
        if (args[0].startsWith("-") && !OWN_OPTIONS.contains(args[0])) {
            words.addFirst("run");
        }

        CommandLine root = commands(words.getFirst());
        int exitCode = root.execute(words.toArray(String[]::new));
        hasProcessedAllInput = root.getSubcommands().values().stream()
                .anyMatch(each -> each.getCommand() instanceof BatchCommand batch && batch.hasEnded());
        return exitCode;
    }

    /** Runs the command, and ends the process unless that has processed all input. */
    public void executeOrExit(String... args) {
        int exitCode = CommandShell.haltOnError(() -> execute(args));
        if (!hasProcessedAllInput) {
            System.exit(exitCode);
        }
    }
}
