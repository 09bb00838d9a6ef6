package io.splashdam.pipeline.internal.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.commit.ProgressTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows 100 records through two stages, whose commits the test writes. The last of these records has the time 7,000. */
class FrontierTest {
    private static final long DUE = 100;

    private final Splashdam broker = Splashdam.inMemory(Map.of());
    private final LogClient log = Embedded.on(broker).unwrap(LogClient.class);

    @BeforeEach
    void letTheFirstStagePass() {
        for (String topic : List.of("in", "between")) {
            broker.client().createTopic(topic, 1, Map.of());
            try (var writer = TopicWriter.of(broker, topic, Serdes.String(), Serdes.String())) {
                IntStream.range(0, 10).forEach(number -> writer.write("key", "value", number));
            }
        }
        commit("in", 10, 7_000);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void anOrderedStageHasPassedTheRecordsAlthoughLaterOnesWait() {
        Frontier frontier = frontier(Set.of("between"));

        commit("between", 4, 7_000);
        assertThat(frontier.advance(DUE, new HashMap<>())).isZero();

        commit("between", 6, 8_000);
        assertThat(frontier.advance(DUE, new HashMap<>())).isEqualTo(DUE);
    }

    @Test
    void theTimeOfAnUnorderedStageSaysNothingAboutItsUnreadRecords() {
        Frontier frontier = frontier(Set.of());

        commit("between", 6, 8_000);
        assertThat(frontier.advance(DUE, new HashMap<>())).isZero();

        commit("between", 10, 8_000);
        assertThat(frontier.advance(DUE, new HashMap<>())).isEqualTo(DUE);
    }

    private Frontier frontier(Set<String> merged) {
        List<TopicReader> readers = List.of(
                new TopicReader("app.a", "a", List.of("in"), Set.of(), List.of()),
                new TopicReader("app.a", "a", List.of("between"), merged, List.of(0)));
        return new Frontier(List.of(), readers, log);
    }

    private void commit(String topic, long offset, long timeMs) {
        var state = new MergeState(new Position().append(timeMs), Map.of(), new TreeMap<>());
        String metadata = new CommitMetadata(timeMs, Map.of(), state.encode()).encode();
        ProgressTopic.writeCommits(log, "a", Map.of(new TopicPartition(topic, 0), new Commit(offset, metadata)));
    }
}
