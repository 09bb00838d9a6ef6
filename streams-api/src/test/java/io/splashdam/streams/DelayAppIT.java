package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.delay.Attempts;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records that wait, for another attempt and for their time, in a process that is killed. */
class DelayAppIT {
    private static final Serde<String> STRING = Serdes.String();
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path temp;

    /** Every third value takes a second attempt, and every seventh takes more than there are. */
    private static final class Worker extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            boolean isFirst = record.headers().lastHeader(Attempts.ATTEMPT) == null;
            if (isHopeless(record.value()) || isFirst && number(record.value()) % 3 == 0) {
                throw new IllegalStateException("not yet");
            }
            context().forward(record);
        }
    }

    private static int number(String value) {
        return Integer.parseInt(value);
    }

    private static boolean isHopeless(String value) {
        return number(value) % 7 == 0;
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .retry(Retry.after(Duration.ofMillis(50)).withDeadLetters("dead"), Held.as("work"))
                .process(Worker::new)
                .delayUntil(
                        (key, value) -> Instant.now().plusMillis(200),
                        Held.with(STRING, STRING).withName("later"))
                .to("out", Produced.with(STRING, STRING));
        return builder.build();
    }

    private static StreamsConfig config(Path temp) {
        return StreamsConfig.of("delay")
                .with("state.dir", temp.resolve("state"))
                .with("commit.interval.ms", 20);
    }

    private static Splashdam open(Path temp) {
        Splashdam splashdam = Splashdam.open(temp.resolve("data"));
        for (String topic : List.of("in", "out", "dead")) {
            splashdam.client().createTopicIfAbsent(topic, 2, Map.of());
        }
        return splashdam;
    }

    @Test
    void aRetriedCallHasTheGivenName() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .retry(Retry.after(Duration.ofMillis(50)), Held.as("waiting"))
                .mapAsync(
                        (key, value, call) -> CompletableFuture.completedFuture(value),
                        Async.perKey(),
                        Named.as("look-up"));

        assertThat(builder.build().describe().toString()).contains("Processor: look-up (", "<-- waiting");
    }

    @Test
    void killsLoseNothingThatWaitsAndDoubleNothing() throws Exception {
        killAndRead(1, 11);
    }

    @Test
    @Tag("soak")
    void manyKillsLoseNothingThatWaitsAndDoubleNothing() throws Exception {
        killAndRead(Soak.size(30, 3), System.nanoTime());
    }

    private void killAndRead(int rounds, long seed) throws Exception {
        Random random = new Random(seed);
        for (int round = 0; round < rounds; round++) {
            Process child = start(round);
            try {
                assertThat(child.inputReader(StandardCharsets.UTF_8).readLine())
                        .as("round %d, seed %d: the child started", round, seed)
                        .isNotNull();
                assertThat(child.waitFor(200 + random.nextInt(600), TimeUnit.MILLISECONDS))
                        .as("round %d, seed %d: the child ended by itself", round, seed)
                        .isFalse();
            } finally {
                child.destroyForcibly().waitFor();
            }
        }
        try (Splashdam splashdam = open(temp);
                KafkaStreams app = new KafkaStreams(topology(), config(temp), Embedded.on(splashdam))) {
            app.start();
            Lines lines = new Lines(Broker.of(splashdam).client());
            List<String> written = lines.values("in");
            assertThat(written).isNotEmpty();
            await().atMost(PATIENCE).until(() -> lines.records("out") + lines.records("dead") >= written.size());
            assertThat(lines.values("out"))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            written.stream().filter(value -> !isHopeless(value)).toList());
            assertThat(lines.values("dead"))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(
                            written.stream().filter(DelayAppIT::isHopeless).toList());
        }
    }

    private Process start(int round) throws java.io.IOException {
        return new ProcessBuilder(JavaCommand.of(Child.class, temp, round))
                .redirectError(new File(temp.toFile(), "child.err"))
                .start();
    }

    /** The process that is killed: writes numbers and works on them until then. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) {
            Path temp = Path.of(args[0]);
            Splashdam splashdam = open(temp);
            KafkaStreams app = new KafkaStreams(topology(), config(temp), Embedded.on(splashdam));
            app.setStateListener((to, from) -> {
                if (to == KafkaStreams.State.PENDING_ERROR) {
                    Runtime.getRuntime().halt(3);
                }
            });
            app.start();
            System.out.println("started");
            Lines lines = new Lines(Broker.of(splashdam).client());
            for (int i = Integer.parseInt(args[1]) * 10_000_000; true; i++) {
                lines.writeByKey("in", "k" + i % 10, "" + i);
            }
        }
    }
}
