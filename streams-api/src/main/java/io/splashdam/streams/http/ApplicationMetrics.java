package io.splashdam.streams.http;

import io.splashdam.broker.console.InstanceReport.AwaitedInput;
import io.splashdam.broker.console.InstanceReport.Calls;
import io.splashdam.broker.console.InstanceReport.Waiting;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.AppMeter.Totals;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.monitor.StuckFunctions.Stuck;
import io.splashdam.streams.engine.topology.CallSite;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the metrics of an instance to one page. It takes no lock that a function of the application may hold. */
final class ApplicationMetrics {
    private static final long END_OFFSETS_TIMEOUT_MS = 1_000;
    private static final double MS_PER_SECOND = 1e3;
    private static final double NS_PER_SECOND = 1e9;

    private final Lifecycle app;
    private final AppMeter meter;
    private final MetricPage page;

    ApplicationMetrics(Lifecycle app, MetricPage page) {
        this.app = app;
        this.meter = app.context().metrics().meter();
        this.page = page;
    }

    void write(String state) {
        page.gauge("splashdam_application_state", "Always 1. The label has the state that /health shows.")
                .add(1, labels("state", state));
        page.counter("splashdam_application_commits_total", "Successful commits of all threads.")
                .add(meter.commits(), labels());
        page.counter(
                        "splashdam_application_commit_seconds_total",
                        "Time from the beginning to the end of these commits.")
                .add(meter.commitNs() / NS_PER_SECOND, labels());
        Map<String, Totals> totals = meter.totals();
        operators().forEach(name -> operator(name, totals.getOrDefault(name, Totals.NONE)));
        Family dropped = page.counter(
                "splashdam_operator_dropped_records_total",
                "Records that the operator has dropped. The log has the first example.");
        Family saved = page.counter(
                "splashdam_operator_saved_records_total", "Late records that withLateRecords has received.");
        for (DroppedRecords each : app.context().metrics().drops().withRolledBack()) {
            if (each.cause() == DroppedRecords.Cause.SAVED_LATE) {
                saved.add(each.count(), labels("operator", each.operator()));
            } else {
                dropped.add(
                        each.count(),
                        labels(
                                "operator",
                                each.operator(),
                                "cause",
                                each.cause().id()));
            }
        }
        lags();
        meter.tasks().forEach(this::task);
    }

    private List<String> operators() {
        ProcessorTopology topology = app.topology();
        return Stream.concat(topology.subTopologies().stream(), topology.globals().stream())
                .flatMap(subTopology -> subTopology.nodes().stream())
                .map(TopologyNode::name)
                .toList();
    }

    private void operator(String name, Totals totals) {
        String[] labels = labels("operator", name);
        String call = app.topology().nodeCallSite(name).map(CallSite::toString).orElse("");
        page.gauge(
                        "splashdam_operator_info",
                        "Always 1. The label call has the method, file and line that added the operator.")
                .add(1, labels("operator", name, "call", call));
        page.counter("splashdam_operator_records_total", "Records that the operator has received.")
                .add(totals.records(), labels);
        page.counter(
                        "splashdam_operator_busy_seconds_total",
                        "Time spent in the operator, without the operators after it. Estimated from samples.")
                .add(totals.busyNs() / NS_PER_SECOND, labels);
        page.counter(
                        "splashdam_operator_errors_total",
                        "Exceptions of the operator that a handler has skipped, or that have stopped a thread.")
                .add(totals.errors(), labels);
        calls(totals.calls(), labels);
        long stuckSeconds = app.stuckFunctions().current().stream()
                .filter(stuck -> stuck.operator().equals(name))
                .mapToLong(Stuck::seconds)
                .max()
                .orElse(0);
        page.gauge(
                        "splashdam_operator_stuck_seconds",
                        "Duration of a call that has not returned for 10 s or more, or 0.")
                .add(stuckSeconds, labels);
    }

