package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProductionExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.SimpleSerde;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What cannot be handled is in the dead-letter topic once, and what can be is counted once. */
class DeadLettersIT {
    private static final Serde<String> STRING = Serdes.String();

    @TempDir
    Path temp;

    /** Lines that begin with '!' cannot be read, words that begin with '#' not counted, counts of words with '$' not written. */
    static Topology topology() {
        Serde<String> lines = SimpleSerde.of(
                value -> value.getBytes(StandardCharsets.UTF_8),
                bytes -> checked(new String(bytes, StandardCharsets.UTF_8), "!"));
        Serde<String> words = SimpleSerde.of(
                value -> checked(value, "$").getBytes(StandardCharsets.UTF_8),
                bytes -> new String(bytes, StandardCharsets.UTF_8));
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(STRING, lines))
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(STRING, STRING))
                .aggregate(
                        () -> 0L,
                        (word, value, count) -> checked(word, "#").isEmpty() ? count : count + 1,
                        Materialized.<String, Long, io.splashdam.streams.state.KeyValueStore<String, Long>>as("counts")
                                .withKeySerde(STRING)
                                .withValueSerde(Serdes.Long()))
                .toStream()
                .to("counted", Produced.with(words, Serdes.Long()));
        return builder.build();
    }

    @ParameterizedTest
    @CsvSource({"local, false, #word", "packed, false, #word", "packed, true, ''"})
    void letterBehindACountHasItsValueIfASerdeCanWriteIt(String exchange, boolean isOfOtherType, String value)
            throws Exception {
        try (Rig rig = new Rig(temp)) {
            rig.create("dead");
            rig.lines.writeByKey("in", "k", "#word");

            Rig.catchUp(rig.start(
                    Rig.Mode.EMBEDDED,
                    builder -> builder.<String, String>stream("in")
                            .<Object>mapValues(word -> isOfOtherType ? List.of(word) : word)
                            .groupBy((key, word) -> "#all")
                            .count()
                            .toStream()
                            .foreach((key, count) -> checked(key, "#")),
                    "exchange",
                    exchange,
                    "statestore.cache.max.bytes",
                    0,
                    "processing.exception.handler",
                    "continue",
                    "errors.dead.letter.queue.topic.name",
                    "dead"));

            assertThat(rig.lines.values("dead")).containsExactly(value);
        }
    }

    private static String checked(String text, String poison) {
        if (text.startsWith(poison)) {
            throw new IllegalArgumentException("'" + text + "' begins with " + poison);
        }
        return text;
    }

    static StreamsConfig config(Path temp) {
        return StreamsConfig.of("letters")
                .with("state.dir", temp.resolve("state"))
                .with("commit.interval.ms", 20)
                .with("state.flush.interval.ms", 300)
                .with("deserialization.exception.handler", "continue")
                .with("processing.exception.handler", new LogAndContinueProcessingExceptionHandler())
                .with("production.exception.handler", LogAndContinueProductionExceptionHandler.class)
                .with("errors.dead.letter.queue.topic.name", "dead");
    }

    static void createTopics(Splashdam splashdam) {
        splashdam.client().createTopicIfAbsent("lines", 3, Map.of());
        splashdam.client().createTopicIfAbsent("counted", 2, Map.of());
        splashdam.client().createTopicIfAbsent("dead", 2, Map.of());
    }

    @Test
    void neighboursOfWhatIsLeftOutAreCountedOnce() {
        try (Splashdam splashdam = Splashdam.inMemory();
                KafkaStreams app = new KafkaStreams(topology(), config(temp), Embedded.on(splashdam))) {
            createTopics(splashdam);
            Lines lines = new Lines(Broker.of(splashdam).client());
            lines.write(0, "a b #1 a", "!2 a", "b c", "$3 a #4");
            app.start();
            awaitCounts(app, splashdam);
            assertThat(WordCountAppIT.table(app)).isEqualTo(Map.of("a", 3L, "b", 2L, "c", 1L, "$3", 1L));
            assertThat(lines.readCounts("counted")).isEqualTo(Map.of("a", 3L, "b", 2L, "c", 1L));
            assertThat(app.droppedRecords().stream()
                            .filter(dropped -> dropped.cause() == DroppedRecords.Cause.DEAD_LETTER)
                            .mapToLong(DroppedRecords::count)
                            .sum())
                    .isEqualTo(4); // !2, #1, #4, and the count of $3
            Map<String, Map<String, String>> letters = lines.headers("dead");
            assertThat(letters.keySet()).contains("!2 a", "#1", "#4");
            assertThat(letters.get("!2 a"))
                    .containsEntry(DeadLetter.EXCEPTION, "java.lang.IllegalArgumentException")
                    .containsEntry(DeadLetter.MESSAGE, "'!2 a' begins with !")
                    .containsEntry(DeadLetter.TOPIC, "lines")
                    .containsEntry(DeadLetter.PARTITION, "0")
                    .containsEntry(DeadLetter.OFFSET, "1");
            assertThat(letters.get("#1"))
                    .containsEntry(DeadLetter.TOPIC, "lines")
                    .containsEntry(DeadLetter.OFFSET, "0");
        }
    }

    @Test
    void aRecordThatIsTooLargeForItsTopicIsLeftOut() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(STRING, STRING))
                .mapValues(line -> line.repeat(1000))
                .to("small", Produced.with(STRING, STRING));
        try (Splashdam splashdam = Splashdam.inMemory();
                KafkaStreams app = new KafkaStreams(builder.build(), config(temp), Embedded.on(splashdam))) {
            createTopics(splashdam);
            splashdam.client().createTopicIfAbsent("small", 1, Map.of("max.message.bytes", "5000"));
            Lines lines = new Lines(Broker.of(splashdam).client());
            lines.write(0, "abc", "abcdef", "de");
            app.start();
            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(lines.records("small")).isEqualTo(2));
            assertThat(lines.headers("dead").get("abcdef"))
                    .containsEntry(DeadLetter.EXCEPTION, "org.apache.kafka.common.errors.RecordTooLargeException")
                    .containsEntry(DeadLetter.OFFSET, "1");
        }
    }

    @Test
    @Tag("soak")
    void killsLoseNoLetterAndDoubleNone() throws Exception {
        killAndCount(3, 5);
    }

    @Test
    @Tag("soak")
    void manyKillsLoseNoLetterAndDoubleNone() throws Exception {
        killAndCount(Soak.size(40, 3), System.nanoTime());
    }

    private void killAndCount(int rounds, long seed) throws Exception {
        Random random = new Random(seed);
        for (int round = 0; round < rounds; round++) {
            Process child = start(random.nextLong());
            try {
                assertThat(child.inputReader(StandardCharsets.UTF_8).readLine())
                        .as("round %d, seed %d: the child started", round, seed)
                        .isNotNull();
                assertThat(child.waitFor(200 + random.nextInt(800), TimeUnit.MILLISECONDS))
                        .as("round %d, seed %d: the child ended by itself", round, seed)
                        .isFalse();
            } finally {
                child.destroyForcibly().waitFor();
            }
        }
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                KafkaStreams app = new KafkaStreams(topology(), config(temp), Embedded.on(splashdam))) {
            app.start();
            awaitCounts(app, splashdam);
            assertThat(WordCountAppIT.table(app)).as("seed %d", seed).isEqualTo(counted(splashdam, word -> true));
            assertThat(new Lines(Broker.of(splashdam).client()).readCounts("counted"))
                    .as("seed %d", seed)
                    .isEqualTo(counted(splashdam, word -> !word.startsWith("$")));
            List<String> expected = new ArrayList<>();
            for (String line : new Lines(Broker.of(splashdam).client()).values("lines")) {
                if (line.startsWith("!")) {
                    expected.add(line);
                } else {
                    List.of(line.split(" ")).stream()
                            .filter(word -> word.startsWith("#"))
                            .forEach(expected::add);
                }
            }
            assertThat(expected).as("seed %d", seed).isNotEmpty();
            assertThat(new Lines(Broker.of(splashdam).client())
                            .values("dead").stream().filter(letter -> letter.startsWith("!") || letter.startsWith("#")))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    private static Map<String, Long> counted(Splashdam splashdam, java.util.function.Predicate<String> isExpected) {
        Map<String, Long> counts = new TreeMap<>();
        for (String line : new Lines(Broker.of(splashdam).client()).values("lines")) {
            if (!line.startsWith("!")) {
                for (String word : line.split(" ")) {
                    if (!word.startsWith("#") && isExpected.test(word)) {
                        counts.merge(word, 1L, Long::sum);
                    }
                }
            }
        }
        return counts;
    }

    private static void awaitCounts(KafkaStreams app, Splashdam splashdam) {
        Map<String, Long> expected = counted(splashdam, word -> true);
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(app.state()).isEqualTo(State.RUNNING));
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(WordCountAppIT.table(app)).isEqualTo(expected));
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(new Lines(Broker.of(splashdam).client())
                                .readCounts("counted")
                                .size())
                        .isEqualTo(counted(splashdam, word -> !word.startsWith("$"))
                                .size()));
    }

    private Process start(long seed) throws java.io.IOException {
        return new ProcessBuilder(JavaCommand.of(Child.class, temp, seed))
                .redirectError(new File(temp.toFile(), "child.err"))
                .start();
    }

    /** The process that is killed: writes lines, some of them bad, and counts their words until then. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) {
            Path temp = Path.of(args[0]);
            Random random = new Random(Long.parseLong(args[1]));
            Splashdam splashdam = Splashdam.open(temp.resolve("data"));
            createTopics(splashdam);
            KafkaStreams app = new KafkaStreams(topology(), config(temp), Embedded.on(splashdam));
            app.setStateListener((to, from) -> {
                if (to == KafkaStreams.State.PENDING_ERROR) {
                    Runtime.getRuntime().halt(3);
                }
            });
            app.start();
            System.out.println("started");
            Lines lines = new Lines(Broker.of(splashdam).client());
            while (true) {
                String[] batch = new String[20];
                for (int i = 0; i < batch.length; i++) {
                    String begin = random.nextInt(30) == 0 ? "!" : random.nextInt(20) == 0 ? "$" : "w";
                    String second = random.nextInt(20) == 0 ? " #" : " v";
                    batch[i] =
                            begin + random.nextInt(500) + second + random.nextInt(1 << 30) + " w" + random.nextInt(9);
                }
                lines.write(random.nextInt(3), batch);
            }
        }
    }
}
