package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.KeyValueStore;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that 7.5 and 7.50 are one key, and that state with both is refused. */
class DecimalKeysIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<BigDecimal> DECIMALS = JsonSerde.of(BigDecimal.class);
    private static final String DEFINITIONS = "shop-store-definitions";

    private final Splashdam log = Splashdam.inMemory(Map.of("num.partitions", "3"));

    @TempDir
    Path directory;

    private StreamsConfig config = StreamsConfig.of("shop").with("create.missing.topics", true);

    record Price(BigDecimal amount, double rate) {}

    record Prices(Set<BigDecimal> amounts) {}

    @AfterEach
    void close() {
        log.close();
    }

    @ParameterizedTest
    @CsvSource({"true,local", "false,local", "true,topic", "false,topic"})
    void aDecimalIsOneKeyWithAnyScale(boolean hasTypes, String exchange) throws Exception {
        config = config.with("exchange", exchange);

        run(counting(hasTypes, BigDecimal.class, amount -> amount), "7.5", "7.50", "100", "1E+2", "100.0", "0.00");

        assertThat(counts()).isEqualTo(Map.of("7.5", 2L, "100", 3L, "0", 1L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordWithADecimalIsOneKey(boolean hasTypes) throws Exception {
        run(counting(hasTypes, Price.class, amount -> new Price(amount, 2)), "7.50", "7.5", "7.50", "7.5");

        assertThat(counts()).isEqualTo(Map.of("{\"amount\":7.5,\"rate\":2.0}", 4L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSetOfDecimalsIsOneKey(boolean hasTypes) throws Exception {
        Function<BigDecimal, Prices> key = amount -> new Prices(new TreeSet<>(List.of(amount, BigDecimal.TEN)));

        run(counting(hasTypes, Prices.class, key), "7.50", "7.5");

        assertThat(counts().values()).containsExactly(2L);
    }

    @Test
    void theKeysOfAnInputMeetAndThoseThatAreOnlyPassedOnKeepTheirDigits() throws Exception {
        var builder = new StreamsBuilder();
        var prices = builder.stream("prices", Consumed.with(DECIMALS, TEXT));
        prices.to("copies", Produced.with(DECIMALS, TEXT));
        prices.groupByKey().count().toStream().to("counts", Produced.with(DECIMALS, Serdes.Long()));

        run(builder.build(), "7.5", "7.50", "7.500");

        assertThat(counts()).isEqualTo(Map.of("7.5", 3L));
        assertThat(TopicReader.latest(log, "copies", TEXT, TEXT)).containsOnlyKeys("7.5", "7.50", "7.500");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void earlierStateWithoutTrailingZerosContinues(boolean hasTypes) throws Exception {
        Topology topology = counting(hasTypes, Price.class, amount -> new Price(amount, 2));
        run(topology, "7.5", "100");
        forgetKeyForms();

        run(topology, "7.50");

        assertThat(counts().values()).containsExactlyInAnyOrder(2L, 1L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void earlierStateWithTrailingZerosIsRefused(boolean hasTypes) throws Exception {
        Topology topology = counting(hasTypes, BigDecimal.class, amount -> amount);
        run(topology, "1");
        forgetKeyForms();
        String key = (hasTypes ? "\377key of bigdecimal:" : "") + "7.50";
        write("shop-counts-changelog", key, new byte[Long.BYTES]);

        assertThatThrownBy(() -> run(topology))
                .hasMessageContainingAll("store counts", "7.50 is now written as", "To start with empty state");

        write("shop-counts-changelog", key, null);
        run(topology, "1.0");
        assertThat(counts()).isEqualTo(Map.of("1", 2L));
    }

    @Test
    void earlierWindowsWithTrailingZerosAreRefused() throws Exception {
        var builder = new StreamsBuilder();
        builder.stream("prices", Consumed.with(DECIMALS, TEXT))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count(Materialized.as("counts"));
        Topology topology = builder.build();
        run(topology, "1.5");
        forgetKeyForms();
        run(topology, "1.5");
        forgetKeyForms();
        write("shop-counts-changelog", "7.50" + "\0".repeat(Long.BYTES + Integer.BYTES), new byte[Long.BYTES]);

        assertThatThrownBy(() -> run(topology)).hasMessageContaining("7.50 is now written as 7.5)");
    }

    @Test
    void anUnreadRecordOfAnEarlierRepartitioningIsRefused() throws Exception {
        config = config.with("exchange", "topic");
        Topology topology = counting(false, BigDecimal.class, amount -> amount);
        run(topology, "1");
        forgetKeyForms();
        write("shop-by-price-repartition", "7.50", new byte[1]);

        assertThatThrownBy(() -> run(topology)).hasMessageContaining("7.50 is now written as 7.5)");
    }

    @Test
    void anEarlierStoreWithoutAChangelogNeedsOneConfirmation() throws Exception {
        var builder = new StreamsBuilder();
        builder.stream("prices", Consumed.with(DECIMALS, TEXT))
                .groupByKey()
                .count(Materialized.<BigDecimal, Long, KeyValueStore<Bytes, byte[]>>as("counts")
                        .withLoggingDisabled());
        Topology topology = builder.build();
        run(topology, "1");
        forgetKeyForms();

        Throwable refusal = catchThrowable(() -> run(topology));

        assertThat(refusal).hasMessageContainingAll("no changelog", "trailing zeros");
        StreamsConfig unconfirmed = config;
        config = config.with(
                "state.changes.allow", refusal.getMessage().replaceFirst("(?s).*state.changes.allow=(\\S+).*", "$1"));
        run(topology);
        config = unconfirmed;
        run(topology);
    }

    @Test
    void anEarlierTableWhoseChangelogIsAnInputWithTrailingZerosIsRefused() throws Exception {
        var builder = new StreamsBuilder();
        builder.table("prices", Consumed.with(DECIMALS, TEXT).withProducerPartitioning(), Materialized.as("counts"));
        var properties = new Properties();
        properties.put("topology.optimization", "all");
        Topology topology = builder.build(properties);
        run(topology, "1.5");
        forgetKeyForms();
        write("prices", "7.50", new byte[1]);

        assertThatThrownBy(() -> run(topology)).hasMessageContaining("7.50 is now written as 7.5)");
    }

    @Test
    void aGlobalTableFindsADecimalWithAnyScale() throws Exception {
        var builder = new StreamsBuilder();
        builder.stream("prices", Consumed.with(TEXT, TEXT))
                .join(
                        builder.globalTable("rates", Consumed.with(DECIMALS, TEXT)),
                        (price, value) -> new BigDecimal(price),
                        (value, rate) -> 1L)
                .to("counts", Produced.with(TEXT, Serdes.Long()));
        Topology topology = builder.build();
        run(topology);
        write("rates", "7.50", new byte[1]);

        run(topology, "7.5", "7.500", "8");

        assertThat(counts()).containsOnlyKeys("7.5", "7.500");
    }

    private static <K> Topology counting(boolean hasTypes, Class<K> type, Function<BigDecimal, K> key) {
        var builder = hasTypes ? new StreamsBuilder().withTypes(type) : new StreamsBuilder();
        Serde<K> keys = hasTypes ? null : JsonSerde.of(type);
        builder.stream("prices", Consumed.with(TEXT, TEXT))
                .groupBy((text, value) -> key.apply(new BigDecimal(text)), Grouped.with("by-price", keys, TEXT))
                .count(Materialized.as("counts"))
                .toStream()
                .to("counts", Produced.with(keys, Serdes.Long()));
        return builder.build();
    }

    private void run(Topology topology, String... prices) throws Exception {
        try (var app = new KafkaStreams(topology, config.with("state.dir", directory), Embedded.on(log))) {
            app.start();
            for (String price : prices) {
                write("prices", price, new byte[1]);
            }
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
        }
    }

    /** Leaves the definition as the versions that kept trailing zeros have recorded it. */
    private void forgetKeyForms() {
        String definition = TopicReader.latest(log, DEFINITIONS, TEXT, TEXT).get("counts");
        write(DEFINITIONS, "counts", definition.replaceAll("key.forms=.*\n", "").getBytes(StandardCharsets.UTF_8));
    }

    private void write(String topic, String key, byte @Nullable [] value) {
        try (var writer = TopicWriter.of(log, topic, Serdes.ByteArray(), Serdes.ByteArray())) {
            writer.write(key.getBytes(StandardCharsets.ISO_8859_1), value);
        }
    }

    private Map<String, Long> counts() {
        return TopicReader.latest(log, "counts", TEXT, Serdes.Long());
    }
}
