package io.splashdam.pipeline.internal.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Applies a retention of seven days once a night, with a clock of the test. Each night has one record of 1970. */
class TopicExpiryIT {
    private static final TopicPartition RESULTS = new TopicPartition("results", 0);

    private final Splashdam splashdam = Splashdam.inMemory();
    private final LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");

    @BeforeEach
    void createTopic() {
        log.createTopicIfAbsent("results", 1, new BrokerRetention(true, 1, Long.MAX_VALUE).forNewTopic(Map.of()));
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void theRecordsOfTheLastSevenNightsStay() {
        passNights(100, true);

        assertThat(log.beginningOffset(RESULTS)).isEqualTo(93);
    }

    @Test
    void unreadRecordsStay() {
        passNights(5, true);
        passNights(20, false);
        assertThat(log.beginningOffset(RESULTS)).isEqualTo(5);

        passNights(1, true);
        assertThat(log.beginningOffset(RESULTS)).isEqualTo(19);
    }

    @Test
    void aTopicThatIsCreatedAgainHasNoOldRecords() {
        passNights(7, true);
        splashdam.client().deleteTopic("results");
        createTopic();

        passNights(7, true);

        assertThat(log.beginningOffset(RESULTS)).isZero();
    }

    @Test
    void aTopicThatAUserKeepsForeverIsLeftAlone() {
        passNights(7, true);
        log.setTopicSetting("results", "retention.ms", "-1");

        passNights(7, true);

        assertThat(log.beginningOffset(RESULTS)).isZero();
    }

    private void passNights(int count, boolean isRead) {
        var builder = new StreamsBuilder();
        builder.stream("results");
        var reader = new PipelineApplication("reader", StreamsConfig.of("p-reader"), builder.build());
        try (var expiry = new TopicExpiry(new PartGraph("p", List.of(reader), List.of()), log, () -> now);
                var writer = TopicWriter.of(splashdam, "results", Serdes.String(), Serdes.String())) {
            for (int night = 0; night < count; night++) {
                now = now.plus(Duration.ofDays(1));
                writer.write("key", "value", 0);
                writer.flush();
                if (isRead) {
                    log.admin().setOffsets("p-reader", Map.of(RESULTS, LogClient.Commit.at(log.endOffset(RESULTS))));
                }
                expiry.apply(Map.of("results", Duration.ofDays(7).toMillis()));
            }
        }
    }
}
