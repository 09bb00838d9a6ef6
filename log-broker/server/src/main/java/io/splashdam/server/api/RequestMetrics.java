package io.splashdam.server.api;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.Histogram;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.server.api.request.RequestListener;
import io.splashdam.server.net.Connection;
import io.splashdam.server.wire.RequestHeader;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Counts requests by API and version, and their errors, and measures how long they take. Includes the requests of all
 * listeners. Thread-safe.
 *
 * <p>The histogram of an API is created with its first request.
 */
public final class RequestMetrics implements RequestListener, MetricSource {
    private static final int MAX_KEYS = 128;
    private static final int MAX_VERSIONS = 64;
    private static final short PRODUCE = 0;

    private final AtomicReferenceArray<@Nullable OfApi> byKey = new AtomicReferenceArray<>(MAX_KEYS);

    private final Histogram produceTimes;

    /** Creates the metrics. The durations of Produce requests are recorded in the given histogram. */
    public RequestMetrics(Histogram produceTimes) {
        this.produceTimes = produceTimes;
    }

    private static final class OfApi {
        private final String name;
        private final Counter begun = new Counter();
        private final Counter ended = new Counter();
        private final Histogram times;
        private final AtomicReferenceArray<@Nullable Counter> byVersion = new AtomicReferenceArray<>(MAX_VERSIONS);
        private final Map<Short, Counter> errors = new ConcurrentHashMap<>();

        OfApi(String name, Histogram times) {
            this.times = times;
            this.name = name;
        }

        Counter version(short version) {
            Counter counter = byVersion.get(version);
            if (counter == null) {
                byVersion.compareAndSet(version, null, new Counter());
                counter = byVersion.get(version);
            }
            return counter;
        }
    }

    private OfApi of(RequestHeader header) {
        OfApi api = byKey.get(header.apiKey());
        if (api == null) {
            Histogram times = header.apiKey() == PRODUCE ? produceTimes : new Histogram();
            byKey.compareAndSet(header.apiKey(), null, new OfApi(header.apiName(), times));
            api = byKey.get(header.apiKey());
        }
        return api;
    }

    @Override
    public void onReceived(RequestHeader header) {
        OfApi api = of(header);
        api.begun.increment();
        api.version(header.version()).increment();
    }

    @Override
    public void onError(RequestHeader header, short errorCode) {
        of(header).errors.computeIfAbsent(errorCode, absent -> new Counter()).increment();
    }

    @Override
    public void onCompleted(RequestHeader header, Connection connection, long tookNs, long wantedWaitMs) {
        OfApi api = of(header);
        api.ended.increment();
        api.times.record(tookNs);
    }

    @Override
    public void writeTo(MetricPage page) {
        Family requests =
                page.counter("kafka_network_requestmetrics_requests_total", "Requests received (RequestsPerSec).");
        Family errors = page.counter(
                "kafka_network_requestmetrics_errors_total",
                "Errors in responses, without NONE; one response may contain several (ErrorsPerSec).");
        Family times = page.histogram(
                "kafka_network_requestmetrics_totaltimems",
                "Time from receiving a request until its response is handed to the socket (TotalTimeMs).");
        for (int key = 0; key < MAX_KEYS; key++) {
            OfApi api = byKey.get(key);
            if (api != null) {
                write(api, requests, errors, times);
            }
        }
        OfApi produce = byKey.get(PRODUCE);
        page.gauge(
                        "kafka_server_delayedoperationpurgatory_purgatorysize",
                        "Waiting requests: Produce waits for the disk or the followers, Fetch for records (PurgatorySize).")
                .add(
                        produce == null ? 0 : Math.max(0, produce.begun.value() - produce.ended.value()),
                        "delayedoperation",
                        "Produce");
    }

    private static void write(OfApi api, Family requests, Family errors, Family times) {
        for (int version = 0; version < MAX_VERSIONS; version++) {
            Counter counter = api.byVersion.get(version);
            if (counter != null) {
                requests.add(counter.value(), "request", api.name, "version", String.valueOf(version));
            }
        }
        new TreeMap<>(api.errors)
                .forEach((code, count) ->
                        errors.add(count.value(), "request", api.name, "error", ErrorCode.nameOf(code)));
        times.addMs(api.times, "request", api.name);
    }
}
