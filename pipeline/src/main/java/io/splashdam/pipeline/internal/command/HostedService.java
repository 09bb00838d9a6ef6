package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.console.Site;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.lifecycle.PipelineRun;
import io.splashdam.pipeline.internal.recalculate.Choices;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.CommandShell;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.engine.remedy.Audience;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/**
 * Does the work of the command {@code serve} in a framework, which owns the signals, the output and the end of the process. One
 * thread calls {@link #serve}, and any thread the other methods. Failures are thrown as {@link CommandFailure}.
 */
public final class HostedService implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HostedService.class);

    private final Program program;
    private final OpenedLog opened;
    private final RunSignals signals = new RunSignals();
    private final PipelineRun run;
    private final Site site;
    private final @Nullable Choices recalculation;

    private HostedService(
            Program program, PipelineDefinition definition, OpenedLog opened, @Nullable Choices recalculation) {
        this.program = program;
        this.opened = opened;
        this.recalculation = recalculation;
        this.run = new PipelineRun(definition, opened.connection(), signals);
        this.site = run.site();
        program.addServiceTo(run);
        run.onOpen(addresses -> log.info("running application.id={} {}{}", definition.id(), opened.where(), addresses));
    }

    /**
     * Opens the log of a pipeline, which has not started.
     *
     * @param options the options of {@code serve}
     * @param broker replaces the log that the keys name, and stays open
     */
    public static HostedService open(Program program, List<String> options, @Nullable Splashdam broker) {
        try {
            ServeCommand command = parse(program, options);
            PipelineDefinition definition = broker == null ? command.definition() : command.definitionWithoutLog();
            OpenedLog opened = broker == null ? OpenedLog.forRun(definition) : OpenedLog.on(broker);
            try {
                return new HostedService(program, definition, opened, command.recalculation());
            } catch (RuntimeException e) {
                opened.close();
                throw e;
            }
        } catch (RuntimeException e) {
            throw withExitCode(program, e);
        }
    }

    private static ServeCommand parse(Program program, List<String> options) {
        var terminal = new Terminal(System.in, System.out, System.err);
        var command = new ServeCommand(terminal, program);
        try {
            CommandShell.configure(new CommandLine(command), terminal).parseArgs(options.toArray(String[]::new));
        } catch (CommandLine.ParameterException e) {
            throw PipelineSettings.usage(e.getMessage() + "; see `serve --help`");
        }
        return command;
    }

    private static RuntimeException withExitCode(Program program, RuntimeException e) {
        RuntimeException failure = e instanceof PipelineException ofPipeline
                ? FailureReport.of(ofPipeline, program::isOwn)
                : Runner.withExitCode(e);
        if (!failure.equals(e)) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    /**
     * Runs the pipeline until {@link #stop} or a failure that does not pause its part.
     *
     * @param onServing is called when the pipeline follows its input
     */
    public void serve(Runnable onServing) {
        // The framework's process has the commands of a program, so messages can name them.
        var _ = Audience.PROGRAM.during(() -> {
            serveUntilStopped(onServing);
            return 0;
        });
    }

    private void serveUntilStopped(Runnable onServing) {
        try (run) {
            if (recalculation != null) {
                run.checks().recalculateForService(run.whileStopped(unstarted -> unstarted), recalculation);
            }
            run.serve();
            onServing.run();
            run.awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "the pipeline was interrupted", "");
        } catch (RuntimeException e) {
            if (!(e instanceof PipelineException failure && failure.reason() == PipelineException.Reason.STOPPED)) {
                throw withExitCode(program, e);
            }
        }
    }

    /** Lets {@link #serve} commit and return. Does not block. */
    public void stop() {
        signals.requestStop();
    }

    public PipelineRun run() {
        return run;
    }

    /** Returns the health and the metrics of the parts, and those of an embedded broker. */
    public Site site() {
        return site;
    }

    /** Returns true if the start replays the input after a change. */
    public boolean recalculates() {
        return recalculation != null;
    }

    /** Returns the embedded broker, or null on a cluster. */
    public @Nullable Splashdam broker() {
        return opened.broker();
    }

    @Override
    public void close() {
        try (opened) {
            run.close();
        }
    }
}
