package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.TopicDefinition;
import io.splashdam.pipeline.pause.PausedParts;
import io.splashdam.pipeline.provenance.TargetOwner;
import io.splashdam.pipeline.records.PipelineRecords;
import io.splashdam.pipeline.task.ConnectRunner;
import io.splashdam.pipeline.task.ConnectorFailures;
import io.splashdam.pipeline.task.ConnectorHold;
import io.splashdam.pipeline.task.ConnectorSites;
import io.splashdam.pipeline.task.SinkClasses;
import io.splashdam.pipeline.task.StartLoad;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.CatchUp;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.app.StartPreview;
import io.splashdam.streams.engine.app.Supervision;
import io.splashdam.streams.engine.changes.StatePlan;
import io.splashdam.streams.engine.log.InputLimit;
import io.splashdam.streams.engine.log.LoadLog;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.plan.EventTimeTopics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the applications and connectors of a pipeline in this process. Thread-safe.
 */
public final class PipelineInstance implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PipelineInstance.class);

    private static final long CHECK_MS = 5;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final PartGraph parts;
    private final LogClient logClient;
    private final InputLimit limit = new InputLimit();
    private final List<KafkaStreams> apps;
    private final ConnectRunner connectors;
    private final PausedParts paused;

    /**
     * Creates a pipeline with any number of applications.
     *
     * @param logClient is closed with the pipeline
     * @param clientSettings the settings of the connectors for Kafka and a schema registry. The applications have their own
     */
    public PipelineInstance(PartGraph parts, LogClient logClient, Map<String, String> clientSettings) {
        this.parts = parts;
        LogClient shared = parts.namedTopics().stream()
                .findFirst()
                .map(logClient::withElections)
                .orElse(logClient);
        this.logClient = shared.withSettings(clientSettings);
        this.apps = parts.applications().stream()
                .map(each -> new KafkaStreams(each.definition(), each.config(), limit.applyTo(shared)))
                .toList();
        Lifecycle.connect(apps.stream().map(app -> app.unwrap(Lifecycle.class)).toList());
        Map<String, ?> registry = apps.size() == 1 && !clientSettings.containsKey(RegistryClient.URL)
                ? parts.applications().get(0).config().originals()
                : clientSettings;
        this.connectors = new ConnectRunner(parts.id(), limitedLog(), registry);
        this.paused = new PausedParts(parts.id(), this.logClient, InstantSource.system());
    }

    /** Runs the checks of the topics and of all applications. Returns the topics that have to be created. */
    private List<TopicDefinition> check() {
        List<TopicDefinition> missing = TopicPlan.missingTopics(parts, logClient);
        if (!parts.plugins().isEmpty()) {
            // Unlike our own sources, plugins do not notice that an unfinished reset has emptied their topics.
            var unused = ResetMarker.generation(logClient, parts.id());
        }
        apps.forEach(app -> app.unwrap(Lifecycle.class).check(partitionCounts(missing)));
        new RenameCheck(parts, logClient).verify();
        return missing;
    }

    /** Returns for each application what a start would do. Changes nothing. */
    List<StartPreview> previews() {
        Map<String, Integer> planned = partitionCounts(TopicPlan.missingTopics(parts, logClient));
        new RenameCheck(parts, logClient).verify();
        return apps.stream()
                .map(app -> app.unwrap(Lifecycle.class).preview(planned))
                .toList();
    }

    /** Returns the ids of the applications whose topologies do not match their state, or that seem renamed. Changes nothing. */
    public Set<String> conflicts() {
        Map<String, Integer> planned = partitionCounts(TopicPlan.creatableTopics(parts, logClient));
        Stream<String> changed = apps.stream()
                .map(app -> app.unwrap(Lifecycle.class).preview(planned).state())
                .filter(state -> !state.conflicts().isEmpty())
                .map(StatePlan::applicationId);
        return Stream.concat(changed, new RenameCheck(parts, logClient).renamed())
                .collect(Collectors.toSet());
    }

    /** Joined topics either all have a number of partitions, or all get the default of the brokers. */
    private static Map<String, Integer> partitionCounts(List<TopicDefinition> topics) {
        return topics.stream()
                .collect(Collectors.toMap(TopicDefinition::name, topic -> Math.max(1, topic.partitions())));
    }

    /**
     * Runs all checks, creates the missing topics, and starts the applications and connectors. No records flow until
     * {@link #release} is called, so that a program can stop first if a store, file or table cannot be opened.
     *
     * @param isEnding true if the sources end when they have read all existing data
     * @param keepInput the limit for the input topics, or null
     */
    void startHeld(boolean isEnding, @Nullable Duration keepInput) {
        PartGraph started = isEnding ? parts.once() : parts;
        supervise(isEnding);
        apps.forEach(KafkaStreams::pause);
        connectors.unwrap(ConnectorHold.class).hold();
        connectors.unwrap(ConnectorHold.class).setOwner(targetOwner());
        prepareTopics(check(), keepInput);
        apps.forEach(KafkaStreams::start);
        started.connectors().forEach(this::start);
        log.info(
                "Started pipeline {} with {} connectors",
                parts.id(),
                parts.connectors().size() + parts.plugins().size());
    }

    private void prepareTopics(List<TopicDefinition> missing, @Nullable Duration keepInput) {
        var kept = new KeptInput(parts, keepInput, logClient);
        kept.beforeCreating(missing, System.currentTimeMillis());
        for (TopicDefinition topic : missing) {
            logClient.createTopicIfAbsent(topic.name(), topic.partitions(), EventTimeTopics.settings(topic.settings()));
            // An embedded broker logs it itself.
            if (logClient.host() == null) {
                log.info("Created topic {} with partitions={}", topic.name(), logClient.partitionCount(topic.name()));
            }
        }
        kept.apply(System.currentTimeMillis());
        new InputReport(parts, kept, logClient).findings().forEach(finding -> log.warn("{}", finding));
    }

    private void supervise(boolean isEnding) {
        paused.setService(!isEnding);
        for (int i = 0; i < apps.size(); i++) {
            paused.add(parts.applications().get(i), supervisionOf(apps.get(i)));
        }
        parts.connectors().forEach(connector -> paused.add(connector, connectors));
        connectors.unwrap(ConnectorFailures.class).setSupervisor(paused);
        connectors.unwrap(ConnectorSites.class).show(paused);
    }

    private void start(ConnectorDefinition connector) {
        if (connector.source() != null) {
            connectors.source(connector.name(), connector.topic(), connector.source(), connector.settings());
        } else if (connector.sink() != null) {
            connector
                    .topics()
                    .forEach(topic -> connectors.unwrap(SinkClasses.class).add(topic, parts.formatsOf(topic)));
            connectors.sink(connector.name(), connector.topics(), connector.sink(), connector.settings());
        }
    }

    /** Returns true if all stores have been restored, and all connectors have been opened or wait to be. */
    boolean isOpen() {
        return connectors.unwrap(ConnectorHold.class).isOpen()
                && apps.stream().allMatch(PipelineInstance::isRunningOrPaused);
    }

    private static boolean isRunningOrPaused(KafkaStreams app) {
        return app.state() == KafkaStreams.State.RUNNING
                || !supervisionOf(app).cause().isEmpty();
    }

    private static Supervision supervisionOf(KafkaStreams app) {
        return app.unwrap(Lifecycle.class).context().supervision();
    }

    /** Returns true if a part is paused after a failure, or a source retries. */
    boolean hasFailingPart() {
        return !paused.pauses().isEmpty()
                || connectors.status().stream()
                        .anyMatch(each -> each.isSource() && each.state() == ConnectorState.RETRYING);
    }

    /** Returns true if the sources have copied the data that existed at their start, also in other processes. */
    boolean hasLoaded(LoadLog loads) {
        loads.refresh();
        return connectors.status().stream()
                .filter(ConnectorStatus::isSource)
                .allMatch(source -> source.state() == ConnectorState.STANDBY
                        ? !loads.isOpen(source.name())
                        : connectors.unwrap(ConnectorHold.class).startLoad(source.name()) != StartLoad.OPEN);
    }

    /** Lets the records flow after {@link #startHeld}. */
    void release() {
        apps.forEach(KafkaStreams::resume);
        connectors.unwrap(ConnectorHold.class).release();
    }

    public TargetOwner targetOwner() {
        return new TargetOwner(new PipelineRecords(logClient, parts.id()));
    }

    public PausedParts paused() {
        return paused;
    }

    public LogClient logClient() {
        return logClient;
    }

    /** Returns the limit that applies to the applications and connectors. */
    InputLimit limit() {
        return limit;
    }

    LogClient limitedLog() {
        return limit.applyTo(logClient);
    }

    /** Returns the applications, in the order of their definitions. */
    public List<KafkaStreams> apps() {
        return apps;
    }

    /** Returns the runner of the connectors, which can pause and restart them. */
    public ConnectRunner connectors() {
        return connectors;
    }

    /** Waits for the sources, and then until no record is left. Returns false on timeout or after a failure. */
    boolean awaitDrained(BooleanSupplier areSourcesDone, Duration timeout) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
        // More input may follow, so the inputs keep holding time.
        try (PipelineEnd end = new PipelineEnd(parts, apps, connectors, logClient, CatchUp.Goal.PRESENT)) {
            while (!(areSourcesDone.getAsBoolean() && end.advance())) {
                if (hasStopped() || paused.failure() != null || System.nanoTime() - deadlineNs > 0) {
                    return false;
                }
                Thread.sleep(CHECK_MS);
            }
            return true;
        }
    }

    /**
     * Returns the steps that bring a started pipeline to its end.
     *
     * @param closesWindows true if the last windows are closed, as by {@link KafkaStreams#endInput}
     */
    PipelineEnd end(boolean closesWindows) {
        return new PipelineEnd(parts, apps, connectors, logClient, PipelineEnd.ofEndedInput(closesWindows));
    }

    /** Returns true if a connector has failed, or an application has failed or has been closed. */
    boolean hasStopped() {
        return apps.stream().anyMatch(app -> app.state().hasStartedOrFinishedShuttingDown())
                || connectors.status().stream().anyMatch(each -> each.state() == ConnectorState.FAILED);
    }

    /** Commits and stops the applications, for which it waits up to 30 seconds, and then stops the connectors. */
    @Override
    public void close() {
        try {
            paused.close();
            long deadlineNs = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
            apps.forEach(app -> app.close(Duration.ZERO));
            apps.forEach(app -> app.close(Duration.ofNanos(Math.max(0, deadlineNs - System.nanoTime()))));
        } finally {
            connectors.close();
            // A log client opens its connections again if it is used after its application has closed it.
            apps.forEach(
                    app -> app.unwrap(Lifecycle.class).context().logClient().close());
            logClient.close();
        }
    }
}
