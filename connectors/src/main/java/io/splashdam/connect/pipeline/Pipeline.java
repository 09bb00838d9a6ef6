package io.splashdam.connect.pipeline;

import io.splashdam.connect.PipelineException;
import io.splashdam.connect.PipelineException.Reason;
import io.splashdam.connect.reset.Request;
import io.splashdam.connect.reset.Rescale;
import io.splashdam.connect.reset.Reset;
import io.splashdam.connect.reset.ResetOptions;
import io.splashdam.connect.reset.ResetReport;
import io.splashdam.connect.reset.Savepoint;
import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectorHold;
import io.splashdam.connect.runtime.ConnectorStatus;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Runs sources, applications and sinks that are connected by topics. docs/guides/pipelines.md has the rules.
 *
 * <pre>{@code
 * try (Pipeline pipeline = Pipeline.builder("quakes")
 *         .source("raw", FileTail.of(Path.of("quakes.csv")))
 *         .application("clean", Clean.topology())
 *         .application("daily", Daily.topology())
 *         .sink("daily", FileSink.into(Path.of("out")))
 *         .build(Embedded.on(splashdam))) {
 *     System.out.print(pipeline.runToEnd());
 *     System.out.println(pipeline.app("daily").store("counts").get("Alaska"));
 * }
 * }</pre>
 *
 * A batch job calls {@link #runToEnd}. A service calls {@link #start}, and {@link #awaitTermination} if its thread has
 * nothing else to do. A pipeline starts only once.
 *
 * <p>Several processes can run the same pipeline on a cluster. They share the tasks of the applications. Each connector,
 * and an application with {@code exchange=local}, runs in one elected process, and the others stand by.
 *
 * <p>An embedded broker closes its pipelines before it stops. Thread-safe.
 */
public final class Pipeline implements AutoCloseable {
    private final PipelineParts parts;
    private final Map<String, String> clientSettings;
    private final LogClient connection;
    private final PipelineInstance instance;
    private final PipelineRun run;

    /** Creates a pipeline of one application and the connectors that it declares. It closes the connection. */
    public Pipeline(Topology topology, StreamsConfig config, LogConnection connection) {
        this(definition(new PipelineApplication(config.applicationId(), config, topology)), connection, Launcher.NONE);
    }

    Pipeline(PipelineDefinition definition, LogConnection connection, Launcher launcher) {
        this.parts = definition.parts();
        this.clientSettings = definition.clientSettings();
        this.connection = connection.unwrap(LogClient.class);
        this.instance = new PipelineInstance(parts, this.connection, definition.clientSettings());
        this.run = new PipelineRun(definition, instance, launcher);
    }

    private static PipelineDefinition definition(PipelineApplication app) {
        var parts = new PipelineParts(app.name(), List.of(app), PipelineConnectors.of(app.topology()), List.of());
        return new PipelineDefinition(PipelineSettings.of(Map.of("console", "off"), true), parts);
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
    public static PipelineBuilder load(Path file) {
        return new PipelineBuilder(PipelineFile.read(file));
    }

    /** Returns the parts and their topics in the format {@code text}, {@code mermaid} or {@code svg}. */
    public String describe(String format) {
        return PipelinePicture.of(parts, format);
    }

    /**
     * Returns what a start would do. Changes nothing.
     *
     * @throws PipelineException if there is no plan, for example because an input topic is missing
     */
    public PipelinePlan plan() {
        try {
            return PipelinePlan.of(parts, instance.previews());
        } catch (RuntimeException e) {
            throw PipelineRun.failure(e);
        }
    }

    /**
     * Starts the pipeline, processes all existing data, and closes the last windows, as {@code --exit-at-end} does. The
     * stores can be queried until {@link #close}. Only a pipeline without sources may have been started before.
     *
     * <p>If several instances call this method, one of them takes over all tasks to close the windows. The others close
     * their pipelines, and return when that instance has finished.
     *
     * @throws PipelineException if a check or a part fails, which closes the pipeline, or if the summary has losses
     */
    public PipelineSummary runToEnd() throws InterruptedException {
        return finish(true);
    }

    /** Runs like {@link #runToEnd}, but keeps the last windows open, so that the next run continues them. */
    public PipelineSummary runToEndKeepingWindows() throws InterruptedException {
        return finish(false);
    }

    private PipelineSummary finish(boolean closesWindows) throws InterruptedException {
        run.runToEnd(connection, closesWindows);
        PipelineSummary summary = summary();
        if (!summary.losses().isEmpty()) {
            String losses = String.join(".\n", summary.losses());
            throw new PipelineException(Reason.INCOMPLETE, "the results are incomplete. " + losses);
        }
        return summary;
    }

    /**
     * Runs all checks, creates the missing topics, and starts all parts. Returns when the stores have been restored,
     * and the sources of joined tables have filled them. A connector that fails later does not stop the other parts:
     * {@link #status} returns the reason, and {@link ConnectRunner#restart} continues.
     *
     * @throws PipelineException if a check or a part fails, which closes the pipeline
     */
    public void start() {
        try {
            run.start(connection, false);
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new PipelineException(Reason.STOPPED, "The start of " + parts.id() + " was interrupted", e);
        }
    }

    /**
     * Waits until the sources in this process find no more data, and the present records have passed all applications
     * and sinks. The pipeline keeps running, and its windows stay open. Returns false on timeout.
     *
     * @throws PipelineException if a part has failed
     */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        run.expectStarted();
        BooleanSupplier sources = connectors().unwrap(ConnectorHold.class).sourcesCaughtUp();
        boolean isCaughtUp = instance.awaitDrained(sources, timeout);
        run.throwFailure();
        return isCaughtUp;
    }

    /**
     * Waits until a started pipeline has been closed, or a part fails.
     *
     * @throws PipelineException if a part has failed. The pipeline is closed first
     */
    public void awaitTermination() throws InterruptedException {
        run.expectStarted();
        run.awaitTermination();
    }

    /** Returns the application with this name or id, for example for queries, or throws a {@link PipelineException}. */
    public KafkaStreams app(String name) {
        return instance.apps().get(parts.indexOf(name));
    }

    /** Returns the only application, or throws an {@link IllegalStateException}. */
    public KafkaStreams app() {
        if (instance.apps().size() != 1) {
            throw new IllegalStateException(
                    "Expected one application, but found " + parts.applications() + "; use app(name)");
        }
        return instance.apps().get(0);
    }

    /** Returns the runner of the connectors, which can pause and restart them. */
    public ConnectRunner connectors() {
        return instance.connectors();
    }

    /** Returns the status of each connector. */
    public List<ConnectorStatus> status() {
        return connectors().status();
    }

    /** Returns what the pipeline has done so far, also after it has been closed. */
    public PipelineSummary summary() {
        return PipelineSummary.of(parts, instance.apps(), status());
    }

    /** Resets all applications, so that the next run calculates their results again. Sources keep their topics. */
    public ResetReport reset() {
        return reset(new ResetOptions());
    }

    /**
     * Deletes the state of applications, <b>empties their output topics</b>, and sets their offsets, as {@code splashdam
     * reset --execute} does. Call it before the start or after {@link #close}. It can be repeated after a failure.
     *
     * @throws PipelineException if an affected part is running, or the options have to decide about a topic
     */
    public ResetReport reset(ResetOptions options) {
        return whileStopped(options, (log, request) -> Reset.run(log, request, ResetStages.of(parts, log)));
    }

    /**
     * Copies the state and the offsets of all applications to a new or empty directory, as {@code splashdam savepoint} does.
     * {@link ResetOptions#toSavepoint} returns to them. Call it before the start or after {@link #close}. Producers may go on.
     *
     * @throws PipelineException if an application is running, or the directory cannot be used
     */
    public ResetReport savepoint(Path directory) {
        return savepoint(directory, new ResetOptions());
    }

    /** Like {@link #savepoint(Path)}, with the options {@code timeout} and {@code onProgress}. */
    public ResetReport savepoint(Path directory, ResetOptions options) {
        return whileStopped(
                options,
                (log, request) -> Savepoint.write(
                        log, request, ResetStages.of(parts, log), ResetStages.tables(parts), directory));
    }

    /**
     * Spreads each store over this number of tasks, as {@code splashdam rescale --execute} does. The report names the stores
     * that keep their tasks. Call it before the start or after {@link #close}. It can be repeated, also after a failure.
     *
     * @throws PipelineException if an application is running, or {@code tasks} is not a multiple of a present number
     */
    public ResetReport rescale(int tasks) {
        return rescale(tasks, new ResetOptions());
    }

    /** Like {@link #rescale(int)}, with the options {@code application}, {@code keyedStore}, {@code dryRun}, {@code timeout} and {@code onProgress}. */
    public ResetReport rescale(int tasks, ResetOptions options) {
        return whileStopped(options, (log, request) -> {
            // The applications of this object would remember the plans for the earlier state.
            try (PipelineInstance planning = new PipelineInstance(parts, log, clientSettings)) {
                return new Rescale(
                                log,
                                request,
                                tasks,
                                (id, keyed) -> planning.apps()
                                        .get(parts.indexOf(id))
                                        .unwrap(Lifecycle.class)
                                        .rescale(tasks, keyed))
                        .run(ResetStages.of(parts, log));
            }
        });
    }

    private ResetReport whileStopped(ResetOptions options, BiFunction<LogClient, Request, ResetReport> command) {
        UnaryOperator<String> idOf =
                name -> parts.applications().get(parts.indexOf(name)).config().applicationId();
        // A consumer waits for its last fetch when it is closed.
        try (LogClient own = instance.logClient().withSettings(Map.of("fetch.max.wait.ms", 10))) {
            var request = new Request(parts.id(), parts.topics(), idOf, options);
            return request.logNotes(command.apply(own, request));
        } catch (RuntimeException e) {
            throw PipelineRun.failure(e);
        }
    }

    /** Commits and stops the applications, for which it waits up to 30 seconds, and then stops the connectors. */
    @Override
    public void close() {
        run.close();
    }
}
