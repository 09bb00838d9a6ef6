package io.splashdam.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.StringValue;
import io.splashdam.broker.Splashdam;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.serde.AvroSerde;
import io.splashdam.schemas.serde.Default;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.errors.LogAndContinueExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs topologies with the serdes of the registry. */
@Timeout(180)
class SchemaTopologiesIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Order> ORDERS = SchemaSerdes.avro(Order.class);
    private static final Serde<String> NAMES = SchemaSerdes.avro(String.class);

    @TempDir
    Path state;

    private Splashdam splashdam;

    record Order(String customer, long cents) {}

    interface V1 {
        record Total(long cents) {}
    }

    interface V2 {
        record Total(long cents, @Default("EUR") String currency) {}
    }

    /** Can read the second version, but not the first. */
    interface V3 {
        record Total(long cents, String currency) {}
    }

    @BeforeEach
    void startBroker() {
        splashdam = broker();
    }

    private static Splashdam broker() {
        Splashdam started = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"));
        List.of("orders", "totals", "dead", "names")
                .forEach(topic -> started.client().createTopicIfAbsent(topic, 3, Map.of()));
        return started;
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private static <K, T> StreamsBuilder totals(
            Serde<K> keys, Function<String, K> key, Serde<T> values, Function<Long, T> total, ToLongFunction<T> cents) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(TEXT, ORDERS))
                .groupBy((id, order) -> key.apply(order.customer()), Grouped.with("by-customer", keys, ORDERS))
                .aggregate(
                        () -> total.apply(0L),
                        (customer, order, sum) -> total.apply(cents.applyAsLong(sum) + order.cents()),
                        Materialized.as("totals", keys, values))
                .toStream()
                .mapValues(cents::applyAsLong)
                .to("totals", Produced.with(keys, Serdes.Long()));
        return builder;
    }

    private static StreamsBuilder first() {
        return totals(NAMES, name -> name, SchemaSerdes.avro(V1.Total.class), V1.Total::new, V1.Total::cents);
    }

    private static StreamsBuilder second() {
        return totals(
                NAMES,
                name -> name,
                SchemaSerdes.avro(V2.Total.class),
                cents -> new V2.Total(cents, "USD"),
                V2.Total::cents);
    }

    private static StreamsBuilder third() {
        return totals(
                NAMES,
                name -> name,
                SchemaSerdes.avro(V3.Total.class),
                cents -> new V3.Total(cents, "USD"),
                V3.Total::cents);
    }

    private KafkaStreams app(StreamsBuilder builder, Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>(Map.of("application.id", "shop", "state.dir", state.toString()));
        all.putAll(settings);
        return new KafkaStreams(builder.build(), new StreamsConfig(all), Embedded.on(splashdam));
    }

    private void run(StreamsBuilder builder, Map<String, ?> settings) throws InterruptedException {
        try (KafkaStreams app = app(builder, settings)) {
            app.start();
            assertThat(app.awaitCaughtUp(LIMIT)).as("%s", app.failure()).isTrue();
        }
    }

    private <V> void write(String topic, Serde<V> serde, String key, V value) {
        try (var writer = TopicWriter.of(splashdam, topic, TEXT, serde)) {
            writer.write(key, value, 1_000);
        }
    }

    private void order(String customer, long cents) {
        write("orders", ORDERS, customer + cents, new Order(customer, cents));
    }

    private Map<String, Long> results() {
        return TopicReader.latest(splashdam, "totals", NAMES, Serdes.Long());
    }

    private List<String> subjects() {
        return CommandRun.of("schemas", "--list", "--schemas", splashdam.schemaRegistryUrl())
                .out()
                .lines()
                .skip(1)
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stateIsComparedWithEverySchemaThatItMayHave(boolean keepsFiles) throws Exception {
        Function<Integer, Map<String, ?>> ofRun = run -> Map.of(
                "state.dir", state.resolve("run" + (keepsFiles ? 0 : run)).toString());
        order("ada", 1);
        order("bob", 2);
        run(first(), ofRun.apply(1));
        order("ada", 10);
        try (KafkaStreams app = app(second(), ofRun.apply(2))) {
            app.start();
            assertThat(app.awaitCaughtUp(LIMIT)).isTrue();
            assertThat(app.store("totals").get("bob")).isEqualTo(new V2.Total(2, "EUR"));
        }
        List<String> subjects = subjects();
        long definitions = splashdam.client().endOffset("shop-store-definitions", 0);
        order("bob", 20);

        assertThatThrownBy(() -> run(third(), ofRun.apply(3)))
                .hasMessageContainingAll("store totals", "schema of values", "currency");

        assertThat(subjects()).isEqualTo(subjects);
        assertThat(splashdam.client().endOffset("shop-store-definitions", 0)).isEqualTo(definitions);
        run(first(), ofRun.apply(4));
        assertThat(results()).isEqualTo(Map.of("ada", 11L, "bob", 22L));
    }

    @Test
    void aConfirmedChangeIsNotRefusedByTheRegistry() throws Exception {
        order("ada", 1);
        run(first(), Map.of());
        order("bob", 2);
        String refusal = catchThrowable(() -> run(third(), Map.of())).getMessage();

        run(third(), Map.of("state.changes.allow", refusal.replaceFirst("(?s).*allow=(\\S+).*", "$1")));

        run(third(), Map.of());
        assertThat(results()).isEqualTo(Map.of("ada", 1L, "bob", 2L));
        assertThat(subjects())
                .filteredOn(subject -> !subject.startsWith("shop-"))
                .containsExactly("orders-value", "totals-key");
    }

    @Test
    void theSchemaOfKeysCannotChange() throws Exception {
        order("ada", 1);
        run(
                totals(
                        SchemaSerdes.avro(V1.Total.class),
                        name -> new V1.Total(1),
                        Serdes.Long(),
                        sum -> sum,
                        sum -> sum),
                Map.of());

        assertThatThrownBy(() -> run(
                        totals(
                                SchemaSerdes.avro(V2.Total.class),
                                name -> new V2.Total(1, "EUR"),
                                Serdes.Long(),
                                sum -> sum,
                                sum -> sum),
                        Map.of()))
                .hasMessageContaining("schema of keys")
                .hasMessageNotContaining("state.changes.allow");
        assertThatThrownBy(() ->
                        run(totals(SchemaSerdes.avro(), name -> null, Serdes.Long(), sum -> sum, sum -> sum), Map.of()))
                .hasMessageContaining("keys without a fixed schema");
    }

    private static <T> StreamsBuilder join(Serde<T> rows, boolean isLeft) {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, T> left = builder.table("orders", Materialized.as("left", TEXT, rows));
        KTable<String, String> right = builder.table("names", Materialized.as("right", TEXT, TEXT));
        KTable<String, String> joined = isLeft
                ? left.leftJoin(right, row -> "n", (row, name) -> name, TableJoined.as("join"))
                : left.join(right, row -> "n", (row, name) -> name, TableJoined.as("join"));
        joined.toStream().to("totals", Produced.with(TEXT, TEXT));
        return builder;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForeignKeyJoinUpdatesRowsOfAnEarlierSchema(boolean isLeft) throws Exception {
        write("orders", SchemaSerdes.avro(V1.Total.class), "row", new V1.Total(1));
        write("names", TEXT, "n", "old");
        run(join(SchemaSerdes.avro(V1.Total.class), isLeft), Map.of());
        write("names", TEXT, "n", "new");

        run(join(SchemaSerdes.avro(V2.Total.class), isLeft), Map.of());

        assertThat(TopicReader.latest(splashdam, "totals", TEXT, TEXT)).isEqualTo(Map.of("row", "new"));
    }

    @Test
    void aForeignKeyJoinUpdatesRowsWhoseJsonHasGainedAField() throws Exception {
        // The class keeps its name, so the earlier version is played by a mapper that leaves the field out.
        var earlier = JsonSerde.of(
                V2.Total.class,
                JsonSerde.newMapper()
                        .rebuild()
                        .changeDefaultPropertyInclusion(usual -> usual.withValueInclusion(JsonInclude.Include.NON_NULL))
                        .build());
        write("orders", earlier, "row", new V2.Total(1, null));
        write("names", TEXT, "n", "old");
        run(join(earlier, false), Map.of());
        write("names", TEXT, "n", "new");

        run(join(JsonSerde.of(V2.Total.class), false), Map.of());

        assertThat(TopicReader.latest(splashdam, "totals", TEXT, TEXT)).isEqualTo(Map.of("row", "new"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForeignKeyJoinUpdatesRowsThatAnySerdeWritesDifferently(boolean isLeft) throws Exception {
        Function<String, Serde<String>> version = prefix -> Serdes.serdeFrom(
                (topic, row) -> row == null ? null : (prefix + row).getBytes(UTF_8),
                (topic, bytes) -> bytes == null ? null : new String(bytes, UTF_8).substring(1));
        write("orders", version.apply("1"), "row", "unchanged");
        write("names", TEXT, "n", "old");
        run(join(version.apply("1"), isLeft), Map.of());
        write("names", TEXT, "n", "new");

        run(join(version.apply("2"), isLeft), Map.of());

        assertThat(TopicReader.latest(splashdam, "totals", TEXT, TEXT)).isEqualTo(Map.of("row", "new"));
    }

    private static StreamsBuilder counts() {
        StreamsBuilder builder = new StreamsBuilder();
        Serde<V2.Total> keys = SchemaSerdes.avro(V2.Total.class);
        KStream<V2.Total, String> input = builder.stream("names", Consumed.with(keys, TEXT));
        input.to("orders", Produced.with(keys, TEXT));
        input.groupByKey().count().toStream().to("totals", Produced.with(keys, Serdes.Long()));
        return builder;
    }

    @Test
    void keysOfAnotherSchemaReachTheSameEntries() throws Exception {
        Serde<V2.Total> keys = SchemaSerdes.avro(V2.Total.class);
        try (var earlier = TopicWriter.of(splashdam, "names", SchemaSerdes.avro(V1.Total.class), TEXT);
                var later = TopicWriter.of(splashdam, "names", keys, TEXT)) {
            for (long key = 0; key < 20; key++) {
                earlier.write(new V1.Total(key), "", 0);
                later.write(new V2.Total(key, "EUR"), "", 0);
            }
        }

        run(counts(), Map.of());

        assertThat(TopicReader.latest(splashdam, "totals", keys, Serdes.Long()).values())
                .hasSize(20)
                .containsOnly(2L);
        assertThat(TopicReader.latest(splashdam, "orders", Serdes.Bytes(), TEXT))
                .hasSize(20);
    }

    @Test
    void theKeysOfDelayedRecordsMayChangeTheirSchema() throws Exception {
        try (var writer = TopicWriter.of(splashdam, "names", SchemaSerdes.avro(V1.Total.class), TEXT)) {
            writer.write(new V1.Total(1), "held", 0);
        }
        BiFunction<Serde<?>, Duration, StreamsBuilder> delayed = (keys, delay) -> {
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("names", Consumed.with(keys, TEXT)).delay(delay).to("totals");
            return builder;
        };

        run(delayed.apply(SchemaSerdes.avro(V1.Total.class), Duration.ofHours(1)), Map.of());
        run(delayed.apply(SchemaSerdes.avro(V2.Total.class), Duration.ofHours(1)), Map.of());
        run(delayed.apply(SchemaSerdes.avro(), Duration.ofMillis(1)), Map.of("application.id", "generic"));

        assertThat(subjects())
                .filteredOn(subject -> subject.startsWith("shop-Total"))
                .hasSize(2);
    }

    /** The application for the command line. */
    public static final class Totals {
        public static Topology topology() {
            return first().build();
        }
    }

    @Test
    void aPlanBeforeTheFirstRunHasARegistry() {
        CommandRun plan = CommandRun.of(
                "plan",
                "--app",
                Totals.class.getName(),
                "--set",
                "application.id=shop",
                "--classpath",
                state.toString(),
                "--embedded",
                state.resolve("new").toString(),
                "--set",
                "schemas=127.0.0.1:0",
                "--set",
                "topic.orders.partitions=1");

        assertThat(plan.out()).as(plan.err()).contains("store totals");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stateMovesOnlyToARegistryWithItsIds(boolean isGeneric) throws Exception {
        Supplier<StreamsBuilder> topology = () -> isGeneric ? generic() : first();
        order("ada", 1);
        run(topology.get(), Map.of());
        order("ada", 10);
        try (Splashdam other = broker();
                Splashdam imported = broker()) {
            for (Class<?> type : List.of(Long.class, Double.class, Boolean.class)) {
                try (var serde = SchemaSerdes.avro(type)) {
                    var settings = Map.of("schema.registry.url", other.schemaRegistryUrl());
                    new RegistrySerde(new RegistrySerde(serde).forApplication(settings, false, true, false, null))
                            .register();
                }
            }
            assertThatThrownBy(() -> run(topology.get(), Map.of("schema.registry.url", other.schemaRegistryUrl())))
                    .hasMessageContainingAll("store totals", "no such id, or another schema", "--import");
            assertThatThrownBy(() -> run(topology.get(), Map.of("schema.registry.url", imported.schemaRegistryUrl())))
                    .hasMessageContaining("--import");

            CommandRun.of(
                    "schemas", "--import", splashdam.schemaRegistryUrl(), "--schemas", imported.schemaRegistryUrl());
            run(topology.get(), Map.of("schema.registry.url", imported.schemaRegistryUrl()));
        }

        assertThat(results()).isEqualTo(Map.of("ada", 11L));
    }

    @Test
    void aTableWithSchemasInItsKeysDoesNotReuseItsInput() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(
                "names",
                Consumed.with(SchemaSerdes.avro(V1.Total.class), TEXT).withProducerPartitioning(),
                Materialized.as("rows"));
        var settings = new Properties();
        settings.putAll(
                Map.of("application.id", "shop", "state.dir", state.toString(), "topology.optimization", "all"));

        try (var app = new KafkaStreams(builder.build(settings), new StreamsConfig(settings), Embedded.on(splashdam))) {
            assertThatThrownBy(app::start).hasMessageContainingAll("store rows", "reuse.ktable.source.topics");
        }
    }

    @Test
    void aStoreRegistersItsSchemaButNotItsImportsWithoutAutoRegistration() {
        Map<String, ?> settings =
                Map.of("schema.registry.url", splashdam.schemaRegistryUrl(), "auto.register.schemas", "false");
        var imported = FileDescriptorProto.newBuilder().setName("money.proto");
        var file = FileDescriptorProto.newBuilder().setName("total.proto");
        file.addMessageTypeBuilder().setName("Total");

        assertThat(writeToStore(settings, file)).isNotEmpty();
        assertThatThrownBy(() -> writeToStore(settings, file.addDependency("money.proto"), linked(imported)))
                .hasMessageContaining("money.proto does not have this schema");
    }

    private static byte[] writeToStore(
            Map<String, ?> settings, FileDescriptorProto.Builder file, FileDescriptor... imports) {
        var total = linked(file, imports).findMessageTypeByName("Total");
        @SuppressWarnings("unchecked")
        var serde = (Serde<DynamicMessage>) new RegistrySerde(SchemaSerdes.protobuf(total))
                .forApplication(settings, false, true, false, () -> false);
        return serde.serializer().serialize("changelog", DynamicMessage.getDefaultInstance(total));
    }

    private static FileDescriptor linked(FileDescriptorProto.Builder file, FileDescriptor... imports) {
        try {
            return FileDescriptor.buildFrom(file.build(), imports);
        } catch (DescriptorValidationException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aGlobalTableIsFilledAgainWithANewSchemaOfKeys() throws Exception {
        try (var writer = TopicWriter.of(splashdam, "names", SchemaSerdes.avro(V1.Total.class), TEXT)) {
            writer.write(new V1.Total(1), "one", 0);
        }
        for (Object key : List.of(new V1.Total(1), new V2.Total(1, "EUR"))) {
            StreamsBuilder builder = new StreamsBuilder();
            builder.globalTable("names", Materialized.as("global", SchemaSerdes.avro(key.getClass()), TEXT));
            try (KafkaStreams app = app(builder, Map.of())) {
                app.start();
                assertThat(app.await(KafkaStreams.State.RUNNING, LIMIT)).isTrue();
                assertThat(app.store("global").get(key)).isEqualTo("one");
            }
        }
    }

    private static Map<String, Object> skipping(String url, long timeoutMs) {
        return Map.of(
                "schema.registry.url",
                url,
                "schema.registry.timeout.ms",
                timeoutMs,
                "deserialization.exception.handler",
                LogAndContinueExceptionHandler.class,
                "processing.exception.handler",
                LogAndContinueProcessingExceptionHandler.class,
                "errors.dead.letter.queue.topic.name",
                "dead");
    }

    private List<byte[]> deadLetters() {
        List<byte[]> letters = new ArrayList<>();
        TopicReader.forEach(splashdam, "dead", TEXT, Serdes.ByteArray(), (key, value) -> letters.add(value));
        return letters;
    }

    @Test
    void onlyAnUnknownIdBecomesADeadLetter() throws Exception {
        byte[] unknown = {0, 0, 0, 3, 9, 2};
        order("ada", 1);
        write("orders", Serdes.ByteArray(), "poison", unknown);
        int[] statuses = {RegistryProxy.DISCONNECT, 503, 500, 429, 401, 403, 404};
        var requests = new AtomicInteger();
        try (var proxy = new RegistryProxy(splashdam.schemaRegistryUrl())) {
            proxy.status = request ->
                    requests.get() < statuses.length ? statuses[requests.getAndIncrement()] : RegistryProxy.PASS;

            run(first(), skipping(proxy.url() + "," + proxy.url() + ",http://127.0.0.1:1," + proxy.url(), 120_000));
        }

        assertThat(requests).hasValue(statuses.length);
        assertThat(results()).isEqualTo(Map.of("ada", 1L));
        assertThat(deadLetters()).containsExactly(unknown);
    }

    /** A generic serde registers its schema with the first entry, and not at the start. */
    private static StreamsBuilder generic() {
        var values = new AvroSerde<Long>();
        return totals(NAMES, name -> name, values, sum -> sum, sum -> sum);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /schemas/ids", "POST /subjects/shop-long", "POST /subjects/totals-key"})
    void anApplicationStopsWithoutLossIfTheRegistryStaysAway(String failing) throws Exception {
        try (var proxy = new RegistryProxy(splashdam.schemaRegistryUrl());
                KafkaStreams app = app(generic(), skipping(proxy.url(), 1))) {
            app.start();
            proxy.status = request -> request.startsWith(failing) ? 503 : RegistryProxy.PASS;
            order("ada", 1);
            assertThat(app.await(KafkaStreams.State.ERROR, LIMIT)).isTrue();
            assertThat(app.failure()).hasMessageContaining("status 503");
        }

        run(generic(), Map.of());

        assertThat(results()).isEqualTo(Map.of("ada", 1L));
        assertThat(deadLetters()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void closingEndsTheWaitForTheRegistry(boolean isAwayAtTheStart) throws Exception {
        try (var proxy = new RegistryProxy(splashdam.schemaRegistryUrl());
                KafkaStreams app = app(first(), skipping(proxy.url(), Long.MAX_VALUE))) {
            proxy.status =
                    request -> isAwayAtTheStart || app.state() != KafkaStreams.State.CREATED ? 503 : RegistryProxy.PASS;
            var start = CompletableFuture.supplyAsync(() -> Optional.ofNullable(catchThrowable(app::start)));
            order("ada", 1);
            await().atMost(LIMIT).until(() -> proxy.failures.get() > 1);

            assertThat(app.close(LIMIT)).isTrue();

            assertThat(start.get()
                            .filter(failure -> failure.getMessage().contains("status 503"))
                            .isPresent())
                    .isEqualTo(isAwayAtTheStart);
        }
        run(first(), Map.of());
        assertThat(results()).isEqualTo(Map.of("ada", 1L));
    }

    @Test
    void oneSerdeServesApplicationsWithDifferentRegistries() throws Exception {
        order("ada", 1);
        run(first(), Map.of());
        splashdam.close();
        splashdam = broker();
        write("names", SchemaSerdes.protobuf(StringValue.class), "takes", StringValue.of("the first id"));
        order("bob", 2);

        run(first(), Map.of("state.dir", state.resolve("other").toString()));

        assertThat(results()).isEqualTo(Map.of("bob", 2L));
    }

    @Test
    void immutableValuesPassARepartitioningAsObjects() throws Exception {
        StringValue sent = StringValue.of("same");
        Serde<StringValue> serde = SchemaSerdes.protobuf(StringValue.class);
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(TEXT, ORDERS))
                .mapValues(order -> order.cents() == 1 ? sent : StringValue.of("half \uD83D"))
                .repartition(Repartitioned.with(TEXT, serde))
                .mapValues(received -> received.getValue() + " "
                        + (System.identityHashCode(received) == System.identityHashCode(sent)))
                .to("totals", Produced.with(TEXT, TEXT));
        order("ada", 1);
        order("bob", 2);

        run(builder, Map.of());

        assertThat(TopicReader.latest(splashdam, "totals", TEXT, TEXT).values())
                .containsExactlyInAnyOrder("same true", "half ? false");
    }

    @Test
    void theTestDriverNeedsNoServer() {
        StreamsBuilder builder = first();
        builder.stream("names", Consumed.with(NAMES, ORDERS))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count()
                .toStream()
                .to("windows");
        var settings = new Properties();
        settings.put("schema.registry.url", "http://127.0.0.1:1");
        try (var driver = new TopologyTestDriver(builder.build(), settings)) {
            driver.createInputTopic("orders", TEXT, ORDERS)
                    .pipeValueList(List.of(new Order("ada", 1), new Order("ada", 2)));
            driver.createInputTopic("names", NAMES, ORDERS).pipeInput("ada", new Order("ada", 1));

            assertThat(driver.createOutputTopic("totals", NAMES, Serdes.Long()).readKeyValuesToMap())
                    .isEqualTo(Map.of("ada", 3L));
            assertThat(driver.getKeyValueStore("totals").get("ada")).isEqualTo(new V1.Total(3));
            assertThat(driver.producedTopicNames()).contains("windows");
        }
    }

    @Test
    void anEmbeddedApplicationNeedsNoLogin() throws Exception {
        Path data = state.resolve("data");
        assertThat(CommandRun.of("secure", "--data", data.toString()).exitCode())
                .isZero();
        splashdam.close();
        splashdam = Splashdam.open(data, Map.of("journal.bytes", "8mb", "schemas.listener", "127.0.0.1:0"));
        splashdam.client().createTopicIfAbsent("orders", 1, Map.of());
        order("ada", 1);

        run(first(), Map.of("create.missing.topics", true));

        assertThat(results()).isEqualTo(Map.of("ada", 1L));
        assertThat(CommandRun.of("schemas", "--list", "--schemas", splashdam.schemaRegistryUrl())
                        .err())
                .contains("401", "basic.auth.user.info");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGenericStoreDoesNotMoveToAnOutdatedCopyOfItsRegistry(boolean isTable) throws Exception {
        Supplier<StreamsBuilder> topology = () -> {
            StreamsBuilder table = new StreamsBuilder();
            table.table("orders", Materialized.as("totals", TEXT, SchemaSerdes.avro()));
            return isTable ? table : generic();
        };
        run(topology.get(), Map.of());
        try (Splashdam copy = broker()) {
            String[] importing = {
                "schemas", "--import", splashdam.schemaRegistryUrl(), "--schemas", copy.schemaRegistryUrl()
            };
            Map<String, ?> moved = Map.of("schema.registry.url", copy.schemaRegistryUrl());
            CommandRun.of(importing);
            order("ada", 100);
            run(topology.get(), Map.of());

            assertThatThrownBy(() -> run(topology.get(), moved)).hasMessageContainingAll("store totals", "--import");
            CommandRun.of(importing);
            order("ada", 1);
            run(topology.get(), moved);
        }

        assertThat(results()).isEqualTo(isTable ? Map.of() : Map.of("ada", 101L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "topic"})
    void internalTopicsUseTheSchemasThatABuildHasRegistered(String exchange) throws Exception {
        var registry = new RegistryClient(Map.of(RegistryClient.URL, splashdam.schemaRegistryUrl()), away -> false);
        registry.send(
                "POST",
                "/subjects/totals-key/versions",
                Map.of("schema", "\"string\"", "metadata", Map.of("properties", Map.of("owner", "shop"))));
        registry.send("POST", "/subjects/sum/versions", Map.of("schema", "\"long\""));
        order("ada", 100);
        registry.send("PUT", "/mode", Map.of("mode", "READONLY"));
        Supplier<StreamsBuilder> topology = () -> {
            StreamsBuilder builder = generic();
            builder.table("names", Materialized.as("rows", NAMES, ORDERS));
            return builder;
        };
        Map<String, ?> settings =
                Map.of("auto.register.schemas", false, "schema.registry.timeout.ms", 1, "exchange", exchange);

        run(topology.get(), settings);
        order("ada", 1);
        run(topology.get(), settings);

        assertThat(results()).isEqualTo(Map.of("ada", 101L));
        registry.send("PUT", "/mode", Map.of("mode", "READWRITE"));
        order("ada", 1);
        run(topology.get(), Map.of("exchange", exchange));
        assertThat(results()).isEqualTo(Map.of("ada", 102L));
    }

    @Test
    void theIdsOfAGenericStoreAreRecordedOverTcp() throws Exception {
        order("ada", 100);
        var settings = new StreamsConfig(Map.of(
                "application.id",
                "shop",
                "state.dir",
                state.toString(),
                "num.stream.threads",
                2,
                "bootstrap.servers",
                splashdam.listen(0),
                "schema.registry.url",
                splashdam.schemaRegistryUrl()));
        try (var app = new KafkaStreams(generic().build(), settings)) {
            app.start();
            assertThat(app.awaitCaughtUp(LIMIT)).as("%s", app.failure()).isTrue();
        }

        assertThat(results()).isEqualTo(Map.of("ada", 100L));
        assertThat(TopicReader.latest(splashdam, "shop-store-definitions", TEXT, TEXT)
                        .keySet())
                .filteredOn(key -> key.startsWith("@schema-id-"))
                .hasSize(1);
    }
}