    private void calls(Calls calls, String[] labels) {
        boolean isCall = calls.limit() > 0 || calls.attempts() > 0;
        addIf(
                isCall,
                page.counter("splashdam_operator_call_attempts_total", "Attempts of mapAsync that have ended."),
                calls.attempts(),
                labels);
        addIf(
                isCall,
                page.counter(
                        "splashdam_operator_call_failures_total",
                        "Those of these attempts that have failed or timed out, also if a retry has succeeded."),
                calls.failures(),
                labels);
        addIf(
                isCall,
                page.counter("splashdam_operator_call_seconds_total", "Time that these attempts have taken."),
                calls.attemptMs() / MS_PER_SECOND,
                labels);
        addIf(
                isCall,
                page.gauge("splashdam_operator_calls_in_flight", "Attempts that have not ended."),
                calls.inFlight(),
                labels);
        addIf(
                isCall,
                page.gauge(
                        "splashdam_operator_calls_waiting",
                        "Records that wait for their call to start, or with their result for an earlier call."),
                calls.waiting(),
                labels);
        addIf(
                isCall,
                page.gauge(
                        "splashdam_operator_oldest_call_seconds",
                        "For how long the oldest call has been open, with its retries, or 0."),
                calls.oldestMs() / MS_PER_SECOND,
                labels);
        addIf(
                isCall || calls.retries() > 0,
                page.gauge(
                        "splashdam_operator_retries_waiting",
                        "Records that wait for their next attempt, in mapAsync or retry."),
                calls.retries(),
                labels);
    }

    private static void addIf(boolean isShown, Family family, double value, String[] labels) {
        if (isShown) {
            family.add(value, labels);
        }
    }

    private void lags() {
        Family records = page.gauge(
                "splashdam_application_lag_records",
                "Offsets between the next record to process and the high watermark.");
        Family seconds = page.gauge(
                "splashdam_application_lag_seconds",
                "For how long the next record has been waiting, or 0 if there is none.");
        app.context().logClient().measure(meter.lags(), END_OFFSETS_TIMEOUT_MS).forEach((input, lag) -> {
            String[] labels = labels("topic", input.topic(), "partition", String.valueOf(input.partition()));
            records.addDetail(lag.records(), labels);
            seconds.addDetail(lag.waitingMs() / MS_PER_SECOND, labels);
        });
    }

    private void task(TaskMeter task) {
        long timeMs = task.streamTimeMs();
        if (timeMs >= 0) {
            page.gauge(
                            "splashdam_task_stream_time_seconds",
                            "The time that closes windows, in seconds since 1970: the watermark, or else the lowest"
                                    + " stream time of the operators with windows, or else that of the task.")
                    .addDetail(timeMs / MS_PER_SECOND, labels("task", task.id()));
        }
        waiting(task.id(), task.waiting());
        page.counter(
                        "splashdam_task_stragglers_total",
                        "Records that an ordered task has processed after a record with a later logical time.")
                .addDetail(task.stragglers(), labels("task", task.id()));
        page.counter(
                        "splashdam_task_overtaken_records_total",
                        "The stragglers that were overtaken because of processing.order.max.wait.ms.")
                .addDetail(task.overtaken(), labels("task", task.id()));
        // A store that the application implements could block, and need not be thread-safe.
        task.stores().stream().filter(store -> store.external() == null).forEach(store -> store(task, store));
    }

    private void waiting(String task, Waiting waiting) {
        Family seconds = page.gauge(
                "splashdam_task_waiting_seconds",
                "For how long the task has processed nothing because it waits for this input, or 0 without an input.");
        if (waiting.inputs().isEmpty()) {
            seconds.addDetail(0, labels("task", task, "topic", "", "partition", "", "writer", ""));
        }
        for (AwaitedInput input : waiting.inputs()) {
            String partition = String.valueOf(input.partition());
            seconds.addDetail(
                    waiting.durationMs() / MS_PER_SECOND,
                    labels("task", task, "topic", input.topic(), "partition", partition, "writer", input.writer()));
        }
    }

    private void store(TaskMeter task, RawStore store) {
        String[] labels = labels("task", task.id(), "store", store.name());
        page.gauge("splashdam_store_entries", "A rough estimate of the number of entries.")
                .addDetail(store.roughCount(), labels);
        page.gauge("splashdam_store_cache_bytes", "Size of the changed and recently used entries on the heap.")
                .addDetail(store.cacheBytes(), labels);
        page.gauge("splashdam_store_disk_bytes", "Size of the files of RocksDB; 0 for a store in memory.")
                .addDetail(store.property("rocksdb.total-sst-files-size"), labels);
    }

    private String[] labels(String... others) {
        return Stream.concat(Stream.of("application", app.context().settings().applicationId()), Stream.of(others))
                .toArray(String[]::new);
    }
}
