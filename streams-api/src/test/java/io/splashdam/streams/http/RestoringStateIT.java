package io.splashdam.streams.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.StateRestoreListener;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries stores while they are being restored. */
class RestoringStateIT {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    Path temp;

    private static HttpResponse<String> get(StateServer server, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + server + path))
                .timeout(Duration.ofSeconds(5))
                .build();
        return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void requestsAreAnsweredDuringARestore() throws Exception {
        CountDownLatch restoring = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("rows", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("table"));
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
            StreamsConfig config = StreamsConfig.of("restoring").with("state.dir", temp.resolve("state"));
            try (KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
                    StateServer server = StateServer.start(app, "0")) {
                app.setGlobalStateRestoreListener(new StateRestoreListener() {
                    @Override
                    public void onRestoreStart(
                            org.apache.kafka.common.TopicPartition changelog, String store, long from, long to) {
                        restoring.countDown();
                        try {
                            goOn.await();
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    }
                });
                app.start();
                restoring.await();
                try {
                    assertThat(get(server, "/").body()).contains("REBALANCING");
                    for (String path : new String[] {"/stores/table", "/stores/table/key"}) {
                        assertThat(get(server, path).statusCode()).isEqualTo(503);
                    }
                } finally {
                    goOn.countDown();
                }
                assertThat(app.await(State.RUNNING, Duration.ofSeconds(30))).isTrue();
                assertThat(get(server, "/stores/table").statusCode()).isEqualTo(200);
            }
        }
    }
}
