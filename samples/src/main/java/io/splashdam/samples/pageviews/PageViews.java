package io.splashdam.samples.pageviews;

import io.splashdam.broker.Splashdam;
import io.splashdam.samples.Sample;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Counts the views of each page per minute, and emits each count when its minute has ended: {@code bin/splashdam sample
 * pageviews}.
 */
public final class PageViews implements Sample {
    // Key: user. Value: page.
    static final String VISITS = "visits";
    // Key: minute and page. Value: views.
    static final String VIEWS = "views-per-minute";

    static Topology topology() {
        TimeWindows minutes = TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofSeconds(10));
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(VISITS, Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((user, page) -> page, Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(minutes)
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.as("views"))
                .toStream()
                .selectKey((page, views) -> Instant.ofEpochMilli(page.window().start()) + " " + page.key())
                .to(VIEWS, Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    @Override
    public void run(Path directory, PrintStream out) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            splashdam.client().createTopicIfAbsent(VISITS, 1, Map.of());
            splashdam.client().createTopicIfAbsent(VIEWS, 1, Map.of());
            writeVisits(splashdam);
            StreamsConfig config = StreamsConfig.of("page-views").with("state.dir", directory.resolve("state"));
            try (KafkaStreams app = new KafkaStreams(topology(), config, Embedded.on(splashdam))) {
                app.start();
                app.awaitCaughtUp(Duration.ofSeconds(30));
            }
            new TreeMap<>(TopicReader.latest(splashdam, VIEWS, Serdes.String(), Serdes.Long()))
                    .forEach((page, views) -> out.println(page + "  " + views));
        }
    }

    /** Writes a visit per second for three minutes. Two visits are out of order, and are still counted in their own minute. */
    private static void writeVisits(Splashdam splashdam) {
        long beginMs = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        try (var visits = TopicWriter.of(splashdam, VISITS, Serdes.String(), Serdes.String())) {
            for (int second = 0; second < 180; second++) {
                String page = second % 3 == 0 ? "/index" : "/shop";
                visits.write("user" + second % 7, page, beginMs + second * 1000L);
                if (second == 65) {
                    visits.write("late", "/index", beginMs + 59_000L);
                }
            }
            visits.write("very-late", "/index", beginMs);
            // Advances stream time, which closes the third minute.
            visits.write("the-last", "/index", beginMs + 200_000L);
        }
    }
}
