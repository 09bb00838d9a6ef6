package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a topic which a pipeline creates and reads as a table keeps its rows. */
class TableTopicsIT {
    private static final Consumed<String, Shop> SHOPS = Consumed.of(Shop.class);
    private static final Map<String, String> UNLIMITED = Map.of("retention.ms", "-1");

    record Shop(String id) {}

    @TempDir
    Path temp;

    @Test
    void aTableThatCanBeCalculatedAgainIsCompactedAfterAWeek() throws Exception {
        PipelineBuilder pipeline = Pipeline.builder("p")
                .set("state.dir", temp.resolve("state"))
                .topic("raw", 1)
                .application(
                        "first",
                        builder -> builder.withTypes(Shop.class).stream("raw", SHOPS)
                                .to("shops"))
                .application("second", builder -> builder.withTypes(Shop.class).table("shops", SHOPS));

        assertThat(settings(pipeline))
                .isEqualTo(Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "604800000"));
    }

    @Test
    void aTableOfTheInputKeepsTheVersionsOfItsRows() throws Exception {
        var compacted = Map.of(
                "cleanup.policy", "compact,delete", "retention.ms", "-1", "min.compaction.lag.ms", "" + Long.MAX_VALUE);

        assertThat(settings(reading(builder -> builder.table("shops", SHOPS)))).isEqualTo(compacted);
        assertThat(settings(reading(builder -> builder.globalTable("shops", SHOPS))))
                .isEqualTo(compacted);
    }

    @Test
    void aTableWhoseHistoryCountsKeepsAllRecords() throws Exception {
        var versions = Stores.persistentVersionedKeyValueStore("versions", Duration.ofDays(1));

        assertThat(settings(reading(builder -> builder.table("shops", SHOPS.withEventTime(shop -> Instant.EPOCH)))))
                .isEqualTo(UNLIMITED);
        assertThat(settings(reading(builder -> builder.table("shops", SHOPS, Materialized.as(versions)))))
                .isEqualTo(UNLIMITED);
        assertThat(settings(reading(builder -> builder.table("shops", SHOPS))
                        .sink("shops", FileSink.into(temp.resolve("out")))))
                .isEqualTo(UNLIMITED);
        assertThat(settings(reading(builder -> {
                    var shops = builder.stream("shops", SHOPS);
                    shops.toTable();
                    shops.to("changes");
                })))
                .isEqualTo(UNLIMITED);
    }

    @Test
    void streamsAndDeclaredRetentionsAreNotCompacted() throws Exception {
        assertThat(settings(reading(builder -> builder.stream("shops", SHOPS).to("changes"))))
                .isEqualTo(UNLIMITED);
        assertThat(settings(reading(builder -> builder.table("shops", SHOPS)).topic("shops", 1, UNLIMITED)))
                .isEqualTo(UNLIMITED);
    }

    @Test
    void aRowWithoutAKeyStopsItsSource() throws Exception {
        PipelineBuilder pipeline = reading(null, builder -> builder.table("shops", SHOPS));

        assertThatThrownBy(() -> settings(pipeline))
                .hasMessageContainingAll("shops.jsonl line 1", "give each record a key");
    }

    private PipelineBuilder reading(Consumer<StreamsBuilder> topology) throws IOException {
        return reading("id", topology);
    }

    private PipelineBuilder reading(String key, Consumer<StreamsBuilder> topology) throws IOException {
        Path file = Files.writeString(temp.resolve("shops.jsonl"), "{\"id\":\"a\"}\n");
        return Pipeline.builder("p")
                .set("state.dir", Files.createTempDirectory(temp, "state"))
                .source("shops", LogFiles.of(file).as(new JsonLines(key)))
                .application("app", builder -> topology.accept(builder.withTypes(Shop.class)));
    }

    private static Map<String, String> settings(PipelineBuilder builder) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.inMemory();
                Pipeline pipeline = builder.build(Embedded.on(splashdam))) {
            pipeline.run(new RunOptions().closeWindows());
            var settings =
                    new HashMap<>(Broker.of(splashdam).image().topic("shops").configs());
            settings.remove("message.timestamp.after.max.ms");
            return settings;
        }
    }
}
