package io.splashdam.connect.recalculate;

import io.splashdam.connect.http.HttpSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.SessionWindows;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Describes a version of a pipeline that sends an alert for each finished visit. Each user has one visit in each hour.
 *
 * <pre>
 *   clicks ─► clean ─► pages ─► visits: sessions with final results ─► alerts ─► HTTP
 * </pre>
 *
 * @param shortest the length of the shortest page that counts. It changes the first application, but no result
 */
record Visits(int shortest, int gapMinutes) {
    static final Visits FIRST = new Visits(0, 5);
    static final List<String> USERS = List.of("ann", "bob", "cy", "dora", "eve", "finn", "gus", "hal");
    static final long HOUR_MS = 3_600_000;

    PipelineBuilder withoutSink(Path directory) {
        int least = shortest;
        Duration gap = Duration.ofMinutes(gapMinutes);
        return Pipeline.builder("site")
                .set("state.dir", directory.resolve("state").toString())
                .topic("clicks", 3)
                .topic("pages", 3)
                .topic("alerts", 2)
                .application(
                        "clean",
                        builder -> builder.withTypes().stream("clicks", Consumed.of(String.class))
                                .filter((user, page) -> page.length() >= least)
                                .to("pages"))
                .application(
                        "visits",
                        builder -> builder.withTypes().stream("pages", Consumed.of(String.class))
                                .groupByKey()
                                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(gap))
                                .emitStrategy(EmitStrategy.onWindowClose())
                                .count()
                                .toStream()
                                .map((visit, count) -> KeyValue.pair(
                                        visit.key(),
                                        visit.window().start() / HOUR_MS + " " + visit.key() + " " + count))
                                .to("alerts"));
    }

    PipelineBuilder sendingTo(URI url, Path directory) {
        return withoutSink(directory).sink("pager", "alerts", HttpSink.single(url));
    }

    /** Returns the alerts of the hours from {@code first} to {@code last}. */
    static List<String> alerts(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .boxed()
                .flatMap(hour -> USERS.stream().map(user -> hour + " " + user + " 2"))
                .sorted()
                .toList();
    }
}
