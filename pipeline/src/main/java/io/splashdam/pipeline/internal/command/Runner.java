package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.local.LocalException;
import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.lifecycle.PipelineRun;
import io.splashdam.pipeline.internal.pause.RecordFailure;
import io.splashdam.pipeline.internal.preview.PreviewRequest;
import io.splashdam.pipeline.internal.preview.Previewer;
import io.splashdam.pipeline.internal.recalculate.Choices;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.pipeline.internal.runtime.StartChecks;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.errors.TopologyException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Opens the log of a pipeline, and runs the pipeline until it ends, fails, or gets SIGTERM. Owned by the main thread. */
final class Runner {
    private final PipelineDefinition definition;

    private final Consumer<PipelineRun> addService;

    /** Specifies when a run ends. */
    enum Goal {
        /** It runs until a signal. */
        SERVICE,
        /** It processes all existing data, and closes the last windows. */
        END,
        /** It processes all existing data, and leaves the last windows to the next run. */
        END_KEEPING_WINDOWS
    }

    Runner(PipelineDefinition definition) {
        this(definition, run -> {});
    }

    Runner(PipelineDefinition definition, Consumer<PipelineRun> addService) {
        this.definition = definition;
        this.addService = addService;
    }

    /** Prints what a start would do. */
    void plan(PlanReport report) {
        try (var log = OpenedLog.forPlan(definition.settings());
                var run = new PipelineRun(definition, log.connection(), new RunSignals())) {
            report.print(run.whileStopped(run.checks()::plan));
        } catch (RuntimeException e) {
            throw withExitCode(e);
        }
    }

    /** Compares the results of the present code with the live ones. */
    Preview preview(PreviewRequest request) {
        try (var stop = new StopRequest(definition);
                var live = new OpenedLiveLog(definition)) {
            return new Previewer(definition, live, request, stop.signals()).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted", "");
        } catch (RuntimeException e) {
            throw withExitCode(e);
        }
    }

