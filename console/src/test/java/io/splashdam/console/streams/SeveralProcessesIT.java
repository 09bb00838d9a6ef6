package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.console.Api;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Looks at a pipeline through the console of one of its processes. */
@Tag("soak")
class SeveralProcessesIT {
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final String STEPS = "streams/shop-copy/";

    private final Splashdam broker = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
    private final String bootstrap = broker.listen(0);

    @TempDir
    Path temp;

    private record Service(Pipeline pipeline, Api api, int httpPort) implements AutoCloseable {
        @Override
        public void close() {
            pipeline.close();
        }

        JsonNode filter() {
            return api.get(STEPS + "totals")
                    .json()
                    .get("steps")
                    .valueStream()
                    .filter(step -> step.get("name").asString().equals("filter"))
                    .findAny()
                    .orElseThrow();
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Service serve(String name) {
        String console = "127.0.0.1:" + FreePorts.next();
        int httpPort = FreePorts.next();
        Pipeline pipeline = Pipeline.builder("shop")
                .topic("in", 2)
                .application(
                        "copy",
                        builder -> builder.withTypes().stream("in", Consumed.of(String.class))
                                .filter((key, value) -> !value.isEmpty())
                                .to("out"))
                .set("console", console)
                .set("http", httpPort)
                .set("consumer.heartbeat.interval.ms", 100)
                .set("state.dir", temp.resolve(name))
                .build(LogConnection.to(bootstrap, Map.of()));
        pipeline.serve();
        return new Service(pipeline, new Api(URI.create("http://" + console)), httpPort);
    }

    @Test
    void totalsOutliveARestartAndNameTheProcessWithTheOtherTasks() throws InterruptedException {
        try (Service first = serve("one")) {
            write(first, "a", "");
        }
        try (Service again = serve("one")) {
            write(again, "b");
            await().atMost(WAIT)
                    .untilAsserted(() ->
                            assertThat(again.filter().toString()).contains("\"in\":3,\"out\":2", "\"elsewhere\":\"\""));

            try (Service other = serve("two")) {
                String where = "With 1 of its 2 tasks, this step runs in another process (HTTP at 127.0.0.1:"
                        + other.httpPort + ").";
                await().atMost(WAIT).untilAsserted(() -> {
                    assertThat(again.filter().get("elsewhere").asString()).isEqualTo(where);
                    assertThat(again.api
                                    .get(STEPS + "records?look=a")
                                    .json()
                                    .get("elsewhere")
                                    .asString())
                            .isEqualTo(where);
                });
            }
        }
    }

    private void write(Service service, String... values) throws InterruptedException {
        try (var writer = TopicWriter.of(broker, "in", Serdes.String(), Serdes.String())) {
            List.of(values).forEach(value -> writer.write("k", value));
        }
        assertThat(service.pipeline.awaitCaughtUp(WAIT)).isTrue();
    }
}
