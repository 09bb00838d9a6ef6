package io.splashdam.worker;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.metrics.InputLags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.ThreadUtils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.TargetState;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorStateInfo.AbstractState;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorType;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the connectors to the process. One thread asks the cluster for their progress, which can block. The other reads
 * their states from memory. Thread-safe.
 */
final class Monitor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Monitor.class);
    private static final long INTERVAL_MS = 2_000;
    private static final long DRAIN_CHECK_MS = 200;
    private static final int DRAIN_CHECKS_PER_WARNING = 300;
    private static final int MAX_SHOWN_PARTITIONS = 3;

    private final Herder herder;
    private final PluginWorker.Context context;
    private final String pipeline;
    private final SinkLags sinks;
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(2, ThreadUtils.createThreadFactory("connect-monitor-%d", true));
    private final Map<String, InputLags> arrivals = new ConcurrentHashMap<>();
    private final Map<String, List<InstanceReport.Input>> inputs = new ConcurrentHashMap<>();
    private final Map<String, String> positions = new ConcurrentHashMap<>();

    /** Used by the thread that starts and ends the worker. */
    private final List<SourceEnd> running = new ArrayList<>();

    Monitor(Herder herder, DistributedConfig config, PluginWorker.Context context) {
        this.herder = herder;
        this.context = context;
        this.pipeline = context.declared().isEmpty()
                ? config.groupId()
                : context.declared().get(0).pipeline();
        this.sinks = new SinkLags(config);
    }

    void start() {
        for (Runnable work : List.<Runnable>of(this::measure, this::publish)) {
            var _ = threads.scheduleWithFixedDelay(work, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns the lag of each sink at its latest measurement, in offsets. */
    Map<String, Long> lags() {
        Map<String, Long> lags = new TreeMap<>();
        inputs.forEach((name, each) -> lags.put(
                name, each.stream().mapToLong(InstanceReport.Input::lag).sum()));
        return lags;
    }

    void awaitSnapshot(PluginWorker.Snapshot snapshot, DeclaredConnectors declared)
            throws ExecutionException, InterruptedException {
        declared(true).forEach(source -> running.add(new SourceEnd(source, herder, sinks, declared, nowMs())));
        List<SourceEnd> unfinished = new ArrayList<>(snapshot.marks().isEmpty() ? List.of() : running);
        while (!unfinished.isEmpty()) {
            for (SourceEnd source : List.copyOf(unfinished)) {
                if (source.hasFinishedSnapshot(snapshot, nowMs())) {
                    unfinished.remove(source);
                }
            }
            Thread.sleep(DRAIN_CHECK_MS);
        }
    }

    void endSources() throws ExecutionException, InterruptedException {
        while (!running.isEmpty()) {
            Thread.sleep(DRAIN_CHECK_MS);
            for (SourceEnd source : List.copyOf(running)) {
                if (source.stopIfQuiet(nowMs())) {
                    running.remove(source);
                }
            }
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private List<PluginDefinition> declared(boolean isSource) {
        return context.declared().stream()
                .filter(each -> each.isSource() == isSource)
                .toList();
    }

    void drain() throws ExecutionException, InterruptedException {
        for (PluginDefinition sink : declared(false)) {
            // Records that arrive later do not delay the end.
            var first = sinks.measure(sink.config());
            for (int checks = 1; sinks.isBehind(sink.config(), first); checks++) {
                TargetState state = herder.configs().targetState(sink.connector());
                if (state == TargetState.PAUSED || state == TargetState.STOPPED) {
                    throw new ConnectException(sink + " is " + state
                            + " and has records left; " + PipelineRemedies.SERVE
                            + ", and continue it with `splashdam connectors --resume "
                            + sink.connector() + "`");
                }
                if (checks % DRAIN_CHECKS_PER_WARNING == 0) {
                    log.warn(
                            "The end waits for {} to commit its records. If the plugin commits only full files or batches, set its time limit for them",
                            sink);
                }
                Thread.sleep(DRAIN_CHECK_MS);
            }
        }
    }

    private static boolean isSource(ConnectorStateInfo status) {
        return status.type() != ConnectorType.SINK;
    }

    private void measure() {
        ClusterConfigState configs = herder.configs();
        Stream.of(arrivals, inputs, positions).forEach(each -> each.keySet().retainAll(configs.connectors()));
        for (String name : configs.connectors()) {
            try {
                if (isSource(herder.connectorStatus(name))) {
                    positions.put(
                            name,
                            herder.offsetsOf(name).entrySet().stream()
                                    .limit(MAX_SHOWN_PARTITIONS)
                                    .map(each -> each.getKey() + ": " + each.getValue())
                                    .collect(Collectors.joining(", ")));
                } else {
                    measureSink(name, configs.rawConnectorConfig(name));
                }
            } catch (ExecutionException | RuntimeException e) {
                inputs.remove(name);
                log.debug("The progress of connector {} cannot be measured", name, e);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void measureSink(String name, Map<String, String> config) throws ExecutionException, InterruptedException {
        InputLags lags = arrivals.computeIfAbsent(name, any -> new InputLags());
        Map<TopicPartition, Long> ends = new HashMap<>();
        sinks.measure(config).forEach((each, position) -> {
            var partition = new TopicPartition(each.topic(), each.partition());
            lags.advance(partition, position.next(), position.timestampMs());
            ends.put(partition, position.end());
        });
        inputs.put(name, InputLags.inputs(lags.measureNow(any -> ends)));
    }

    private void publish() {
        ClusterConfigState configs = herder.configs();
        List<ConnectorReport> reports = new ArrayList<>();
        for (String name : configs.connectors()) {
            try {
                reports.add(report(herder.connectorStatus(name), configs.rawConnectorConfig(name)));
            } catch (RuntimeException e) {
                log.debug("Connector {} has no status", name, e);
            }
        }
        context.listener().onReports(reports);
    }

    /** The worker with the first task speaks for a connector. The numbers of records are those of its own tasks. */
    private ConnectorReport report(ConnectorStateInfo status, Map<String, String> config) {
        String name = status.name();
        boolean isSource = isSource(status);
        List<AbstractState> states = Stream.concat(status.tasks().stream(), Stream.of(status.connector()))
                .toList();
        AbstractState shown = states.stream()
                .filter(each -> each.state().equals("FAILED"))
                .findFirst()
                .orElse(states.get(0));
        Optional<PluginDefinition> declared = context.declared().stream()
                .filter(each -> each.connector().equals(name))
                .findFirst();
        Set<String> topics = new TreeSet<>(herder.connectorActiveTopics(name).topics());
        topics.addAll(declared.map(PluginDefinition::topics)
                .orElseGet(() -> isSource ? List.of() : PluginDefinition.topicsOfSink(config, Set.of())));
        return new ConnectorReport(
                pipeline,
                declared.map(PluginDefinition::name).orElse(name),
                herder.workerId(),
                isSource,
                PluginDefinition.system(config),
                List.copyOf(topics),
                isSource ? "" : PluginDefinition.groupOfSink(config),
                config.getOrDefault(PluginDefinition.DEAD_LETTER_TOPIC, ""),
                states.get(0).workerId().equals(herder.workerId()) ? shown.state() : "STANDBY",
                System.currentTimeMillis(),
                sum(name, isSource ? "source-record-write-total" : "sink-record-send-total"),
                sum(name, "total-records-skipped"),
                sum(name, "total-retries"),
                0,
                "",
                context.secrets().hide(positions.getOrDefault(name, "")),
                inputs.getOrDefault(name, List.of()),
                shown.trace() == null ? "" : PluginErrors.of(context.secrets().hide(shown.trace())));
    }

    private long sum(String connector, String metric) {
        return herder.connectMetrics().metrics().metrics().values().stream()
                .filter(each -> each.metricName().name().equals(metric)
                        && connector.equals(each.metricName().tags().get("connector")))
                .mapToLong(each -> ((Number) each.metricValue()).longValue())
                .sum();
    }

    /** Begins no further measurement, which would wait for the stores of a stopped herder. */
    void stop() {
        threads.shutdown();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        sinks.close();
    }
}
