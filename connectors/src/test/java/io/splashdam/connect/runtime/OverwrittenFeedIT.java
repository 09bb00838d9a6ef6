package io.splashdam.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets a feed compare its overwritten files with a real topic. */
class OverwrittenFeedIT {
    private static final List<String> SHOPS = List.of("a", "b");

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void twoRollingExportsDeliverEachRecordOnce(boolean isRemote) throws IOException {
        DataFiles feed = DataFiles.feed(temp + "/*.csv").as(CsvLines.of("id"));
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                LogConnection connection =
                        isRemote ? KafkaCluster.at(splashdam.listen(0), Map.of()) : Embedded.on(splashdam)) {
            for (int night = 0; night < 3; night++) {
                for (String shop : SHOPS) {
                    Files.writeString(temp.resolve(shop + ".csv"), export(shop, 100 * night));
                }
                try (ConnectRunner runner = new ConnectRunner("app", connection)) {
                    runner.source(
                            "in",
                            "orders",
                            feed,
                            ConnectSettings.parse(Map.of("topic.partitions", "3", "once", "true")));
                    await().until(runner::isExhausted);
                    assertThat(runner.status("in").records()).isEqualTo(night == 0 ? 600 : 200);
                }
            }

            assertThat(TopicRecords.values(connection.unwrap(LogClient.class), "orders", 1000))
                    .doesNotHaveDuplicates();
        }
    }

    private static String export(String shop, int first) {
        return IntStream.range(first, first + 300)
                .mapToObj(id -> shop + id + "\n")
                .collect(Collectors.joining("", "id\n", ""));
    }
}
