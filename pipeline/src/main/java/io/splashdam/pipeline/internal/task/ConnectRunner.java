package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.row.TopicWriters;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs the connectors of a pipeline in this process, each in a thread of its own. Thread-safe. {@link #close} waits until the
 * connectors have finished their current write, but at most 30 s.
 */
public final class ConnectRunner implements AutoCloseable {
    private static final Logger log = EscapingLogger.of(ConnectRunner.class);
    private static final long CLOSE_TIMEOUT_MS = 30_000;

    private final String applicationId;
    private final LogClient logClient;
    private final Map<String, Object> registrySettings;
    private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());
    /** By name. Guarded by {@code this}. */
    private final Map<String, ConnectorTask> tasks = new LinkedHashMap<>();

    private final ConnectorSites sites;
    private final ConnectorHold hold = new ConnectorHold();
    private final ConnectorFailures failures = new ConnectorFailures();
    private Runnable changeListener = () -> {};

    /**
     * Creates a runner without connectors.
     *
     * @param connection is not closed by this class. The caller closes it after the runner
     */
    public ConnectRunner(String applicationId, LogConnection connection) {
        this(applicationId, connection, Map.of());
    }

    /** Creates a runner whose sinks use the schema registry that the settings name, or else that of an embedded broker. */
    public ConnectRunner(String applicationId, LogConnection connection, Map<String, ?> registrySettings) {
        this.applicationId = applicationId;
        this.logClient = connection.unwrap(LogClient.class);
        this.sites = new ConnectorSites(logClient);
        this.registrySettings = new HashMap<>(registrySettings);
        HostBroker broker = logClient.host();
        if (broker != null && !registrySettings.containsKey(RegistryClient.URL)) {
            this.registrySettings.putAll(broker.registrySettings());
        }
    }

    /**
     * Starts to copy records from {@code connector} to a topic, which is created if it does not exist.
     *
     * @param name must stay the same across restarts, because the progress is stored under it
     */
    public void source(String name, String topic, SourceConnector connector, ConnectSettings settings) {
        source(name, topic, connector, settings, SourceTopic.UNKNOWN);
    }

    /** Starts a source of a pipeline, which knows how the topic is read. */
    public void source(
            String name, String topic, SourceConnector connector, ConnectSettings settings, SourceTopic use) {
        startTask(new SourceTask(
                applicationId,
                checked(name),
                topic,
                connector,
                use,
                logClient,
                settings,
                InstantSource.system(),
                random()));
    }

    /**
     * Starts to copy records from existing topics to {@code connector}.
     *
     * @param name must stay the same across restarts, because the progress is stored under it
     */
    public void sink(String name, List<String> topics, SinkConnector connector, ConnectSettings settings) {
        sink(name, topics, connector, settings, Map.of());
    }

    /** Starts a sink that takes the classes of keys and values from the writers of its topics. */
    public void sink(
            String name,
            List<String> topics,
            SinkConnector connector,
            ConnectSettings settings,
            Map<String, TopicWriters> writers) {
        startTask(new SinkTask(
                applicationId,
                checked(name),
                topics,
                connector,
                logClient,
                settings,
                new SinkDecoder(connector, settings, writers, registrySettings),
                InstantSource.system(),
                random()));
    }

    private RandomGenerator random() {
        synchronized (this) {
            return new SplittableRandom(random.nextLong());
        }
    }

    private static String checked(String name) {
        if (!name.matches("[a-zA-Z0-9._-]{1,100}")) {
            throw new IllegalArgumentException(
                    "connector name " + name + ": expected letters, digits, '.', '_' and '-', at most 100");
        }
        return name;
    }

    /** Sets a listener for the states of the connectors that are started later. It is called on their threads, and must not block. */
    public synchronized void onChange(Runnable listener) {
        changeListener = listener;
    }

    public ConnectorHold hold() {
        return hold;
    }

    public ConnectorSites sites() {
        return sites;
    }

    public ConnectorFailures failures() {
        return failures;
    }

    private synchronized void startTask(ConnectorTask task) {
        if (tasks.putIfAbsent(task.name, task) != null) {
            throw new IllegalArgumentException(
                    "connector " + task.name + ": there is already a connector of this name; expected a unique name");
        }
        hold.add(task);
        sites.show(new ShownConnector(applicationId, task));
        task.start(failures, changeListener);
    }

    /**
     * Closes the source or sink of a connector until {@link #resume} is called. Records that were not committed are
     * read again then.
     */
    public void pause(String name) {
        task(name).pause();
    }

    /** Resumes a connector that was paused. */
    public void resume(String name) {
        task(name).resume();
    }

    /**
     * Closes a connector and opens it again at the last committed offsets. Use it for a connector that has failed,
     * after the cause is fixed.
     */
    public void restart(String name) {
        task(name).restart();
    }

    /** Returns the current status of a connector. */
    public ConnectorStatus status(String name) {
        return task(name).status();
    }

    /** Returns the status of all connectors, in the order in which they were started. */
    public synchronized List<ConnectorStatus> status() {
        return tasks.values().stream().map(ConnectorTask::status).toList();
    }

    /** Returns the failure of the first connector that has failed, or null. */
    public @Nullable PipelineException failure() {
        return status().stream()
                .filter(each -> each.state() == ConnectorState.FAILED)
                .map(each -> failures.of(each.name()) instanceof PipelineException refusal
                        ? refusal
                        : new PipelineException(
                                PipelineException.Reason.FAILED,
                                each.name() + ": " + each.error(),
                                failures.of(each.name())))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns true when every source has ended. Sources end only with {@link ConnectSettings#isOnce}.
     */
    public boolean isExhausted() {
        return status().stream().allMatch(each -> !each.isSource() || each.state() == ConnectorState.EXHAUSTED);
    }

    /** Returns true when the sinks have written all records that their topics contain now. */
    public boolean isWritten() {
        return status().stream().allMatch(each -> writtenCheck(each.name()).getAsBoolean());
    }

    /** Returns a test for whether a sink has written the records that its topics have when the test is first called. */
    public BooleanSupplier writtenCheck(String name) {
        return task(name) instanceof SinkTask sink ? sink.writtenCheck() : () -> true;
    }

    private synchronized ConnectorTask task(String name) {
        ConnectorTask task = tasks.get(name);
        if (task == null) {
            throw new IllegalArgumentException("there is no connector " + name + "; expected one of " + tasks.keySet());
        }
        return task;
    }

    @Override
    public void close() {
        List<ConnectorTask> all;
        synchronized (this) {
            all = List.copyOf(tasks.values());
            sites.leave();
        }
        all.forEach(ConnectorTask::stop);
        try {
            for (ConnectorTask task : all) {
                if (!task.join(CLOSE_TIMEOUT_MS)) {
                    log.warn(
                            "{} did not stop within {} ms; records that it has not committed are copied again",
                            task.name,
                            CLOSE_TIMEOUT_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
