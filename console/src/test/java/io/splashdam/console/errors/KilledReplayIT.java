package io.splashdam.console.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.console.Api;
import io.splashdam.console.messages.Records;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills a node again and again while it replays one letter after the other. */
@Tag("soak")
@Timeout(600)
class KilledReplayIT {
    private static final int LETTERS = 300;
    private static final int KILLS = 6;

    /** Runs the node until it is killed, or the test ends. */
    public static void main(String[] args) throws IOException {
        System.out.println(open(Path.of(args[0]), args[1]).console(0));
        System.in.read();
        Runtime.getRuntime().halt(0);
    }

    private static Splashdam open(Path directory, String quorum) throws IOException {
        return quorum.isEmpty()
                ? Splashdam.open(directory)
                : Splashdam.node(directory)
                        .id(1)
                        .quorum(quorum)
                        .listen(FreePorts.nextAddress())
                        .set("broker.heartbeat.interval.ms", "200")
                        .set("broker.session.timeout.ms", "3000")
                        .set("transaction.state.log.num.partitions", "1")
                        .open();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachLetterIsReplayedOnce(boolean isCluster, @TempDir Path directory) throws IOException {
        String quorum = isCluster ? "1@" + FreePorts.nextAddress() : "";
        Map<String, Object> all;
        try (Splashdam node = open(directory, quorum)) {
            List.of("orders", "dead").forEach(topic -> node.client().createTopic(topic, 1, Map.of()));
            for (int i = 0; i < LETTERS; i++) {
                Records.append(
                        node,
                        "dead",
                        0,
                        "k" + i,
                        "v",
                        "__connect.errors.topic=orders",
                        "__connect.errors.partition=0",
                        "__connect.errors.offset=" + Records.append(node, "orders", 0, "k" + i, "v"));
            }
            all = ErrorsIT.select(new Api(node.console(0)), LETTERS);
        }
        for (int kill = 0, next = 0; kill < KILLS; kill++) {
            Process process = new ProcessBuilder(JavaCommand.of(KilledReplayIT.class, directory, quorum))
                    .redirectErrorStream(true)
                    .start();
            try {
                next = replayUntilKilled(process, all, next);
            } finally {
                process.destroyForcibly().onExit().join();
            }
        }
        try (Splashdam node = open(directory, quorum)) {
            var api = new Api(node.console(0));
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                replay(api, all);
                assertThat(api.get("errors").json().at("/topics/0/count").asInt(-1))
                        .isZero();
                assertThat(Records.read(node, "orders", 0))
                        .isEqualTo(IntStream.range(0, 2 * LETTERS)
                                .mapToObj(i -> "k" + i % LETTERS + "=v[]")
                                .toList());
            });
        }
    }

    /** Returns the letter whose request got no response. */
    private static int replayUntilKilled(Process process, Map<String, Object> all, int first) {
        var api = new Api(URI.create(process.inputReader()
                .lines()
                .filter(line -> line.startsWith("http://"))
                .findFirst()
                .orElseThrow()));
        replay(api, upTo(all, first + 1));
        CompletableFuture.delayedExecutor(ThreadLocalRandom.current().nextInt(150), TimeUnit.MILLISECONDS)
                .execute(process::destroyForcibly);
        for (int next = first + 2; ; next++) {
            try {
                api.post("errors/dead/replay", upTo(all, next));
            } catch (UncheckedIOException | AssertionError killed) {
                return next;
            }
        }
    }

    private static Map<String, Object> upTo(Map<String, Object> all, int letter) {
        return Map.of("topicId", all.get("topicId"), "group", all.get("group"), "ends", Map.of(0, letter + 1));
    }

    private static void replay(Api api, Map<String, Object> selection) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            api.get("errors");
            api.post("errors/dead/replay", selection).json();
        });
    }
}
