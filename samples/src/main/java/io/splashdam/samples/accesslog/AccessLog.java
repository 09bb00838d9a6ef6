package io.splashdam.samples.accesslog;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.samples.Sample;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Raises alerts from the log of a web server, across a log rotation: {@code bin/splashdam sample accesslog}. */
public final class AccessLog implements Sample {
    // Key: minute and path or address. Value: description.
    static final String ALERTS = "alerts";
    private static final Serde<String> TEXT = Serdes.String();

    /** The number of requests in a minute, and how many of them have failed. */
    record RequestCounts(long all, long bad) {}

    static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, Request> requests = builder.stream(
                        "access-log", Consumed.with(TEXT, TEXT).withTimestampExtractor(Request::timeOf))
                .flatMapValues(Request::in);
        perMinute("by-path", requests, Request::path, request -> request.status() >= 500)
                .filter((path, requestCounts) ->
                        requestCounts.all() >= 20 && requestCounts.bad() * 10 > requestCounts.all())
                .mapValues(requestCounts -> requestCounts.bad() + " of " + requestCounts.all() + " requests failed")
                .to(ALERTS, Produced.with(TEXT, TEXT));
        perMinute("by-address", requests, Request::address, request -> request.status() == 401)
                .filter((address, requestCounts) -> requestCounts.bad() >= 10)
                .mapValues(requestCounts -> requestCounts.bad() + " wrong passwords")
                .to(ALERTS, Produced.with(TEXT, TEXT));
        return builder.build();
    }

    private static KStream<String, RequestCounts> perMinute(
            String store, KStream<String, Request> requests, Function<Request, String> by, Predicate<Request> isBad) {
        return requests.groupBy((none, request) -> by.apply(request), Grouped.with(TEXT, JsonSerde.of(Request.class)))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .aggregate(
                        () -> new RequestCounts(0, 0),
                        (key, next, requestCounts) -> new RequestCounts(
                                requestCounts.all() + 1, requestCounts.bad() + (isBad.test(next) ? 1 : 0)),
                        Materialized.as(store, TEXT, JsonSerde.of(RequestCounts.class)))
                .toStream((window, requestCounts) ->
                        Instant.ofEpochMilli(window.window().start()) + " " + window.key());
    }

    @Override
    public void run(Path directory, PrintStream out) throws IOException, InterruptedException {
        Path log = directory.resolve("access.log");
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            splashdam.client().createTopicIfAbsent(ALERTS, 1, Map.of());
            Files.write(log, Traffic.lines(0, 90));
            read(splashdam, log);
            // These lines are written before the rotation and read after it.
            Files.write(log, Traffic.lines(90, 100), StandardOpenOption.APPEND);
            Files.move(log, directory.resolve("access.log.1"));
            Files.write(log, Traffic.lines(100, 200));
            read(splashdam, log);
            TopicReader.forEach(splashdam, ALERTS, TEXT, TEXT, (who, what) -> out.println(who + ": " + what));
        }
    }

    private static void read(Splashdam splashdam, Path log) throws InterruptedException {
        var alerts = Pipeline.builder("access-log")
                .source("access-log", LogFiles.of(log))
                .application("alerts", topology());
        try (Pipeline pipeline = alerts.build(Embedded.on(splashdam))) {
            pipeline.run();
        }
    }
}
