package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.delay.Attempts;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays dead letters whose topic has another format than the store of their retry. */
class TypedDeadLettersIT {
    private static final Serde<byte[]> BYTES = Serdes.ByteArray();

    private final Rig rig;
    private final List<KeyValue<?, ?>> attempts = new CopyOnWriteArrayList<>();
    private KafkaStreams app;

    record Total(long cents) {}

    sealed interface Event {}

    record Refund(long cents) implements Event {}

    TypedDeadLettersIT(@TempDir Path temp) {
        rig = new Rig(temp);
        rig.create("dead");
        rig.lines.writeByKey("in", "k", "v", 10);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void failBehind(Function<KStream<Long, Total>, KStream<?, ?>> steps) {
        app = rig.start(Rig.Mode.EMBEDDED, builder -> {
            var in = builder.withTypes(Total.class, Event.class).stream("in", Consumed.of(String.class));
            steps.apply(in.map((key, value) -> KeyValue.pair(7L, new Total(1))))
                    .retry(Retry.after(Duration.ofMillis(1)).withDeadLetters("dead"))
                    .foreach((key, value) -> {
                        attempts.add(KeyValue.pair(key, value));
                        throw new IllegalStateException("outage");
                    });
        });
    }

    /** Replays a letter as the console does, and waits until it has failed again. */
    private void replay(int index, UnaryOperator<String> edit) throws InterruptedException {
        Rig.eventually(() -> assertThat(rig.lines.values("dead")).hasSize(index + 1));
        try (var reader = TopicReader.of(rig.splashdam, "dead", BYTES, Serdes.String())) {
            var letter = reader.poll(Rig.TIMEOUT).get(index);
            var headers = letter.headers().add("splashdam.retry.key", letter.key());
            String[] step = new String(headers.lastHeader(Attempts.STEP).value(), UTF_8).split("/", 2);
            String topic = step[0] + "-replay";
            rig.client.createTopicIfAbsent(topic, 1, Map.of());
            try (var writer = TopicWriter.of(rig.splashdam, topic, Serdes.String(), Serdes.String())) {
                writer.write(new ProducerRecord<>(topic, 0, step[1], edit.apply(letter.value()), headers))
                        .join();
            }
        }
        Rig.catchUp(app);
        Rig.eventually(() -> assertThat(rig.lines.values("dead")).hasSize(index + 2));
    }

    @Test
    void anEditedRecordKeepsItsClassAlsoAfterAnInvalidEdit() throws Exception {
        failBehind(totals -> totals);
        replay(0, json -> json.replace("1", "?"));
        replay(1, json -> json.replace("?", "2"));
        assertThat(attempts).hasSize(4).endsWith(KeyValue.pair(7L, new Total(2)));
    }

    @Test
    void aMemberOfASealedInterfaceCanBeEdited() throws Exception {
        failBehind(totals -> totals.mapValues(total -> new Refund(1)));
        replay(0, json -> json.replace("1", "2"));
        assertThat(attempts).endsWith(KeyValue.pair(7L, new Refund(2)));
    }

    @Test
    void aListKeepsTheClassesOfItsElements() throws Exception {
        failBehind(totals -> totals.mapValues(total -> List.of(total, 1L)));
        replay(0, json -> json);
        assertThat(attempts).hasSize(4).containsOnly(attempts.get(0));
    }

    @Test
    void aRankingKeepsItsWindows() throws Exception {
        failBehind(totals -> totals.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count()
                .topPerWindow(1, (key, count) -> 1, Comparator.naturalOrder())
                .toStream());
        replay(0, json -> json);
        assertThat(attempts).hasSize(4).containsOnly(attempts.get(0));
    }
}
