package io.splashdam.streams.engine.app;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.broker.console.InstanceReport.Operator;
import io.splashdam.broker.console.InstanceReport.Store;
import io.splashdam.broker.console.InstanceReport.Task;
import io.splashdam.broker.console.WaitingResults;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.AppMeter.Totals;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.metrics.ThisProcess;
import io.splashdam.streams.engine.monitor.StepTotals;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.processor.TaskId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Creates the reports of an instance. Thread-safe. It takes no lock that a function of the application may hold. */
public final class InstanceReporter {
    private static final long END_OFFSETS_TIMEOUT_MS = 100;

    private final Lifecycle app;
    private final InstanceContext context;
    private final AppMeter meter;
    private final String instance = Long.toHexString(ThreadLocalRandom.current().nextLong());
    private volatile @Nullable ReportedNodes reported;

    public InstanceReporter(Lifecycle app) {
        this.app = app;
        this.context = app.context();
        this.meter = context.metrics().meter();
    }

    /** Returns the state of the instance, which is {@code STANDBY} while another one runs all tasks, and {@code PAUSED} after a supervised failure. */
    public String state() {
        State state = app.state();
        if (isWaiting()) {
            return "WAITING";
        }
        if (state.isRunningOrRebalancing() && !context.supervision().cause().isEmpty()) {
            return "PAUSED";
        }
        return state == State.RUNNING && app.started().activeServer() != null ? "STANDBY" : state.toString();
    }

    /** Returns true while the instance waits for another version to stop. Its state is then {@code WAITING}. */
    public boolean isWaiting() {
        return !app.gate().waitReason().isEmpty() && !app.state().hasStartedOrFinishedShuttingDown();
    }

    /** Returns the current report. Waits briefly for the ends of the inputs. */
    public InstanceReport report() {
        var lags = context.logClient().measure(meter.lags(), END_OFFSETS_TIMEOUT_MS);
        List<Node> nodes = nodes();
        List<TaskMeter> tasks = meter.tasks();
        Throwable failure = app.failure();
        // The global thread is not a stream thread, but runs operators too.
        int busyThreads = (int) tasks.stream().map(TaskMeter::thread).distinct().count();
        return new InstanceReport(
                context.applicationId(),
                instance,
                ThisProcess.NAME,
                "Splashdam",
                state(),
                System.currentTimeMillis(),
                Math.max(app.aliveThreads(), busyThreads),
                settings(),
                failure == null
                        ? context.supervision().cause()
                        : Objects.requireNonNullElse(failure.getMessage(), failure.toString()),
                nodes,
                operators(nodes),
                InputLags.inputs(lags),
                tasks.stream().map(InstanceReporter::task).toList(),
                StepTotals.of(
                        app.topology(),
                        app.threads() instanceof AppThreads threads ? threads.countsOfAllRuns() : Map.of(),
                        meter));
    }

    /** The topology changes when a pattern matches other topics. */
    private List<Node> nodes() {
        AppThreads threads = app.threads();
        ProcessorTopology topology = app.topology();
        OrderPlan order = threads == null ? OrderPlan.ARRIVAL : threads.order();
        ReportedNodes known = reported;
        if (known == null
                || !known.topology().equals(topology)
                || !known.order().equals(order)) {
            known = ReportedNodes.of(topology, order, context);
            reported = known;
        }
        return known.nodes();
    }

    private Map<String, String> settings() {
        AppSettings settings = context.settings();
        Map<String, String> shown = new TreeMap<>();
        shown.put("processing.guarantee", settings.text("processing.guarantee"));
        shown.put("exchange", context.exchange().toString());
        shown.put("commit.interval.ms", Long.toString(settings.number("commit.interval.ms")));
        shown.put("num.stream.threads", Integer.toString(settings.threads()));
        String deadLetterTopic = settings.handlers().deadLetterTopic();
        if (deadLetterTopic != null) {
            shown.put(DeadLetter.TOPIC_SETTING, deadLetterTopic);
        }
        shown.putAll(InstanceReport.entriesOf(app.differences()));
        if (app.threads() instanceof AppThreads threads && threads.isPlanned() && !threads.hasAllTasks()) {
            threads.planned()
                    .partitions()
                    .forEach((id, count) ->
                            shown.putAll(sharedTasks(threads, id, count).toEntry(id)));
        }
        return shown;
    }

    private static InstanceReport.SharedTasks sharedTasks(AppThreads threads, int subTopology, int count) {
        List<String> servers = IntStream.range(0, count)
                .mapToObj(partition -> Optional.ofNullable(
                        threads.isInGroup()
                                ? threads.otherServer(new TaskId(subTopology, partition))
                                : threads.activeServer()))
                .flatMap(Optional::stream)
                .filter(server -> !server.isEmpty())
                .distinct()
                .sorted()
                .toList();
        return new InstanceReport.SharedTasks(count, servers);
    }

    private Map<String, Operator> operators(List<Node> nodes) {
        Map<String, Totals> totals = meter.totals();
        Map<String, Map<String, Long>> dropped = dropped();
        AppThreads threads = app.threads();
        Map<String, Map<String, Integer>> frames =
                threads == null ? Map.of() : threads.frames().recent(System.nanoTime());
        Map<String, String> stuck = new HashMap<>();
        app.stuckFunctions().suspected().forEach(call -> stuck.putIfAbsent(call.operator(), call.text()));
        Map<String, WaitingResults> waiting = meter.waitingResults();
        Map<String, Operator> operators = new HashMap<>();
        for (Node node : nodes) {
            String name = node.name();
            Totals sums = totals.getOrDefault(name, Totals.NONE);
            operators.put(
                    name,
                    new Operator(
                            sums.records(),
                            TimeUnit.NANOSECONDS.toMillis(sums.busyNs()),
                            TimeUnit.NANOSECONDS.toMillis(sums.serdeNs()),
                            sums.errors(),
                            sums.calls(),
                            dropped.getOrDefault(name, Map.of()),
                            frames.getOrDefault(name, Map.of()),
                            stuck.getOrDefault(name, ""),
                            context.lateLoss(name, sums.netRecords())
                                    .map(String::valueOf)
                                    .orElse(""),
                            waiting.getOrDefault(name, WaitingResults.NONE)));
        }
        return operators;
    }

    private Map<String, Map<String, Long>> dropped() {
        Map<String, Map<String, Long>> dropped = new HashMap<>();
        for (DroppedRecords each : context.metrics().drops().all()) {
            dropped.computeIfAbsent(each.operator(), any -> new TreeMap<>())
                    .put(each.cause().id(), each.count());
        }
        return dropped;
    }

    private static Task task(TaskMeter task) {
        return new Task(
                task.id(),
                TaskId.parse(task.id()).subtopology(),
                Math.max(InstanceReport.UNKNOWN, task.streamTimeMs()),
                task.stores().stream().map(InstanceReporter::store).toList(),
                task.waiting());
    }

    /** A store that the application implements could block, and need not be thread-safe. */
    private static Store store(RawStore store) {
        if (store.external() != null) {
            return new Store(store.name(), InstanceReport.UNKNOWN, InstanceReport.UNKNOWN);
        }
        long rocksBytes =
                store.property("rocksdb.total-sst-files-size") + store.property("rocksdb.cur-size-all-mem-tables");
        // Only a store in memory has no memtable, and its size is not measured.
        return new Store(
                store.name(),
                store.roughCount(),
                rocksBytes == 0 ? InstanceReport.UNKNOWN : Math.max(rocksBytes, store.cacheBytes()));
    }
}
