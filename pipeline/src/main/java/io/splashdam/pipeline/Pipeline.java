package io.splashdam.pipeline;

import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Schemes;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineFile;
import io.splashdam.pipeline.internal.graph.PipelinePicture;
import io.splashdam.pipeline.internal.lifecycle.PipelineRun;
import io.splashdam.pipeline.internal.move.MoveOperation;
import io.splashdam.pipeline.internal.pause.PausedParts;
import io.splashdam.pipeline.internal.preview.LiveLog;
import io.splashdam.pipeline.internal.preview.PreviewRequest;
import io.splashdam.pipeline.internal.preview.Previewer;
import io.splashdam.pipeline.internal.recalculate.Choices;
import io.splashdam.pipeline.internal.reset.Operation;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.pipeline.internal.savepoint.RescaleOperation;
import io.splashdam.pipeline.internal.savepoint.RollbackOperation;
import io.splashdam.pipeline.internal.savepoint.SavepointOperation;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs sources, applications and sinks that are connected by topics. docs/guides/pipelines.md has the rules.
 * {@link PipelineBuilder#main} runs a pipeline as a program. This class is for a program that controls the run itself:
 *
 * <pre>{@code
 * try (Pipeline pipeline = Pipeline.builder("quakes")
 *         .source("raw", DataFiles.feed("quakes.csv"))
 *         .application("clean", Clean.topology())
 *         .application("daily", Daily.topology())
 *         .sink("daily", FileSink.into(Path.of("out")))
 *         .build(Embedded.on(splashdam))) {
 *     System.out.print(pipeline.run());
 *     System.out.println(pipeline.app("daily").store("counts").get("Alaska"));
 * }
 * }</pre>
 *
 * For a bounded run, a program calls {@link #run()}. A service calls {@link #serve}, and {@link #awaitTermination} if its thread has
 * nothing else to do. A pipeline starts only once.
 *
 * <p>Several processes can run the same pipeline on a cluster. They share the tasks of the applications. Each connector,
 * and an application with {@code exchange=local}, runs in one elected process, and the others stand by.
 *
 * <p>An embedded broker closes its pipelines before it stops. Thread-safe.
 *
 * <p>A failure is a {@code PipelineException}, whose {@code reason()} corresponds to the exit code of a command. A command exits with
 * 130 or 143 if no broker has responded within about ten seconds after Ctrl-C or SIGTERM. A bounded run also fails after a rewritten
 * log file that it has read twice, and if a sink may have stale rows.
 *
 * <p>A service prints {@code running application.id=… console=http://…} when its parts have started. SIGTERM or Ctrl-C commits and
 * exits. A bounded run ends when the sources have reached the end of their data, and no record is left between the parts. Plugins end
 * when they are quiet. The start waits without a limit for the snapshots of sources. After 30 seconds, a warning names the part for
 * which it waits.
 *
 * <p>If several processes run with {@code --close-windows}, one of them takes all tasks and closes the last windows, so read the
 * results from topics and not from stores. If another process is a service, the runs wait until you stop it. The processes of a
 * pipeline use groups such as {@code ID-splashdam-version-running}.
 *
 * <p>The target of a sink belongs to one log. A copy of the data directory and a restored backup count as another log, but a renamed
 * directory does not. After {@code recalculate --take-over}, the former log is refused, and its service ends. In a table that is not
 * the pipeline's own, other rows remain. Pipelines with different ids may share a target.
 *
 * <p>HTTP sinks, your own sinks, plugins and feeds with {@code move.to} record no log, so a copy could repeat their requests or take
 * their input. In a copy, they wait for {@code accept} if the original has used the same host or files. A program with such a sink
 * also refuses to create a second default data directory. It notes the first one in {@code $XDG_STATE_HOME/splashdam}, by default in
 * {@code ~/.local/state}. To start from nothing, give {@code --embedded}.
 */
public final class Pipeline implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Pipeline.class);

    private final PartGraph parts;

    private final PipelineRun run;

    Pipeline(PipelineRun run) {
        this.parts = run.instance().definition().graph();
        this.run = run;
    }

    /** Returns an empty builder. Progress and state are stored under the id, so it must be the same in each run. */
    public static PipelineBuilder builder(String id) {
        return new PipelineBuilder(Map.of("application.id", id));
    }

    /**
     * Returns a builder with the keys of a file for {@code splashdam run}. A {@code classpath} in the file becomes the
     * context class loader of the thread that builds the pipeline.
     *
     * @throws PipelineException if the file cannot be read
     */
    public static PipelineBuilder read(Path file) {
        return new PipelineBuilder(PipelineFile.read(file));
    }

    /** Returns the parts and their topics in the format {@code text}, {@code mermaid} or {@code svg}. */
    public String describe(String format) {
        return PipelinePicture.of(parts, format);
    }

    /**
     * Returns what a start would do, what has changed, and what {@link #recalculate()} would do.
     * Changes nothing.
     *
     * <p>The command {@code plan} migrates an earlier format. With {@code -o json}, read its fields {@code answer}, {@code is_refused}
     * and {@code is_recalculated_at_start}.
     *
     * <p>You can run the command while the old version runs. With an embedded broker, that requires the service's user and machine,
     * and a file system with hard links. No backup with {@code --data} can run meanwhile.
     *
     * @throws PipelineException if there is no plan, for example because an input topic is missing
     */
    public PipelinePlan plan() {
        return run.whileStopped(run.checks()::plan);
    }

    /**
     * Processes all new input, and returns a summary. Windows whose end the input has not reached stay open for the next run. The
     * stores can be queried until {@link #close}. Only a pipeline without sources may have been {@linkplain #serve served} before.
     *
     * @throws PipelineException if a check or a part fails, which closes the pipeline, or if this or an earlier
     *     run has had {@linkplain PipelineSummary#losses losses}
     */
    public PipelineSummary run() throws InterruptedException {
        return run(new RunOptions());
    }

    /** Like {@link #run()}, with options. */
    public PipelineSummary run(RunOptions options) throws InterruptedException {
        return run.run(options.closesWindows);
    }

    /**
     * Starts all parts, which then follow their input until {@link #close}. Returns when the stores have been restored,
     * and the sources of joined tables have filled them. It never recalculates by itself. After {@link #recalculate()}, it
     * also waits for the results of the existing input, while producers and HTTP sources can write.
     *
     * <p>If a version with other stages, topics, stores or connectors runs on the cluster, this method first waits until that has stopped.
     *
     * <p>Once all parts are open, a part that fails is {@linkplain #paused paused}, and the others continue. If this method waits
     * for that part, it returns only after the console or another thread has let the part continue.
     *
     * @throws PipelineException if a check fails or a part cannot be opened, which closes the pipeline
     */
    public void serve() {
        try {
            run.serve();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PipelineException(Reason.STOPPED, "The start of " + parts.id() + " was interrupted", e);
        }
    }

    /**
     * Waits until the sources in this process find no more data, and the present records have passed all applications
     * and sinks. The pipeline keeps running, and its windows stay open. Returns false on timeout.
     *
     * @throws PipelineException if a part has failed, or is {@linkplain #paused paused} until a user acts
     */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        return run.awaitCaughtUp(timeout);
    }

    /**
     * Waits until a started pipeline has been closed. A {@linkplain #paused paused} part does not end the wait.
     *
     * @throws PipelineException if the log, the state directory or the heap has failed. The pipeline is closed first
     */
    public void awaitTermination() throws InterruptedException {
        run.awaitTermination();
    }

    /**
     * Returns the parts that a bad record or an exception has paused since {@link #serve}. Those of other processes of this
     * pipeline appear within seconds.
     */
    public List<PausedPart> paused() {
        return pausedParts().pauses().stream()
                .map(each -> new PausedPart(
                        each.part(),
                        each.cause(),
                        each.record().isEmpty() ? null : each.record(),
                        each.deadLetterTopic(),
                        each.isRetrying()))
                .toList();
    }

    /**
     * Lets a paused part try again from its last commit, in all processes.
     *
     * @return false if the part is no longer paused
     * @throws PipelineException if the log cannot be used
     */
    public boolean resume(PausedPart part) {
        try {
            return pausedParts().resume(part.name());
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    /**
     * Lets a paused part move its record to the dead letters, and continue. The decision is stored in the log. It also holds for
     * other processes and later runs, whenever this record fails.
     *
     * @return false if the part is no longer paused at this record
     * @throws IllegalArgumentException if the failure has no {@linkplain PausedPart#record record}
     * @throws PipelineException if the decision cannot be stored
     */
    public boolean skip(PausedPart part) {
        if (part.record() == null) {
            throw new IllegalArgumentException(
                    part.name() + " has no record to skip; remove the cause, and call resume");
        }
        try {
            return pausedParts().skip(part.name(), part.record());
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    private PausedParts pausedParts() {
        return run.instance().paused();
    }

    /**
     * Returns the application with this name or id, for example for queries, or throws a {@link PipelineException}. Before the
     * start, it reads the log to find the id of a renamed application.
     */
    public KafkaStreams app(String name) {
        return run.instanceWithKeptIds().app(name).streams();
    }

    /** Returns the only application, or throws an {@link IllegalStateException}. */
    public KafkaStreams app() {
        if (parts.applications().size() != 1) {
            throw new IllegalStateException(
                    "Expected one application, but found " + parts.applications() + "; use app(name)");
        }
        return run.instanceWithKeptIds().apps().get(0).streams();
    }

    /** Lets tests reach the connectors. */
    ConnectRunner connectors() {
        return run.instance().connectors();
    }

    /** Returns the status of each connector. */
    public List<ConnectorStatus> status() {
        return connectors().status();
    }

    /** Returns the status of a connector that has started, or throws an {@link IllegalArgumentException}. */
    public ConnectorStatus status(String connector) {
        return connectors().status(connector);
    }

    /** Returns what the pipeline has done so far, also after it has been closed. */
    public PipelineSummary summary() {
        return run.summary();
    }

    /**
     * Replays the input of the live pipeline with this code, and compares the results, as {@code splashdam preview} does. The live
     * pipeline may be running. Its log is only read, and no connector runs. The replay has a log of its own in the directory
     * {@code ID-preview}, so a later preview of the same code only catches up.
     *
     * @throws PipelineException if the pipeline has never run, if there are obstacles, or if this code fails at a record
     */
    public Preview preview() throws InterruptedException {
        return preview(new PreviewOptions());
    }

    /** Like {@link #preview()}, with options. */
    public Preview preview(PreviewOptions options) throws InterruptedException {
        var request = new PreviewRequest(
                options.directory,
                options.allowed,
                options.keyFields,
                options.startsAgain,
                Objects.requireNonNullElse(options.progress, log::info),
                options.changes);
        PipelineDefinition definition = run.instance().definition();
        try (LogClient live = LiveLog.connect(run.instance().logClient(), definition)) {
            return new Previewer(definition, () -> live, request, new RunSignals()).run();
        }
    }

    /**
     * Discards the results that the present code and the log no longer give, with everything that depends on
     * them. The next run replays the log, and then replaces the pipeline's own tables and files. Unchanged earlier parts
     * keep their results. Call it before the start or after {@link #close}. It can be repeated after a failure.
     *
     * @return the parts that start again; none if no difference has been noticed
     * @throws PipelineException if an affected part is running, or if there are {@linkplain Recalculation#obstacles obstacles}.
     *     Nothing has then been changed
     * @see PipelineBuilder#recalculateOnChange
     */
    public Recalculation recalculate() {
        return recalculate(new RecalculateOptions());
    }

    /** Like {@link #recalculate()}, with options. */
    public Recalculation recalculate(RecalculateOptions options) {
        var choices = new Choices(options.allowed, options.reread, options.resent, Set.of(), options.includesAll);
        return run.whileStopped(instance -> run.checks().recalculate(instance, choices));
    }

    /**
     * Keeps the results although a recalculation would change them. Later runs no longer report that, and the corrected lines
     * of a file are ignored. In a copy of the log or a restored backup that a start has refused, it only lets that log continue in
     * the place of the original. Call it before the start or after {@link #close}.
     *
     * @return the differences that have been accepted
     * @throws PipelineException if the source of an edited file is running, or a recalculation has not finished
     */
    public List<Difference> accept() {
        return run.whileStopped(run.checks()::accept);
    }

    /**
     * Copies the state and the offsets of all applications to a new or empty directory, as {@code splashdam savepoint} does.
     * {@link #rollback(Path)} goes back to them. Call it before the start or after {@link #close}. Producers may go on.
     *
     * @throws PipelineException if an application is running, or the directory cannot be used
     */
    public ResetReport savepoint(Path directory) {
        return savepoint(directory, new SavepointOptions());
    }

    /** Like {@link #savepoint(Path)}, with options. */
    public ResetReport savepoint(Path directory, SavepointOptions options) {
        return whileStopped(new SavepointOperation(Location.of(directory)), options.shared);
    }

    /** Like {@link #savepoint(Path)}, for a directory or for a prefix in a bucket, such as {@code s3://bucket/before-v2}. */
    public ResetReport savepoint(String directory) {
        return savepoint(Schemes.path(directory));
    }

    /** Like {@link #savepoint(String)}, with options. */
    public ResetReport savepoint(String directory, SavepointOptions options) {
        return savepoint(Schemes.path(directory), options);
    }

    /**
     * Returns all applications to the state and the offsets of a savepoint, as {@code splashdam rollback} does.
     * No output is emptied. Call it before the start or after {@link #close}. It can be repeated after a failure.
     *
     * @throws PipelineException if an application is running, the savepoint cannot be used, or options have to decide about a topic
     */
    public ResetReport rollback(Path directory) {
        return rollback(directory, new RollbackOptions());
    }

    /** Like {@link #rollback(Path)}, for a directory or for a prefix in a bucket, such as {@code s3://bucket/before-v2}. */
    public ResetReport rollback(String directory) {
        return rollback(Schemes.path(directory));
    }

    /** Like {@link #rollback(String)}, with options. */
    public ResetReport rollback(String directory, RollbackOptions options) {
        return rollback(Schemes.path(directory), options);
    }

    /** Like {@link #rollback(Path)}, with options. */
    public ResetReport rollback(Path directory, RollbackOptions options) {
        return whileStopped(
                new RollbackOperation(Location.of(directory), options.kept, options.skipped, options.isDryRun),
                options.shared);
    }

    /**
     * Spreads each store over this number of tasks, as {@code splashdam rescale --execute} does. The report names the stores
     * that keep their tasks. Call it before the start or after {@link #close}. It can be repeated, also after a failure.
     *
     * @throws PipelineException if an application is running, or {@code tasks} is not a multiple of a present number
     */
    public ResetReport rescale(int tasks) {
        return rescale(tasks, new RescaleOptions());
    }

    /** Like {@link #rescale(int)}, with options. */
    public ResetReport rescale(int tasks, RescaleOptions options) {
        return whileStopped(
                new RescaleOperation(tasks, options.applications, options.keyedStores, options.isDryRun),
                options.shared);
    }

    /**
     * Moves the pipeline with its topics, its state and its targets to a cluster, as {@code splashdam move --execute} does. Afterwards,
     * build the pipeline with that connection; the present log is refused. Call it before the start or after {@link #close}, when
     * the producers have stopped. It can be repeated, also after a failure.
     *
     * @param cluster stays open. Its settings include the credentials, and may include {@code replication.factor}
     * @throws PipelineException if a part or a producer is running, or the cluster has a topic or a group with one of the names
     */
    public ResetReport moveTo(LogConnection cluster) {
        return moveTo(cluster, new MoveOptions());
    }

    /** Like {@link #moveTo(LogConnection)}, with options. */
    public ResetReport moveTo(LogConnection cluster, MoveOptions options) {
        return whileStopped(
                new MoveOperation(cluster, options.topics, options.skippedGroups, options.isDryRun), options.shared);
    }

    private ResetReport whileStopped(Operation operation, SharedOptions options) {
        Consumer<String> receiver = options.progress;
        ResetReport report = run.whileStopped(
                instance -> operation.onPipeline(instance, options.timeout, receiver == null ? log::info : receiver));
        if (receiver == null && !operation.isDryRun()) {
            // A note can say that results are lost, and a program may never read the report.
            report.notes().forEach(log::warn);
        }
        return report;
    }

    /** Commits and stops the applications, for which it waits up to 30 seconds, and then stops the connectors. */
    @Override
    public void close() {
        run.close();
    }
}
