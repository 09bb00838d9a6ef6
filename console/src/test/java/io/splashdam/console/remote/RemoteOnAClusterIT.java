package io.splashdam.console.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.console.Api;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applications stay on the consoles of a cluster while each node is restarted. */
@Tag("soak")
@Timeout(600)
class RemoteOnAClusterIT {
    private static final List<Integer> IDS = List.of(0, 1, 2);

    private final int[] ports = IntStream.generate(FreePorts::next).limit(6).toArray();
    private final Map<Integer, Splashdam> nodes = new ConcurrentHashMap<>();

    @TempDir
    Path temp;

    @AfterEach
    void stop() {
        inParallel(id -> nodes.get(id).close());
    }

    @Test
    @SuppressWarnings("try")
    void topologiesReturnAfterTheirNodesHaveStopped() {
        inParallel(this::start);
        nodes.get(0).client().createTopic("lines", 2, Map.of());
        String bootstrap = nodes.get(0).listen(0);
        try (var apache = ApacheWordCount.start("apache", bootstrap, temp, Map.of("group.protocol", "streams"));
                var own = OwnWordCount.start("own", bootstrap, temp, Map.of())) {
            IDS.forEach(this::awaitTopologies);
            for (int id : IDS) {
                nodes.get(id).close();
                start(id);
                awaitTopologies(id);
            }
        }
    }

    private void awaitTopologies(int id) {
        Api api = new Api(URI.create(
                "http://127.0.0.1:" + Broker.of(nodes.get(id)).console().port()));
        for (String application : List.of("apache", "own")) {
            await().atMost(Duration.ofSeconds(90))
                    .untilAsserted(() ->
                            assertThat(api.get("streams/" + application).body()).contains("node:tally"));
        }
    }

    private void start(int id) {
        nodes.put(
                id,
                Splashdam.node(temp.resolve("node" + id))
                        .id(id)
                        .quorum("0@127.0.0.1:%d,1@127.0.0.1:%d,2@127.0.0.1:%d".formatted(ports[3], ports[4], ports[5]))
                        .set("listeners", "PLAINTEXT://127.0.0.1:" + ports[id])
                        .set("console.listener", "127.0.0.1:0")
                        .set("offsets.topic.num.partitions", "1")
                        .set("transaction.state.log.num.partitions", "1")
                        .open());
    }

    private static void inParallel(IntConsumer action) {
        IDS.stream()
                .map(id -> CompletableFuture.runAsync(() -> action.accept(id), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }
}
