package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.WindowedSerdes;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.Stores;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the stores and the windowed outputs of an application that has stopped. */
class StoresIT {
    private static final String HOUR = "@1970-01-01T00:00:00Z/1970-01-01T01:00:00Z";

    @TempDir
    static Path data;

    private static TestBroker broker;
    private static CommandRun ofDirectory;

    record Price(BigDecimal amount) {}

    @BeforeAll
    static void runAnApplication() throws Exception {
        StreamsConfig config = StreamsConfig.of("shop")
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.String())
                .with("statestore.cache.max.bytes", 0)
                .with("create.missing.topics", true);
        try (Splashdam splashdam = Splashdam.open(data, Map.of("num.partitions", "3"));
                KafkaStreams app = new KafkaStreams(builder().build(), config, Embedded.on(splashdam));
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", splashdam.listen(0), "transactional.id", "test"),
                        new StringSerializer(),
                        new StringSerializer())) {
            app.start();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("in", null, 2_000L, "b", "1.10"));
            producer.send(new ProducerRecord<>("in", null, 1_000L, "b", "0.12345678901234567890"));
            producer.send(new ProducerRecord<>("in", null, 3_000L, "a", "3"));
            producer.send(new ProducerRecord<>("in", null, 4_000L, "a", (String) null));
            producer.commitTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("shop-prices-changelog", "aborted", "{}"))
                    .get();
            producer.abortTransaction();
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
        }
        ofDirectory = CommandRun.of("stores", "--application-id", "shop", "--embedded", data.toString(), "hourly");
        Splashdam reopened = Splashdam.open(data);
        broker = new TestBroker(reopened, reopened.listen(0));
    }

    private static StreamsBuilder builder() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        in.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count(Materialized.as("hourly"))
                .toStream()
                .to(
                        "hours",
                        Produced.with(WindowedSerdes.timeWindowedSerdeFrom(String.class, 3_600_000), Serdes.Long()));
        in.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(1)))
                .count(Materialized.as("visits"))
                .toStream()
                .to("sessions", Produced.with(WindowedSerdes.sessionWindowedSerdeFrom(String.class), Serdes.Long()));
        KTable<String, Price> prices = in.mapValues(text -> text == null ? null : new Price(new BigDecimal(text)))
                .toTable(Materialized.as("prices", Serdes.String(), JsonSerde.of(Price.class)));
        prices.suppress(Suppressed.untilTimeLimit(Duration.ofDays(1), Suppressed.BufferConfig.unbounded())
                .withName("held"));
        in.toTable(Materialized.as(Stores.persistentVersionedKeyValueStore("versions", Duration.ofDays(1))));
        return builder;
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static CommandRun stores(String arguments) {
        return broker.run("stores --application-id shop " + arguments);
    }

    @Test
    void aStoreOfAStoppedDirectoryIsPrintedWithItsWindows() {
        assertThat(ofDirectory).isEqualTo(new CommandRun(0, "a" + HOUR + "\t2\nb" + HOUR + "\t2\n", ""));
    }

    @Test
    void aDirectoryThatIsInUseIsRefused() {
        assertThat(CommandRun.of("stores", "--application-id", "shop", "--embedded", data.toString())
                        .exitCode())
                .isEqualTo(5);
    }

    @Test
    void onlyTheLatestCommittedValuesArePrinted() {
        assertThat(stores("prices").out()).isEqualTo("b\t{\"amount\":0.12345678901234567890}\n");
        assertThat(stores("versions").out()).isEqualTo("b\t1.10\n");
        assertThat(stores("visits").out().lines())
                .containsExactly(
                        "a@1970-01-01T00:00:03Z/1970-01-01T00:00:04Z\t2",
                        "b@1970-01-01T00:00:01Z/1970-01-01T00:00:02Z\t2");
    }

    @Test
    void historyAndJsonHaveThePositions() {
        // The latest version is written again after an older one, so that compaction keeps it.
        assertThat(stores("versions --history").out().lines())
                .hasSize(5)
                .anyMatch(line -> line.matches("CreateTime:4000\tPartition:\\d\tOffset:\\d\ta\tnull"));
        assertThat(stores("hourly -o json").out())
                .contains("\"key\":{\"key\":\"b\",\"start\":0,\"end\":3600000},\"value\":2");
    }

    @Test
    void theListAndTheErrorsNameTheStores() {
        assertThat(stores("-o table").out()).containsPattern("hourly +window +StringSerde +LongSerde");
        assertThat(stores("held-store").out()).contains("b\t0x");
        assertThat(stores("daily"))
                .returns(3, CommandRun::exitCode)
                .satisfies(run -> assertThat(run.err()).contains("has no store 'daily'", "hourly, prices"));
    }

    @Test
    void consumePrintsWindowedKeys() {
        String all = "consume --from-beginning -e --value-format long --topic ";

        assertThat(broker.run(all + "hours --key-window PT1H").out()).contains("b" + HOUR + "\t2\n");
        assertThat(broker.run(all + "hours --key-window time -o json").out()).contains("\"start\":0,\"end\":null");
        assertThat(broker.run(all + "sessions --key-window session").out())
                .contains("b@1970-01-01T00:00:01Z/1970-01-01T00:00:02Z\t2\n");
        assertThat(broker.run(all + "in --key-window time").err()).contains("does not end with a time window");
    }
}