    /** Keeps the results although a recalculation would change them, and prints what has been accepted. Fails if a conflict of state remains. */
    void accept(Terminal terminal, boolean isJson) {
        try (var log = OpenedLog.of(definition.settings(), true);
                var run = new PipelineRun(definition, log.connection(), new RunSignals())) {
            List<Difference> accepted = run.whileStopped(run.checks()::accept);
            if (isJson) {
                terminal.out().println(Json.line(accepted));
            } else {
                accepted.forEach(each -> terminal.out().println("accepted " + each.part() + ": " + each.reason()));
            }
            terminal.out().flush();
            if (accepted.isEmpty()) {
                terminal.err().println("there is nothing to accept");
            }
            // With recalculate.on.change, the next run removes a conflict by itself.
            String conflicts = definition.settings().recalculation().isOnChange()
                    ? ""
                    : new StartChecks(run.instance()).explainConflicts();
            if (!conflicts.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        "accepting does not change the state, so this conflict remains.\n" + conflicts,
                        "");
            }
            if (!accepted.isEmpty()) {
                terminal.err()
                        .println("No input has been processed. The next run or service reads the input that waits.");
            }
        } catch (RuntimeException e) {
            throw withExitCode(e);
        }
    }

    /**
     * Runs the pipeline. Returns true if it has reached the end of its input, and false if a signal has stopped it.
     *
     * @throws PipelineException if a part has failed, or the results are incomplete
     */
    boolean run(Goal goal, RunReport report) {
        return run(goal, report, any -> {});
    }

    /** Discards the results that a replay would change, and then runs like {@link #run(Goal, RunReport)}. */
    boolean recalculate(RecalculateFlags flags, Goal goal, RunReport report) {
        Choices choices = flags.choices();
        return run(goal, report, run -> {
            PipelineInstance instance = run.whileStopped(unstarted -> unstarted);
            if (goal == Goal.SERVICE) {
                run.checks().recalculateForService(instance, choices);
            } else if (run.checks().recalculate(instance, choices).steps().isEmpty()
                    && choices.resent().isEmpty()) {
                report.onProgress(
                        choices.includesAll()
                                ? "No part has results that can be calculated again, so the run only continues."
                                : "No new change has been noticed, so the run only continues; --all recalculates everything.");
            }
        });
    }

    private boolean run(Goal goal, RunReport report, Consumer<PipelineRun> beforeStart) {
        try (var stop = new StopRequest(definition)) {
            // A source without an end is refused before the broker is opened.
            var _ = goal == Goal.SERVICE ? null : definition.graph().once();
            try (var log = OpenedLog.forRun(definition)) {
                return new Launch(log, stop, report).runTo(goal, beforeStart);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted", "");
        } catch (RuntimeException e) {
            throw withExitCode(e);
        }
    }

    static RuntimeException withExitCode(RuntimeException e) {
        String message = String.valueOf(e.getMessage());
        if (e instanceof IllegalArgumentException || e instanceof ConfigException) {
            return CommandFailure.usage(message, "");
        }
        if (e instanceof io.splashdam.broker.config.setting.ConfigException) {
            return CommandFailure.usage("the embedded broker: " + message, "");
        }
        if (e instanceof StartFailure || e instanceof TopologyException || e instanceof LocalException) {
            return new CommandFailure(ExitCode.FAILED, message, "");
        }
        return e instanceof UncheckedIOException ? new CommandFailure(ExitCode.CONFLICT, message, "") : e;
    }

    /** Adds the output and the signals of the command to a run. */
    private final class Launch {
        private final long beginNs = System.nanoTime();
        private final RunProgress progress = new RunProgress(beginNs);
        private final String where;
        private final RunReport report;
        private final PipelineRun run;

        private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "splashdam-progress");
            thread.setDaemon(true);
            return thread;
        });
        private boolean isOpen;
        private @Nullable PipelineInstance lookedAt;

        Launch(OpenedLog log, StopRequest stop, RunReport report) {
            this.where = log.where();
            this.report = report;
            this.run = new PipelineRun(definition, log.connection(), stop.signals());
            run.leaveFailureToCaller();
            run.onOpen(this::onOpen);
            addService.accept(run);
        }

        boolean runTo(Goal goal, Consumer<PipelineRun> beforeStart) throws InterruptedException {
            Throwable reported = null;
            try {
                return runAndClose(goal, beforeStart);
            } catch (PipelineException e) {
                reported = e.getCause();
                throw e.reason() == Reason.FAILED ? withRemedies(e) : e;
            } finally {
                run.instance().logOtherFailures(reported);
            }
        }

        /** Adds the ways to continue if a record has caused the failure. */
        private PipelineException withRemedies(PipelineException e) {
            String message = String.valueOf(e.getMessage()).replaceFirst("\\.$", "");
            RecordFailure failure =
                    run.instance().paused().recordFailureIn(message).orElse(null);
            if (failure == null) {
                return e;
            }
            return new PipelineException(
                    Reason.FAILED, message + ". " + failure.remedies(definition.graph()), e.getCause());
        }

        private boolean runAndClose(Goal goal, Consumer<PipelineRun> beforeStart) throws InterruptedException {
            if (goal != Goal.SERVICE) {
                progress.showWaits();
            }
            PipelineException incomplete = null;
            boolean hasEnded = false;
            try (run) {
                lookAtInstance();
                beforeStart.accept(run);
                if (goal == Goal.SERVICE) {
                    run.serve();
                    run.awaitTermination();
                } else {
                    run.run(goal == Goal.END);
                    hasEnded = true;
                }
            } catch (PipelineException e) {
                if (e.reason() == Reason.INCOMPLETE) {
                    incomplete = e;
                } else if (e.reason() != Reason.STOPPED) {
                    throw e;
                }
            } finally {
                ticker.shutdownNow();
                if (isOpen) {
                    report.looks().end();
                }
            }
            if (!run.hasStarted()) {
                // A signal has stopped the recalculation that precedes the start.
                return false;
            }
            // The last commit may have failed.
            run.awaitTermination();
            PipelineSummary summary = run.summary();
            report.onEnd(summary, dropped());
            if (incomplete != null) {
                throw incomplete;
            }
            if (hasEnded && goal == Goal.END_KEEPING_WINDOWS) {
                report.onWindowsKept(summary);
            }
            return hasEnded;
        }

        /** The run replaces its instance for a renamed application, and for a second run. */
        private void lookAtInstance() {
            PipelineInstance present = run.instance();
            if (!present.equals(lookedAt)) {
                lookedAt = present;
                report.looks().begin(present.apps());
            }
        }

        private void onOpen(String addresses) {
            lookAtInstance();
            if (isOpen) {
                // A recalculation has started a second run.
                return;
            }
            isOpen = true;
            report.onOpen("running application.id=" + definition.id() + " " + where + addresses + " ms="
                    + (System.nanoTime() - beginNs) / 1_000_000);
            var _ = ticker.scheduleWithFixedDelay(this::showProgress, 1, 1, TimeUnit.SECONDS);
        }

        private void showProgress() {
            report.looks().printNew();
            String line = progress.line(run::summary, System.nanoTime());
            if (line != null) {
                report.onProgress(line);
            }
        }

        /** The log has the first example and a remedy for each of these lines. */
        private List<String> dropped() {
            List<ManagedApplication> apps = run.instance().apps();
            List<String> lines = new ArrayList<>();
            for (int i = 0; i < apps.size(); i++) {
                String name = apps.size() == 1
                        ? ""
                        : definition.graph().applications().get(i) + ": ";
                for (DroppedRecords dropped : apps.get(i).streams().droppedRecords()) {
                    describe(dropped).ifPresent(line -> lines.add(name + line));
                }
            }
            return lines;
        }
    }

    /** Returns a line for the summary, unless its table of steps already counts the records. */
    static Optional<String> describe(DroppedRecords records) {
        String what = switch (records.cause()) {
            case LATE_FOR_SOME_WINDOWS -> "too late for some of their windows";
            case LATE_FOR_TABLE -> "joined out of order";
            case LATE_FOR_RESULT -> "processed after a result that they could have changed";
            case BEFORE_TABLE -> "processed before the first row of their table";
            case DELETED -> "deleted before they were read";
            default -> null;
        };
        return Optional.ofNullable(what)
                .map(text -> "records " + text + " in " + records.label() + ": " + records.count());
    }
}
