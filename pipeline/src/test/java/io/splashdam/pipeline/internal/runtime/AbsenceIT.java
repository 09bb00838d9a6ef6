package io.splashdam.pipeline.internal.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceConnector.Trait;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that an absence is reported only when the input that could refute it has been read up to the deadline
 * (docs/internals/design/timers.md). A line such as {@code "events ann placed 02T10:00"} has the topic, the key, the
 * value, and a time in March.
 */
@Timeout(120)
class AbsenceIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration DEADLINE = Duration.ofMinutes(30);

    private final Splashdam splashdam;
    private final List<String> alerts = new CopyOnWriteArrayList<>();

    AbsenceIT(@TempDir Path temp) {
        splashdam = Splashdam.open(temp);
        for (String topic : List.of("events", "orders", "payments")) {
            splashdam.client().createTopic(topic, 2, Map.of("retention.ms", "-1"));
        }
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void aLineOfTheYear2062AdvancesNoTime() throws Exception {
        write("events", "typo", "placed", Instant.parse("2062-03-02T12:00:00Z").toEpochMilli());
        write("events ann placed 02T23:50");
        run(ofOneStream());
        write("events ann paid 03T00:05", "events bob placed 03T01:00", "events eve placed 03T02:00");
        run(ofOneStream());

        assertThat(alerts).containsExactly("bob");
    }

    @Test
    void aLateBatchIsReadBeforeItsTimersFire() throws Exception {
        PipelineBuilder definition = ofOneStream().set("late.records.max.percent", 100);
        write("events eve placed 03T12:00");
        run(definition);
        writeLateBatch();
        run(definition);

        assertThat(alerts).containsExactly("cat");
    }

    @Test
    void aServiceReadsALateBatchBeforeItsTimersFire() throws Exception {
        write("events eve placed 03T12:00");
        run(ofOneStream());
        try (Pipeline service = serve(ofOneStream())) {
            writeLateBatch();
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }

        assertThat(alerts).containsExactly("cat");
    }

    private void writeLateBatch() {
        write(
                "events ann placed 02T10:00",
                "events ann paid 02T10:05",
                "events bob paid 02T10:05",
                "events bob placed 02T10:00",
                "events cat placed 02T10:00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "packed"})
    void anOrderWaitsForTheExportOfThePayments(String exchange) throws Exception {
        PipelineBuilder definition = ofTwoStreams().set("exchange", exchange);
        write(
                "orders ann tea 02T11:00",
                "orders bob tea 02T14:00",
                "orders cat tea 02T14:00",
                "orders dan tea 02T20:00");
        write("payments other declined 02T12:00");
        run(definition);
        assertThat(alerts).containsExactly("ann");

        write("payments bob card 02T14:10", "payments other card 02T19:00");
        run(definition);
        assertThat(alerts).containsExactly("ann", "cat");
    }

    @Test
    void aPaymentWaitsForTheExportOfTheOrders() throws Exception {
        write("orders ann tea 02T12:00");
        write("payments bob card 02T14:10", "payments bob card 02T17:00", "payments other card 02T20:00");
        run(ofTwoStreams());
        assertThat(alerts).containsExactly("ann");

        write("orders bob tea 02T14:00", "orders bob jam 02T15:00", "orders bob rum 02T16:40");
        run(ofTwoStreams());
        assertThat(alerts).containsExactly("ann", "bob");
    }

    @Test
    void aDeviceIsNotSilentBecauseItsTopicIsBehind() throws Exception {
        PipelineBuilder definition = alerting(builder -> input(builder, "events")
                .merge(input(builder, "orders"))
                .groupByKey()
                .silentFor(DEADLINE));
        write("events pump on 02T12:00", "orders fan on 02T11:00", "orders lamp on 02T20:00");
        run(definition);

        assertThat(alerts).containsExactly("fan");
    }

    @Test
    void theEndOfTheInputReportsEachOrderOfACustomer() throws Exception {
        write("orders ann tea 02T10:00", "orders ann jam 02T10:10", "orders ann rum 02T10:20");
        run(ofTwoStreams(), new RunOptions().closeWindows());

        assertThat(alerts).containsExactly("ann", "ann", "ann");
    }

    @Test
    @Tag("soak")
    void aRecalculationDoesNotRepeatWhatAServiceHasReportedWithoutPayments() throws Exception {
        write("orders ann tea 02T10:00", "orders bob tea 02T12:00");
        try (Pipeline service = serve(ofTwoStreams())) {
            await().atMost(Duration.ofMinutes(1)).until(() -> !alerts.isEmpty());
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        try (Pipeline pipeline = ofTwoStreams().build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().all());
        }
        write("payments other card 02T13:00");
        run(ofTwoStreams());

        assertThat(alerts).containsExactly("ann", "bob");
    }

    /** The table has fewer partitions than the events, so it passes an exchange, as after a producer with another partitioner. */
    @Test
    void aChangedRowOfAVersionedTableDoesNotDelayAlerts() throws Exception {
        splashdam.client().createTopic("customers", 1, Map.of());
        PipelineBuilder definition = alerting(builder -> input(builder, "orders")
                .join(
                        builder.table(
                                "customers",
                                Consumed.with(TEXT, TEXT),
                                Materialized.as(
                                        Stores.persistentVersionedKeyValueStore("customers", Duration.ofDays(1)))),
                        (order, customer) -> order)
                .groupByKey(Grouped.with(TEXT, TEXT))
                .notFollowedBy(input(builder, "payments").groupByKey(), Duration.ofMillis(100)));
        try (Pipeline service = serve(definition)) {
            write("customers", "ann", "gold", System.currentTimeMillis());
            write("orders", "ann", "tea", System.currentTimeMillis());

            await().atMost(Duration.ofSeconds(30)).until(() -> !alerts.isEmpty());
        }
    }

    @Test
    @Tag("soak")
    void aSourceWhoseQueryHangsIsNotSilent() throws Exception {
        long orderedMs = System.currentTimeMillis();
        var polls = new AtomicInteger();
        SourceConnector payments = context -> (output, maxBytes) -> {
            if (polls.incrementAndGet() == 2) {
                await().until(() -> System.currentTimeMillis() > orderedMs + 9_000);
                output.add(
                        "table",
                        new SourceRecord(-1, orderedMs + 1_000, "ann".getBytes(UTF_8), new byte[1], List.of()));
            }
            return false;
        };
        write("orders", "ann", "tea", orderedMs);
        write("orders", "bob", "tea", orderedMs + 1);
        PipelineBuilder definition = alerting(builder -> input(builder, "orders")
                        .groupByKey()
                        .notFollowedBy(input(builder, "payments").groupByKey(), Duration.ofSeconds(2)))
                .source("payments", payments);
        try (Pipeline service = serve(definition)) {
            await().atMost(Duration.ofMinutes(1)).until(() -> alerts.contains("bob"));
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }

        assertThat(alerts).containsExactly("bob");
    }

    @Test
    void aSourceHasBeenReadOnlyUpToItsLastPoll() throws Exception {
        var payments = new Payments(Set.of());
        PipelineBuilder definition = withQuietOrders(payments).set("source.payments.poll.interval.ms", 3_600_000);
        try (Pipeline service = definition.build(Embedded.on(splashdam))) {
            service.serve();
            long orderedMs = orderAndAwaitSilence();
            payments.deliver("ann", orderedMs + 50);
            awaitAlertOfBob(service);
        }

        assertThat(alerts).containsExactlyInAnyOrder("silent ann", "silent bob", "bob");
    }

    @Test
    void aServiceWaitsForTheNextExportOfThePayments() throws Exception {
        var payments = new Payments(Set.of(Trait.EXPORTS));
        try (Pipeline service = serve(withQuietOrders(payments))) {
            long orderedMs = orderAndAwaitSilence();
            payments.deliver("ann", orderedMs + 50);
            payments.deliver("other", orderedMs + 500);
            awaitAlertOfBob(service);
        }

        assertThat(alerts).containsExactlyInAnyOrder("silent ann", "silent bob", "bob");
    }

    /** The silences do not depend on the payments. They show that the wall clock has passed the deadlines of the payments. */
    private PipelineBuilder withQuietOrders(Payments payments) {
        return alerting(builder -> {
                    var orders = input(builder, "orders").groupByKey();
                    var paid = input(builder, "payments").groupByKey();
                    return orders.silentFor(Duration.ofSeconds(1))
                            .selectKey((customer, order) -> "silent " + customer)
                            .merge(orders.notFollowedBy(paid, Duration.ofMillis(100)));
                })
                .source("payments", payments)
                .set("late.records.wait.ms", 200);
    }

    private long orderAndAwaitSilence() {
        long orderedMs = System.currentTimeMillis();
        write("orders", "ann", "tea", orderedMs);
        write("orders", "bob", "tea", orderedMs);
        await().atMost(Duration.ofSeconds(30)).until(() -> alerts.containsAll(List.of("silent ann", "silent bob")));
        return orderedMs;
    }

    private void awaitAlertOfBob(Pipeline service) throws InterruptedException {
        await().atMost(Duration.ofSeconds(30)).until(() -> alerts.contains("bob"));
        assertThat(service.app("watch").awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
    }

    private static final class Payments implements SourceConnector {
        private final Set<Trait> traits;
        private final Queue<SourceRecord> waiting = new ConcurrentLinkedQueue<>();
        private volatile Runnable wakeUp = () -> {};

        Payments(Set<Trait> traits) {
            this.traits = traits;
        }

        void deliver(String customer, long timeMs) {
            waiting.add(new SourceRecord(-1, timeMs, customer.getBytes(UTF_8), new byte[1], List.of()));
            wakeUp.run();
        }

        @Override
        public Set<Trait> traits() {
            return traits;
        }

        @Override
        public Source open(Context context) {
            wakeUp = context.wakeUp();
            return (output, maxBytes) -> {
                while (!waiting.isEmpty()) {
                    output.add("payments", waiting.remove());
                }
                return false;
            };
        }
    }

    @Test
    void anOrderFindsItsPaymentDaysLater() throws Exception {
        PipelineBuilder definition = ofOneStream().set("late.records.max.percent", 100);
        write("events ann paid 02T10:05", "events eve placed 05T12:00");
        run(definition);
        write("events ann placed 02T10:00", "events cat placed 02T10:00");
        run(definition);

        assertThat(alerts).containsExactly("cat");
    }

    /** The orders have fewer partitions than the payments, so they pass an exchange. */
    @Test
    void windowsOfTheSameTopicDoNotDelayAlerts() throws Exception {
        splashdam.client().createTopic("few", 1, Map.of());
        PipelineBuilder definition = alerting(builder -> {
                    var orders = input(builder, "few").groupByKey();
                    orders.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                            .count();
                    return orders.notFollowedBy(input(builder, "payments").groupByKey(), Duration.ofMillis(100));
                })
                .set("late.records.wait.ms", 200);
        try (Pipeline service = serve(definition)) {
            write("few", "ann", "tea", System.currentTimeMillis());

            await().atMost(Duration.ofSeconds(15)).until(() -> !alerts.isEmpty());
        }
    }

    private PipelineBuilder ofOneStream() {
        return alerting(builder -> {
            var events = input(builder, "events");
            var paid = events.filter((customer, event) -> event.equals("paid"));
            return events.filter((customer, event) -> event.equals("placed"))
                    .groupByKey()
                    .notFollowedBy(paid.groupByKey(), DEADLINE, Timed.as("unpaid"));
        });
    }

    /** The payments are filtered and regrouped, so the operator cannot tell from its records how far they have been read. */
    private PipelineBuilder ofTwoStreams() {
        return alerting(builder -> {
            var paid = input(builder, "payments").filter((customer, payment) -> !payment.equals("declined"));
            return input(builder, "orders")
                    .groupByKey()
                    .notFollowedBy(paid.groupBy((customer, payment) -> customer), DEADLINE, Timed.as("unpaid"));
        });
    }

    private PipelineBuilder alerting(Function<StreamsBuilder, KStream<String, String>> results) {
        SinkConnector pager = context -> (records, offsets) ->
                records.forEach(alert -> alerts.add(TEXT.deserializer().deserialize("alerts", alert.key())));
        return Pipeline.builder("shop")
                .topic("alerts", 1)
                .application("watch", builder -> results.apply(builder).to("alerts", Produced.with(TEXT, TEXT)))
                .sink("alerts", pager);
    }

    private static KStream<String, String> input(StreamsBuilder builder, String topic) {
        return builder.stream(topic, Consumed.with(TEXT, TEXT));
    }

    private void write(String... lines) {
        for (String line : lines) {
            String[] parts = line.split(" ", -1);
            write(
                    parts[0],
                    parts[1],
                    parts[2],
                    Instant.parse("2026-03-" + parts[3] + ":00Z").toEpochMilli());
        }
    }

    private void write(String topic, String key, String value, long timeMs) {
        try (var writer = TopicWriter.of(splashdam, topic, TEXT, TEXT)) {
            var _ = writer.write(key, value, timeMs);
        }
    }

    private Pipeline serve(PipelineBuilder definition) throws InterruptedException {
        Pipeline service = definition.build(Embedded.on(splashdam));
        service.serve();
        assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        return service;
    }

    private void run(PipelineBuilder definition) throws InterruptedException {
        run(definition, new RunOptions());
    }

    private void run(PipelineBuilder definition, RunOptions options) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(splashdam))) {
            pipeline.run(options);
        }
    }
}
