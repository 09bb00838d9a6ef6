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
 * Runs a program for Kafka Streams against a broker over TCP, with the imports that docs/start/from-kafka-streams.md lists.
 */
class FromKafkaStreamsIT {
    @TempDir
    Path temp;

    @Test
    void aProgramForKafkaStreamsRunsWithOtherImports() throws Exception {
        try (Program program = Program.of("WordCountApplication", temp);
                Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            for (String topic : List.of("searches", "clicks", "missed-words")) {
                splashdam.client().createTopicIfAbsent(topic, 2, Map.of());
            }
            try (var searches = TopicWriter.of(splashdam, "searches", Serdes.String(), Serdes.String())) {
                searches.write(null, "0;red,kettle", 1);
                searches.write(null, "12;red,mug", 2);
                searches.write(null, "0;small,copper,kettle", 3);
            }
            String bootstrap = splashdam.listen(0);
            String state = temp.resolve("state").toString();
            CompletableFuture<Object> main =
                    CompletableFuture.supplyAsync(() -> program.ours("main", (Object) new String[] {bootstrap, state}));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(
                                    TopicReader.latest(splashdam, "missed-words", Serdes.String(), Serdes.Long()))
                            .containsExactlyInAnyOrderEntriesOf(
                                    Map.of("red", 1L, "kettle", 2L, "small", 1L, "copper", 1L)));
            assertThat(program.ours("count", "kettle")).isEqualTo(2L);
            program.ours("stop");
            main.get(30, TimeUnit.SECONDS);
        }
    }
}
