package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.reset.Operation;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.CommandShell;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.Terminal;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Defines the pipeline for a command, and reports its failure. Used once, by the main thread. */
@Command(sortOptions = false, footerHeading = "%nExamples:%n")
abstract class PipelineCommand implements Runnable {
    final Terminal terminal;

    @Mixin
    final PipelineOrigin origin;

    private final List<String> examples;

    /** Null unless the command has a parser. */
    private @Nullable CommandSpec spec;

    /** The name of a command without a parser. */
    private String unparsedName = "";

    @Option(names = "--stacktrace", order = 1, description = "Print the whole stack trace if the pipeline fails.")
    private boolean printsStack;

    /** @param examples the arguments of each example in the help */
    PipelineCommand(Terminal terminal, PipelineOrigin origin, String... examples) {
        this.terminal = terminal;
        this.origin = origin;
        this.examples = origin.examples(List.of(examples));
    }

    @Spec
    final void setSpec(CommandSpec spec) {
        this.spec = spec;
        spec.usageMessage()
                .footer(examples.stream()
                        .map(each -> ("  ${COMMAND-FULL-NAME} " + each).stripTrailing())
                        .toArray(String[]::new));
    }

    abstract void execute();

    @Override
    public final void run() {
        try {
            execute();
        } catch (PipelineException e) {
            if (printsStack) {
                e.printStackTrace(terminal.err());
            }
            throw FailureReport.of(e, origin::isOwn);
        }
    }

    /** Runs the command without a parser, and returns its exit code. The options keep the initial values of their fields. */
    final int runWithoutArguments(String name) {
        unparsedName = name;
        return CommandShell.runWithoutArguments(name, this, terminal);
    }

    /** Returns the keys that apply unless the pipeline or the command line has them. */
    Map<String, String> defaults() {
        return Map.of();
    }

    /**
     * Returns the pipeline with the log that the command opens.
     *
     * @param options the keys that the other options of the command stand for
     */
    final PipelineDefinition define(LogOptions log, Map<String, String> options) {
        PipelineDefinition definition = define(declared -> log.keysWithLog(declared, options), true);
        Path data = definition.settings().embedded();
        if (data != null && log.isDefaultDirectory()) {
            UsualDirectory.ofUser().expect(definition.graph(), data);
        }
        return definition;
    }

    /**
     * Returns the pipeline.
     *
     * @param commandLine returns the declared keys together with those of the command line
     * @param needsLog false if the command does not open the log of the pipeline
     */
    final PipelineDefinition define(UnaryOperator<Map<String, String>> commandLine, boolean needsLog) {
        Map<String, String> keys;
        PipelineSettings settings;
        try {
            keys = commandLine.apply(origin.keys());
            keys.putAll(origin.options());
            defaults().forEach(keys::putIfAbsent);
            settings = LogOptions.settings(keys, needsLog);
        } catch (PipelineException e) {
            throw e.reason() == Reason.INVALID && e.getCause() == null ? usage(String.valueOf(e.getMessage())) : e;
        }
        return origin.define(keys, settings);
    }

    /** Returns a runner, or fails at once if nothing listens at the address of the cluster. Only a service waits for it. */
    static Runner connected(PipelineDefinition definition) {
        String bootstrap = definition.settings().bootstrap();
        if (bootstrap != null) {
            ConnectOptions.to(bootstrap, definition.clientSettings())
                    .withoutStoredSettings()
                    .requireListener();
        }
        return new Runner(definition);
    }

    /** Runs an operation on the stopped pipeline or application, and prints its steps. */
    final ResetReport maintain(Maintenance maintenance, Operation operation) {
        String id = origin.applicationId();
        return id == null
                ? maintenance.onPipeline(terminal, operation, define(maintenance.log(), Map.of()))
                : maintenance.onApplication(terminal, operation, id);
    }

    /** Returns the directory of a savepoint, which is the command's own parameter. */
    final Location directory(@Nullable String parsed) {
        String directory = origin.parameter(parsed);
        if (directory == null || new File(directory).isFile()) {
            throw usage("the DIR of the savepoint is needed as the last parameter");
        }
        try {
            return Location.of(directory);
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    final boolean hasOption(String name) {
        return spec != null && spec.commandLine().getParseResult().hasMatchedOption(name);
    }

    /** Returns a failure that refers to the help of this command. */
    final CommandFailure usage(String what) {
        String name = spec == null ? unparsedName : spec.qualifiedName();
        return CommandFailure.usage(what, "see `" + name + " --help`");
    }
}
