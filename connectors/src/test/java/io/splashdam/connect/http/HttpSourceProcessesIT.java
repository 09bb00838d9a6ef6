package io.splashdam.connect.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stops and kills the processes of a source while clients send requests. */
@Timeout(180)
class HttpSourceProcessesIT {
    private static final int RECORDS_PER_REQUEST = 20;

    private final AtomicInteger numbers = new AtomicInteger();
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<String> otherResponses = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    /** Runs the pipeline as a program. */
    public static final class Shop {
        static PipelineBuilder definition() {
            return Pipeline.builder("shop")
                    .source("orders", HttpSource.of("id"))
                    .topic("orders", 4);
        }

        public static void main(String[] args) {
            definition().main(args);
        }
    }

    @Test
    void aStopAnswersEveryRequestThatWasWritten() {
        var hook = Hook.onFreePort();
        try (var log = Splashdam.open(directory)) {
            for (int round = 0; round < 3; round++) {
                List<CompletableFuture<Void>> clients;
                try (var pipeline = Shop.definition().set("http", hook.port()).build(Embedded.on(log))) {
                    pipeline.serve();
                    clients = sendUntilClosed(hook);
                    awaitMore();
                }
                clients.forEach(CompletableFuture::join);
            }

            assertThat(wholeRequests(log)).isEqualTo(acknowledged);
            assertThat(otherResponses).allMatch(response -> response.startsWith("503 "));
        }
    }

    @Test
    void aKillLosesNoAcknowledgedRequestAndDividesNone() throws Exception {
        var hook = Hook.onFreePort();
        Process process = serve(hook, "--embedded", directory.toString());
        try {
            var clients = sendUntilClosed(hook);
            awaitMore();
            process.destroyForcibly();
            clients.forEach(CompletableFuture::join);
        } finally {
            process.destroyForcibly().waitFor();
        }

        try (var log = Splashdam.open(directory)) {
            assertThat(wholeRequests(log)).containsAll(acknowledged);
            assertThat(otherResponses).isEmpty();
        }
    }

