package io.splashdam.tests.streams.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a program for Kafka Streams against a broker over TCP, with the imports that docs/from-kafka-streams.md lists.
 */
class FromKafkaStreamsIT {
    @TempDir
    Path temp;

    @Test
    void theWordCountOfTheGuideRunsWithOtherImports() throws Exception {
        try (Program program = Program.of("WordCountApplication", temp);
                Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            for (String topic : List.of("TextLinesTopic", "TextLinesTopic-2", "WordsWithCountsTopic")) {
                splashdam.client().createTopicIfAbsent(topic, 2, Map.of());
            }
            try (var lines = TopicWriter.of(splashdam, "TextLinesTopic", Serdes.String(), Serdes.String())) {
                lines.write(null, "All streams lead to Kafka", 1);
                lines.write(null, "hello kafka streams", 2);
            }
            String bootstrap = splashdam.listen(0);
            String state = temp.resolve("state").toString();
            CompletableFuture<Object> main =
                    CompletableFuture.supplyAsync(() -> program.ours("main", (Object) new String[] {bootstrap, state}));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(TopicReader.latest(
                                    splashdam, "WordsWithCountsTopic", Serdes.String(), Serdes.Long()))
                            .containsExactlyInAnyOrderEntriesOf(
                                    Map.of("all", 1L, "streams", 2L, "lead", 1L, "to", 1L, "kafka", 2L, "hello", 1L)));
            assertThat(program.ours("count", "kafka")).isEqualTo(2L);
            program.ours("stop");
            main.get(30, TimeUnit.SECONDS);
        }
    }
}
