package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.changes.StateChange;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.Stores;
import io.splashdam.streams.state.WindowStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application keeps its exchange, and can change it when it is drained. */
class ChangedExchangeIT {
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static void closedCounts(StreamsBuilder builder) {
        builder.stream("in")
                .groupBy((key, value) -> "all")
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>as("counts")
                        .withRetention(Duration.ofDays(1)))
                .toStream()
                .map((windowed, count) -> KeyValue.pair("all", windowed.window().start() + "=" + count))
                .to("out");
    }

    @Test
    void stateAndClosedWindowsSurviveEachChange() throws Exception {
        List<String> expected = new ArrayList<>();
        long startMs = 0;
        for (String exchange : List.of("packed", "topic", "local", "packed", "local", "topic", "packed")) {
            if (startMs > 0) {
                rig.lines.writeByKey("in", "k", "late", startMs - 1);
            }
            rig.lines.writeByKey("in", "k", "v", startMs + 1);
            rig.lines.writeByKey("in", "k", "v", startMs + 10);
            try (KafkaStreams app = startAccepting(exchange)) {
                catchUp(app);
                assertThat(app.droppedRecords()).as(exchange).hasSize(startMs > 0 ? 1 : 0);
            }
            expected.add(startMs + "=" + (startMs > 0 ? 2 : 1));
            eventually(() -> assertThat(rig.lines.values("out")).as(exchange).isEqualTo(expected));
            startMs += 10;
        }
    }

    /** Windows lose their order with {@code exchange=topic}, which needs a confirmation. */
    private KafkaStreams startAccepting(String exchange) {
        Mode mode = exchange.equals("local") ? Mode.EMBEDDED : Mode.MEMBER;
        return rig.start(
                mode,
                ChangedExchangeIT::closedCounts,
                "exchange",
                exchange,
                "state.changes",
                "warn",
                "__emit.interval.ms.kstreams.windowed.aggregation__",
                0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "topic"})
    void withoutTheSettingAnApplicationKeepsItsExchange(String exchange) {
        rig.withDefaultExchange();
        rig.start(Mode.EMBEDDED, ChangedExchangeIT::closedCounts, "exchange", exchange)
                .close();
        assertThat(rig.start(Mode.MEMBER, ChangedExchangeIT::closedCounts)
                        .unwrap(Lifecycle.class)
                        .preview(Map.of())
                        .state()
                        .changes())
                .contains(new StateChange("exchange", "exchange " + exchange, StateChange.Outcome.KEPT, "", ""));
    }

    @ParameterizedTest
    @CsvSource({"packed, topic", "packed, local", "topic, packed"})
    void unreadRowsAreRefused(String before, String after) throws Exception {
        leaveUnread(before);
        assertThatThrownBy(() -> rig.start(
                        Mode.EMBEDDED,
                        builder -> grouped(builder).count(Materialized.as("counts")),
                        "exchange",
                        after,
                        "state.changes",
                        "warn"))
                .hasMessageContainingAll("cannot replace exchange=" + before, "unread rows in rows-repartition");
    }

    @Test
    void aTopologyThatNeedsOmittedValuesIsRefused() throws Exception {
        leaveUnread("packed");
        assertThatThrownBy(() -> rig.start(
                        Mode.EMBEDDED, builder -> grouped(builder).reduce(String::concat), "state.changes", "warn"))
                .hasMessageContainingAll("left out values", "unread rows");
    }

    @Test
    void aChangeBesideRunningInstancesIsRefused(@TempDir Path other) throws Exception {
        catchUp(rig.start(Mode.MEMBER, ChangedExchangeIT::closedCounts));
        assertThatThrownBy(() -> rig.start(Mode.STANDALONE, ChangedExchangeIT::closedCounts, "state.dir", other))
                .hasMessageContaining("instances are running");
    }

    @Test
    void packedIsRefusedIfItCannotBeRecorded() throws Exception {
        rig.client.createTopic("app-store-definitions", 1, Map.of("max.message.bytes", "70"));
        Consumer<StreamsBuilder> topology =
                builder -> builder.stream("in").repartition().to("out");

        assertThatThrownBy(() -> rig.start(Mode.MEMBER, topology))
                .hasMessageContainingAll("app-store-definitions", "exchange=topic");

        catchUp(rig.start(Mode.MEMBER, topology, "exchange", "topic"));
    }

    @Test
    void anExchangeThatCannotBeReadIsNotGuessed(@TempDir Path temp) throws Exception {
        rig.close();
        rig = new Rig(
                temp,
                Map.of("authorizer.class.name", AuthorizerConfig.STANDARD, "allow.everyone.if.no.acl.found", "true"));
        Consumer<StreamsBuilder> topology =
                builder -> builder.stream("in").repartition().to("out");
        rig.start(Mode.MEMBER, topology).close();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "app-store-definitions", PatternType.LITERAL),
                            new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
        assertThatThrownBy(() -> rig.start(Mode.MEMBER, topology))
                .hasMessageContaining("Allow it to read topic app-store-definitions");
        catchUp(rig.start(Mode.MEMBER, topology, "exchange", "topic"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "merged", "alone"})
    void aProcessorThatJoinsLosesItsOrderOnlyWithAConfirmation(String prices) {
        rig.create("prices");
        Consumer<StreamsBuilder> join = builder -> {
            KStream<Object, Object> in = builder.stream("in");
            if (prices.equals("table")) {
                builder.table("prices", Materialized.as("rows"));
            } else {
                builder.addStateStore(Stores.keyValueStoreBuilder(
                        Stores.inMemoryKeyValueStore("rows"), Serdes.String(), Serdes.String()));
            }
            (prices.equals("merged") ? in.merge(builder.stream("prices")) : in)
                    .repartition()
                    .process(() -> new ArrayList<>()::add, "rows");
        };
        rig.start(Mode.EMBEDDED, join).close();
        if (prices.equals("alone")) {
            rig.start(Mode.EMBEDDED, join, "exchange", "topic");
        } else {
            assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, join, "exchange", "topic"))
                    .hasMessageContainingAll("process (ChangedExchangeIT.java", "exchange@topic");
        }
    }

    @Test
    void aJoinWithATableLosesItsOrderOnlyWithAConfirmation() {
        rig.create("prices");
        Consumer<StreamsBuilder> join = builder -> builder.stream("in")
                .selectKey((key, item) -> item)
                .join(builder.table("prices"), (item, price) -> price)
                .to("out");
        rig.start(Mode.EMBEDDED, join).close();
        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, join, "exchange", "packed", "processing.order", "arrival"))
                .hasMessageContainingAll("join (ChangedExchangeIT.java", "state.changes.allow=exchange@packed");
        rig.start(Mode.EMBEDDED, join, "exchange", "packed");
    }

    @Test
    void offsetsGoBackOnlyWithAConfirmation() {
        rig.start(Mode.EMBEDDED, ChangedExchangeIT::closedCounts, "exchange", "packed")
                .close();
        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, ChangedExchangeIT::closedCounts, "exchange", "topic"))
                .hasMessageContainingAll("recordMetadata()", "state.changes.allow=exchange@topic");
        rig.start(
                Mode.EMBEDDED,
                ChangedExchangeIT::closedCounts,
                "exchange",
                "topic",
                "state.changes.allow",
                "exchange@topic");
    }

    private static KGroupedStream<String, String> grouped(StreamsBuilder builder) {
        return builder.<String, String>stream("in").groupBy((key, value) -> value, Grouped.as("rows"));
    }

    private void leaveUnread(String exchange) throws InterruptedException {
        rig.lines.write("in", 0, "a");
        Rig.failureOf(rig.start(
                Mode.EMBEDDED,
                builder -> grouped(builder)
                        .count(Materialized.as("counts"))
                        .toStream()
                        .foreach((key, count) -> {
                            throw new IllegalStateException("stop");
                        }),
                "exchange",
                exchange));
    }
}
