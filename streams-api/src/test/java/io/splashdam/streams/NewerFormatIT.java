package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application refuses what a newer release has written, and leaves it as it is. */
class NewerFormatIT {
    private static final String[] REFUSAL = {"format version 8", "reads up to 7", "use the newer version"};

    @TempDir
    Path temp;

    private Rig rig;

    @BeforeEach
    void open() {
        rig = new Rig(temp);
        rig.lines.writeByKey("in", "k", "first");
        rig.lines.writeByKey("in", "k", "second");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static void count(StreamsBuilder builder) {
        builder.stream("in").groupByKey().count();
    }

    @Test
    void storesOfANewerStateDirectoryAreKept() throws Exception {
        rig.start(Mode.EMBEDDED, NewerFormatIT::count).close();
        Path format = temp.resolve("app/format");
        assertThat(format).hasContent("1");
        Files.writeString(format, "2\n");
        Path logId = Files.writeString(temp.resolve("app/log-id"), "another layout");
        Path store = Files.writeString(
                Files.createDirectories(temp.resolve("app/0_0")).resolve("CURRENT"), "another database");

        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, NewerFormatIT::count))
                .hasMessageContainingAll("format version 2", "reads up to 1", "use the newer version");

        assertThat(format).hasContent("2");
        assertThat(logId).hasContent("another layout");
        assertThat(store).hasContent("another database");
        // The refused start has released the lock.
        Files.writeString(format, "1\n");
        Rig.catchUp(rig.start(Mode.EMBEDDED, NewerFormatIT::count));
    }

    @ParameterizedTest
    @ValueSource(strings = {"app-store-definitions", "app-splashdam-reset"})
    void newerTopicIsRefused(String topic) {
        rig.create(topic);
        rig.lines.writeByKey(topic, "@format", "8");

        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, NewerFormatIT::count))
                .hasMessageContaining(topic)
                .hasMessageContainingAll(REFUSAL);

        assertThat(rig.client.endOffset(topic, 0)).isEqualTo(1);
        assertThat(Broker.of(rig.splashdam).image().topics())
                .noneMatch(each -> each.name().endsWith("-changelog"));
    }

    @Test
    void olderTopicIsRefused() {
        rig.create("app-store-definitions");
        rig.lines.writeByKey("app-store-definitions", "@format", "1");

        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, NewerFormatIT::count))
                .hasMessageContainingAll("format version 1", "reads 2 or newer", "another id");
    }

    @Test
    void definitionsWithoutAVersionAreRefused() {
        rig.create("app-store-definitions");
        rig.lines.writeByKey("app-store-definitions", "counts", "kind=key-value\n");

        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, NewerFormatIT::count))
                .hasMessageContainingAll("app-store-definitions", "format version 1", "use the older version");

        assertThat(rig.client.endOffset("app-store-definitions", 0)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void versionPrecedesAllOtherEntries(boolean hasStore) throws Exception {
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, hasStore ? NewerFormatIT::count : Rig::copy)) {
            Rig.catchUp(app);
        }

        var entries =
                CompactedTopic.read(Embedded.on(rig.splashdam).unwrap(LogClient.class), "app-store-definitions", 0);
        assertThat(entries.entrySet()).hasSizeGreaterThan(1).first().isEqualTo(Map.entry("@format", "4"));
    }

    @Test
    void unknownStateOfAResetDoesNotCountAsFinished() {
        rig.create("app-splashdam-reset");
        rig.lines.writeByKey("app-splashdam-reset", "state", "paused");

        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, Rig::copy)).hasMessageContaining("has not finished");
    }

    @Test
    void theOffsetsBeforeTimersNameTheirFormat() throws Exception {
        try (KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("in")
                        .groupBy((key, value) -> value)
                        .silentFor(Duration.ofHours(1))
                        .to("out"))) {
            Rig.catchUp(app);
        }

        var commits = Embedded.on(rig.splashdam).unwrap(LogClient.class).latestCommits("app");
        String metadata = commits.values().iterator().next().metadata();
        assertThat(new String(Base64.getDecoder().decode(metadata), ISO_8859_1)).contains("@format\0\0\0\0\0\0\0\7");
    }

    /** A running instance meets such an offset when it takes over a task from a newer instance. */
    @ParameterizedTest
    @EnumSource
    void newerOffsetIsNotOverwritten(Mode mode) throws Exception {
        var offsets = Map.of(
                new TopicPartition("in", 0),
                new OffsetAndMetadata(1, CommitMetadata.NONE.with("@format", 8).encode()));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            admin.alterConsumerGroupOffsets("app", offsets).all().get();

            assertThatThrownBy(() -> {
                        try (KafkaStreams app = rig.start(mode, Rig::copy)) {
                            throw Rig.failureOf(app);
                        }
                    })
                    .hasMessageContainingAll(REFUSAL);

            assertThat(admin.listConsumerGroupOffsets("app")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(offsets);
        }
        assertThat(rig.client.endOffset("out", 0)).isZero();
    }
}