    @Test
    void twoInstancesAcceptRequestsWithoutFencingEachOther() {
        var one = Hook.onFreePort();
        var two = Hook.onFreePort();
        try (var log = Splashdam.inMemory()) {
            String bootstrap = log.listen(0);
            try (var first = Shop.definition().set("http", one.port()).build(LogConnection.to(bootstrap, Map.of()));
                    var second =
                            Shop.definition().set("http", two.port()).build(LogConnection.to(bootstrap, Map.of()))) {
                first.serve();
                second.serve();

                for (Hook hook : List.of(one, two, one, two)) {
                    String body = "{\"id\":" + numbers.incrementAndGet() + "}";
                    assertThat(hook.post(body, "Idempotency-Key", body)).isEqualTo("200 {\"records\":1}");
                    assertThat((hook.equals(one) ? two : one).post(body, "Idempotency-Key", body))
                            .contains("repeated");
                }
            }
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(Hook.keys(log)).containsExactlyInAnyOrder("1", "2", "3", "4"));
        }
    }

    @Test
    void aDeliveryThatTwoInstancesGetAtOnceIsWrittenOnce() {
        var one = Hook.onFreePort();
        var two = Hook.onFreePort();
        List<String> ids = IntStream.range(0, 10).mapToObj(String::valueOf).toList();
        List<String> responses = new ArrayList<>();
        try (var log = Splashdam.inMemory()) {
            String bootstrap = log.listen(0);
            try (var first = Shop.definition().set("http", one.port()).build(LogConnection.to(bootstrap, Map.of()));
                    var second =
                            Shop.definition().set("http", two.port()).build(LogConnection.to(bootstrap, Map.of()))) {
                first.serve();
                second.serve();
                for (String id : ids) {
                    var sent = one.send("{\"id\":" + id + "}", "Idempotency-Key", id);
                    responses.add(two.post("{\"id\":" + id + "}", "Idempotency-Key", id));
                    responses.add(sent.join());
                }
            }

            assertThat(responses).allMatch(response -> response.startsWith("200 "));
            assertThat(responses)
                    .filteredOn(response -> response.contains("repeated"))
                    .hasSameSizeAs(ids);
            await().untilAsserted(() -> assertThat(Hook.keys(log)).containsExactlyInAnyOrderElementsOf(ids));
        }
    }

    /** The test's own producer stands for a process that was killed during its turn. */
    @Tag("soak")
    @Test
    void aDeliveryOutlastsTheOpenTransactionOfAKilledProcess() throws Exception {
        var hook = Hook.onFreePort();
        try (var log =
                Splashdam.inMemory(Map.of("transaction.abort.timed.out.transaction.cleanup.interval.ms", "100"))) {
            String bootstrap = log.listen(0);
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers", bootstrap, "transactional.id", "killed", "transaction.timeout.ms", 12_000);
            try (var pipeline =
                            Shop.definition().set("http", hook.port()).build(LogConnection.to(bootstrap, Map.of()));
                    var killed = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                pipeline.serve();
                killed.initTransactions();
                killed.beginTransaction();
                killed.send(new ProducerRecord<>("shop-splashdam-records", 0, "turn/orders", "taken"))
                        .get();

                assertThat(hook.post("{\"id\":1}", "Idempotency-Key", "1")).isEqualTo("200 {\"records\":1}");
            }
        }
    }

    @Tag("soak")
    @Test
    void eachProcessAcceptsRequestsAndOneContinuesAfterAKill() throws Exception {
        var killed = Hook.onFreePort();
        var staying = Hook.onFreePort();
        try (var log =
                Splashdam.inMemory(Map.of("transaction.abort.timed.out.transaction.cleanup.interval.ms", "100"))) {
            String bootstrap = log.listen(0);
            Process process = serve(killed, "--bootstrap", bootstrap, "--set", "transaction.timeout.ms=3000");
            List<CompletableFuture<Void>> clients = new ArrayList<>();
            try (var pipeline =
                    Shop.definition().set("http", staying.port()).build(LogConnection.to(bootstrap, Map.of()))) {
                pipeline.serve();
                clients.addAll(sendUntilClosed(killed));
                awaitMore();
                clients.addAll(sendUntilClosed(staying));
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> pipeline.status().get(0).records() > 0);
                awaitMore();
                process.destroyForcibly().waitFor();
                awaitMore();

                assertThat(pipeline.status().get(0).retries()).isZero();
                assertThat(otherResponses).isEmpty();
            } finally {
                process.destroyForcibly().waitFor();
            }
            clients.forEach(CompletableFuture::join);

            // The open transaction of the killed process hides later records until it has timed out.
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(wholeRequests(log)).containsAll(acknowledged));
        }
    }

    /** Starts the program, and waits for its line {@code running}. */
    private static Process serve(Hook hook, String... options) throws IOException {
        List<String> command = JavaCommand.of(Shop.class, "serve", "--console", "off", "--http", hook.port());
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        BufferedReader output = process.inputReader();
        List<String> lines = new ArrayList<>();
        do {
            String line = output.readLine();
            assertThat(line).as("The program has ended after %s", lines).isNotNull();
            lines.add(line);
        } while (!lines.getLast().startsWith("running "));
        return process;
    }

    /** Starts clients that each send one request after the other, until one gets no response. */
    private List<CompletableFuture<Void>> sendUntilClosed(Hook hook) {
        return IntStream.range(0, 8)
                .mapToObj(client -> CompletableFuture.runAsync(() -> sendAll(hook), work -> new Thread(work).start()))
                .toList();
    }

    private void sendAll(Hook hook) {
        try {
            while (true) {
                int number = numbers.incrementAndGet();
                String response = hook.post(IntStream.range(0, RECORDS_PER_REQUEST)
                        .mapToObj(i -> "{\"id\":\"" + number + "-" + i + "\"}")
                        .collect(Collectors.joining("\n")));
                if (response.startsWith("200 ")) {
                    acknowledged.add(number);
                } else {
                    otherResponses.add(response);
                }
            }
        } catch (CompletionException closed) {
            assertThat(closed).hasCauseInstanceOf(IOException.class);
        }
    }

    private void awaitMore() {
        int wanted = acknowledged.size() + 50;
        await().atMost(Duration.ofMinutes(1)).until(() -> acknowledged.size() >= wanted);
    }

    /** Returns the numbers of the requests in the topic. Fails unless each has all its records once. */
    private static Set<Integer> wholeRequests(Splashdam log) {
        List<String> keys = Hook.keys(log);
        Map<Integer, Long> counts = keys.stream()
                .collect(Collectors.groupingBy(
                        key -> Integer.valueOf(key.substring(0, key.indexOf('-'))), Collectors.counting()));
        assertThat(Set.copyOf(keys)).hasSameSizeAs(keys);
        assertThat(counts.values()).allMatch(count -> count == RECORDS_PER_REQUEST);
        return counts.keySet();
    }
}
