package io.splashdam.pipeline.command;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.command.Runner.Goal;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelinePicture;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.CommandShell;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.state.remedy.Audience;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
            "  ${COMMAND-NAME} recalculate",
            "",
            "Options follow the command. ID is the id of the pipeline.",
            "Exit codes: 0 ok, 1 failed, 2 usage, 3 not found, 4 unreachable or timed out, 5 conflict.",
            "`${COMMAND-NAME} COMMAND --help` shows options and examples."
        })
public final class ProgramCommands {
    private final Program program;
    private final Terminal terminal;
    private boolean hasRunToEnd;

    public ProgramCommands(Program program, PrintStream out, PrintStream err) {
        this.program = program;
        this.terminal = new Terminal(System.in, out, err);
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    public int execute(String... args) {
        CommandLine root = new CommandLine(this).setCommandName(program.name());
        List.of(
                        new Run(),
                        new Serve(),
                        new ResumeCommand(terminal, program.keys().get("application.id")),
                        new Plan(),
                        new Recalculate(),
                        new Accept(),
                        new Print(),
                        new Savepoint(),
                        new Rollback(),
                        new Rescale(),
                        new Perf())
                .forEach(root::addSubcommand);
        CommandShell.configure(root, terminal);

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
        if (!hasRunToEnd) {
            System.exit(exitCode);
        }
    }

    /** Fails at once if nothing listens at the address. Only a service waits for its cluster. */
    private static void requireCluster(PipelineDefinition definition) {
        String bootstrap = definition.settings().bootstrap();
        if (bootstrap != null) {
            ConnectOptions.to(bootstrap, definition.clientSettings())
                    .withoutStoredSettings()
                    .requireListener();
        }
    }

    private void expectEnd() {
        if (!hasRunToEnd) {
            throw new CommandFailure(ExitCode.FAILED, "stopped before the end of the input", "the next run continues");
        }
    }

    private void noteOpenWindows(PipelineDefinition definition, Goal goal) {
        if (goal == Goal.END_KEEPING_WINDOWS
                && definition.graph().applications().stream()
                        .anyMatch(each -> each.outline().canLeaveWindowsOpen())) {
            terminal.err()
                    .println("The last windows stay open for the next run; --close-windows closes them permanently.");
        }
    }

    private abstract class Subcommand implements Runnable {
        @Mixin
        private FailureOptions failures = new FailureOptions();

        abstract void execute();

        @Override
        public final void run() {
            try {
                execute();
            } catch (PipelineException e) {
                throw failures.report(e, program::isOwn, terminal);
            }
        }
    }

    @Command(
            name = "run",
            sortOptions = false,
            description = {
                "Process all new input, print a summary, and exit (default).",
                "The next run continues with the same state and windows.",
                ""
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  ${ROOT-COMMAND-NAME}",
                "  ${ROOT-COMMAND-NAME} --close-windows -o json",
                "  ${ROOT-COMMAND-NAME} run --bootstrap broker:9092 --set num.stream.threads=4"
            })
    private final class Run extends Subcommand {
        @Mixin
        private CloseWindowsOption windows = new CloseWindowsOption();

        @Option(
                names = "--backfill",
                description =
                        "Close no window before all input has been read. Use it while a producer loads unsorted history.")
        private boolean isBackfill;

        @Mixin
        private LogOptions log = new LogOptions();

        @Mixin
        private ServerOptions servers = new ServerOptions();

        @Mixin
        private OutputOptions output = new OutputOptions();

        @Override
        void execute() {
            Map<String, String> keys = program.keys(log, servers.keys());
            boolean opensPort = !Collections.disjoint(keys.keySet(), ServerOptions.KEYS);
            keys.putIfAbsent("console", "off");
            Goal goal = windows.goal();
            if (isBackfill) {
                keys.put("backfill", "true");
            }

            PipelineDefinition definition = program.define(keys, true);

            requireCluster(definition);
            hasRunToEnd = new Runner(definition).run(goal, new ProgramReport(terminal, output.isJson(), opensPort));
            expectEnd();
            noteOpenWindows(definition, goal);
        }
    }

    @Command(
            name = "serve",
            sortOptions = false,
            description = {"Follow the input, with the web console, until SIGTERM or Ctrl-C.", ""},
            footerHeading = "%nExamples:%n",
            footer = {
                "  ${ROOT-COMMAND-NAME} serve --listen 9092",
                "  ${ROOT-COMMAND-NAME} serve --listen 9092 --recalculate",
                "  ${ROOT-COMMAND-NAME} serve --bootstrap broker:9092 --http 7070 --console off"
            })
    private final class Serve extends Subcommand {
        @Mixin
        private RecalculateOption recalculation = new RecalculateOption();

        @Mixin
        private LogOptions log = new LogOptions();

        @Mixin
        private ServerOptions servers = new ServerOptions();

        @Override
        void execute() {
            PipelineDefinition definition = program.define(program.keys(log, servers.keys()), true);
            recalculation.run(
                    new Runner(definition, program.addService()),
                    Goal.SERVICE,
                    new ProgramReport(terminal, false, true));
        }
    }

    @Command(
            name = "plan",
            sortOptions = false,
            description = {
                "Print the stages and tasks, what has changed, and what a run or a recalculation would do.",
                "Changes nothing. Fails if a start would be refused: with 5 if that is because of the state.",
                ""
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ${ROOT-COMMAND-NAME} plan", "  ${ROOT-COMMAND-NAME} plan --bootstrap broker:9092 -o json"})
    private final class Plan extends Subcommand {
        @Mixin
        private LogOptions log = new LogOptions();

        @Mixin
        private OutputOptions output = new OutputOptions();

        @Override
        void execute() {
            PipelineDefinition definition = program.define(log);
            requireCluster(definition);
            new Runner(definition).plan(new PlanReport(terminal.out(), output.isJson()));
        }
    }

    @Command(
            name = "recalculate",
            sortOptions = false,
            description = {
                "Replay the log with the present code.",
                "Calculates the changed parts and all behind them again, processes all input, and then replaces the pipeline's"
                        + " own tables and files. `plan` shows the steps. Fails with 5 if something would be lost or repeated.",
                ""
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ${ROOT-COMMAND-NAME} recalculate", "  ${ROOT-COMMAND-NAME} recalculate --all --resend alerts"})
    private final class Recalculate extends Subcommand {
        @Mixin
        private RecalculateFlags flags = new RecalculateFlags();

        @Mixin
        private CloseWindowsOption windows = new CloseWindowsOption();

        @Mixin
        private LogOptions log = new LogOptions();

        @Mixin
        private OutputOptions output = new OutputOptions();

        @Override
        void execute() {
            Map<String, String> keys = program.keys(log, Map.of());
            keys.putIfAbsent("console", "off");
            PipelineDefinition definition = program.define(keys, true);
            requireCluster(definition);
            hasRunToEnd = new Runner(definition)
                    .recalculate(flags, windows.goal(), new ProgramReport(terminal, output.isJson(), false));
            expectEnd();
            noteOpenWindows(definition, windows.goal());
        }
    }

    @Command(
            name = "accept",
            sortOptions = false,
            description = {
                "Keep the results although a recalculation would change them.",
                "Later runs no longer report that, and the corrected lines of a file are ignored.",
                ""
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ${ROOT-COMMAND-NAME} accept"})
    private final class Accept extends Subcommand {
        @Mixin
        private LogOptions log = new LogOptions();

        @Mixin
        private OutputOptions output = new OutputOptions();

        @Override
        void execute() {
            PipelineDefinition definition = program.define(log);
            requireCluster(definition);
            new Runner(definition).accept(terminal, output.isJson());
        }
    }

    @Command(
            name = "print",
            sortOptions = false,
            description = {"Print the pipeline as text or as a diagram. No broker is needed.", ""},
            footerHeading = "%nExamples:%n",
            footer = {"  ${ROOT-COMMAND-NAME} print svg > pipeline.svg"})
    private final class Print extends Subcommand {
        @Parameters(arity = "0..1", paramLabel = "FORMAT", description = "text (default), mermaid or svg.")
        private String format = "text";

        @Mixin
        private LogOptions log = new LogOptions();

        @Override
        void execute() {
            if (!PipelinePicture.FORMATS.contains(format)) {
                throw CommandFailure.usage(
                        "there is no format " + format, "expected one of " + PipelinePicture.FORMATS);
            }
            PipelineDefinition definition = program.define(log.keys(program.keys(), Map.of()), false);
            terminal.out().print(PipelinePicture.of(definition.graph(), format));
        }
    }

    @Command(
            name = "savepoint",
            sortOptions = false,
            description = {
                "Copy the state and the offsets of the stopped pipeline to a directory.",
                "`rollback DIR` returns to this point.",
                ""
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ${ROOT-COMMAND-NAME} savepoint before-v2"})
    private final class Savepoint extends Subcommand {
        @Parameters(paramLabel = "DIR", description = "A new or empty directory.")
        private Path directory = Path.of("");

        @Mixin
        private Maintenance maintenance = new Maintenance();

        @Override
        void execute() {
            maintenance.onPipeline(
                    terminal, new SavepointFlags(directory), program.define(maintenance.log()), Set.of());
        }
    }

    @Command(
            name = "rollback",
            sortOptions = false,
            description = {
                "Return the stopped pipeline to the state and the offsets of a savepoint.",
                "Shows the steps, and takes them with --execute. No output is emptied.",
                ""
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ${ROOT-COMMAND-NAME} rollback before-v2 --execute"})
    private final class Rollback extends Subcommand {
        @Parameters(paramLabel = "DIR", description = "The directory of the command `savepoint`.")
        private Path directory = Path.of("");

        @Mixin
        private RollbackFlags flags = new RollbackFlags();

        @Mixin
        private Maintenance maintenance = new Maintenance();

        @Override
        void execute() {
            maintenance.onPipeline(terminal, flags.to(directory), program.define(maintenance.log()), Set.of());
        }
    }

    @Command(
            name = "rescale",
            sortOptions = false,
            description = {
                "Spread the state of the stopped pipeline over more tasks.",
                "Shows the steps, and takes them with --execute.",
                ""
            },
            footerHeading = "%nExamples:%n",
            footer = {"  ${ROOT-COMMAND-NAME} rescale --tasks 12 --execute"})
    private final class Rescale extends Subcommand {
        @Mixin
        private ApplicationOption applications = new ApplicationOption();

        @Mixin
        private RescaleFlags flags = new RescaleFlags();

        @Mixin
        private Maintenance maintenance = new Maintenance();

        @Override
        void execute() {
            maintenance.onPipeline(terminal, flags, program.define(maintenance.log()), applications.names());
        }
    }

    @Command(
            name = "perf",
            sortOptions = false,
            description = {LoadFlags.SUMMARY, LoadFlags.DESCRIPTION, ""},
            footerHeading = "%nExamples:%n",
            footer = {
                "  ${ROOT-COMMAND-NAME} perf --sample orders=orders.csv",
                "  ${ROOT-COMMAND-NAME} perf --sample orders=orders.csv --unique orders=id --report load.html",
                "  ${ROOT-COMMAND-NAME} perf --sample orders=orders.csv --rate 5000 --seconds 60 -o json"
            })
    private final class Perf extends Subcommand {
        @Mixin
        private LoadFlags flags = new LoadFlags();

        @Override
        void execute() {
            flags.run(program.define(flags.keys(program.keys(), Map.of()), false), terminal);
        }
    }
}
