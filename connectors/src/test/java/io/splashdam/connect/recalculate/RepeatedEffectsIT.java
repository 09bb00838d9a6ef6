package io.splashdam.connect.recalculate;

import static io.splashdam.connect.recalculate.Visits.FIRST;
import static io.splashdam.connect.recalculate.Visits.HOUR_MS;
import static io.splashdam.connect.recalculate.Visits.alerts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.PipelineSummary.Unsent;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that an HTTP server gets each result once, whatever is recalculated (docs/internals/design/recalculation.md).
 */
@Timeout(120)
class RepeatedEffectsIT {
    private static final Visits LONGER_GAP = new Visits(0, 10);
    private static final Visits BOTH_CHANGED = new Visits(1, 10);

    private final Splashdam splashdam = Splashdam.inMemory();
    private final LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
    private final Pager pager = new Pager();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        pager.close();
        splashdam.close();
    }

    @Test
    void longerGapSendsOnlyTheVisitsThatEndAfterwards() throws Exception {
        click(1, 3);
        run(program(FIRST));
        assertThat(pager.received()).isEqualTo(alerts(1, 2));
        click(4, 5);

        PipelineSummary summary = run(program(BOTH_CHANGED).recalculateOnChange());

        assertThat(pager.received()).isEqualTo(alerts(1, 4));
        assertThat(summary.unsent()).containsExactly(new Unsent("sink.pager", 16));
        assertThat(summary.toString())
                .contains("sink.pager: 16 results of old input not sent", "resend(\"sink.pager\")");
        assertThat(run(program(BOTH_CHANGED)).differences()).isEmpty();
    }

    @Test
    void windowsThatARunHasClosedAreNotSentAgain() throws Exception {
        click(1, 2);
        for (Visits version : List.of(FIRST, LONGER_GAP, BOTH_CHANGED)) {
            try (Pipeline pipeline = build(program(version).recalculateOnChange())) {
                pipeline.run(new RunOptions().closeWindows());
            }
            assertThat(pager.received()).isEqualTo(alerts(1, 2));
        }
    }

    @Test
    void serviceRecalculatesOnlyIfItIsAsked() throws Exception {
        click(1, 3);
        run(program(FIRST));
        try (Pipeline service = build(program(new Visits(1, 5)).recalculateOnChange())) {
            service.serve();
            assertThat(service.summary().recalculation()).isEqualTo(Recalculation.NONE);
        }
        click(4, 4);

        try (Pipeline service = build(program(BOTH_CHANGED))) {
            service.recalculate();
            service.serve();
            click(5, 5);
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            await().untilAsserted(() -> assertThat(pager.received()).isEqualTo(alerts(1, 4)));
        }
    }

    @Test
    void serviceWhoseStateDoesNotFitNamesItsRecalculation() throws Exception {
        click(1, 2);
        run(hourly(1, null));

        try (Pipeline service = build(hourly(2, null).recalculateOnChange())) {
            assertThatThrownBy(service::serve).hasMessageContaining("`pipeline.recalculate()` before `serve()`");
        }
    }

    @Test
    void resultsThatAStoppedServiceStillHeldAreSent() throws Exception {
        int hour = 0;
        for (Visits next : List.of(new Visits(1, 5), BOTH_CHANGED)) {
            Visits present = hour == 0 ? FIRST : new Visits(1, 5);
            try (Pipeline service = build(program(present).set("late.records.wait.ms", 600_000))) {
                service.serve();
                for (int read : List.of(16, 32, 48)) {
                    hour++;
                    click(hour, hour);
                    await().until(() -> service.summary().application("clean").read() == read);
                }
            }
            assertThat(pager.received()).doesNotContainAnyElementsOf(alerts(hour - 1, hour - 1));

            run(program(next).recalculateOnChange());

            assertThat(pager.received()).isEqualTo(alerts(1, hour - 1));
        }
    }

    @Test
    void resultsThatAServiceHasReleasedAreNotSentAgain() throws Exception {
        try (Pipeline service = build(program(FIRST))) {
            service.serve();
            for (int hour = 1; hour <= 3; hour++) {
                click(hour, hour);
                int read = 16 * hour;
                await().until(() -> service.summary().application("clean").read() == read);
            }
            await().until(() -> pager.received().equals(alerts(1, 2)));
        }

        run(program(BOTH_CHANGED).recalculateOnChange());

        assertThat(pager.received()).isEqualTo(alerts(1, 2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true})
    void alertsThatTheWallClockHasFiredAreNotSentAgain(boolean regroups) throws Exception {
        log.createTopicIfAbsent("beats", 3, Map.of("retention.ms", "-1"));
        beat("a", "b", "c");
        try (Pipeline service = build(silences(regroups, "first"))) {
            service.serve();
            await().atMost(Duration.ofMinutes(1)).until(() -> pager.received().size() == 3);
        }

        try (Pipeline service = build(silences(regroups, "second"))) {
            service.recalculate();
            service.serve();
            beat("d");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> pager.received().stream().anyMatch(alert -> alert.contains("d silent")));
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }

        assertThat(pager.received()).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false})
    @Tag("soak")
    void alertsThatTheWallClockHasFiredAreNotSentAgainInFurtherCases(boolean regroups) throws Exception {
        alertsThatTheWallClockHasFiredAreNotSentAgain(regroups);
    }

    /** The second version has one more step, which changes the generated names. */
    private PipelineBuilder silences(boolean regroups, String version) {
        return Pipeline.builder("watch")
                .version(version)
                .set("state.dir", directory.resolve("state"))
                .application("silences", builder -> {
                    var read = builder.stream("beats", Consumed.with(Serdes.String(), Serdes.String()));
                    var beats = version.equals("first") ? read : read.filter((key, value) -> !value.isEmpty());
                    (regroups
                                    ? beats.groupBy(
                                            (key, value) -> value, Grouped.with(Serdes.String(), Serdes.String()))
                                    : beats.groupByKey())
                            .silentFor(Duration.ofMillis(500))
                            .to("alerts");
                })
                .sink("alerts", HttpSink.single(pager.url()));
    }

    private void beat(String... keys) {
        try (var writer = TopicWriter.of(splashdam, "beats", Serdes.String(), Serdes.String())) {
            for (String key : keys) {
                var _ = writer.write(key, "\"" + key + " silent\"");
            }
        }
    }

    @Test
    void recordsBetweenTheApplicationsAreDeliveredFirst() throws Exception {
        click(1, 2);
        run(program(FIRST));
        try (Pipeline service = build(program(FIRST))) {
            service.serve();
            service.app("visits").close();
            click(3, 4);
            assertThat(service.app("clean").awaitCaughtUp(Duration.ofMinutes(1)))
                    .isTrue();
        }
        click(5, 5);
        assertThatThrownBy(() -> run(program(BOTH_CHANGED).recalculateOnChange()))
                .hasMessageContaining("app.visits: it has yet to read 32 records of topic pages");

        run(program(new Visits(1, 5)).recalculateOnChange());

        assertThat(pager.received()).isEqualTo(alerts(1, 4));
    }

    @Test
    void sinkThatCannotDeliverIsAnObstacle() throws Exception {
        click(1, 2);
        run(program(FIRST));
        click(3, 3);
        run(FIRST.withoutSink(directory));
        pager.answerWith(401);

        assertThatThrownBy(() -> run(program(LONGER_GAP).recalculateOnChange()))
                .hasMessageContainingAll("sink.pager: it has yet to read 8 records of topic alerts", "401");

        pager.answerWith(200);
        run(program(LONGER_GAP).recalculateOnChange());
        assertThat(pager.received()).isEqualTo(alerts(1, 2));
    }

    @Test
    void resendSendsWhatWasSkippedOnce() throws Exception {
        click(1, 2);
        run(program(FIRST));
        click(3, 3);
        run(program(LONGER_GAP).recalculateOnChange());
        List<String> twice = Stream.concat(alerts(1, 1).stream(), alerts(1, 2).stream())
                .sorted()
                .toList();

        for (int i = 0; i < 2; i++) {
            recalculate(program(LONGER_GAP), new RecalculateOptions().resend("pager"));
            assertThat(pager.received()).isEqualTo(twice);
        }

        assertThat(recalculate(program(BOTH_CHANGED), new RecalculateOptions().resend("sink.pager"))
                        .unsent())
                .isEmpty();
        assertThat(pager.received()).hasSize(twice.size() + 16);
        assertThatThrownBy(() -> recalculate(program(BOTH_CHANGED), new RecalculateOptions().resend("mail")))
                .hasMessageContaining("expected one of [sink.pager]");
    }

    @Test
    void addedSinkBeginsAtTheEnd() throws Exception {
        click(1, 3);
        run(FIRST.withoutSink(directory));
        click(4, 4);

        assertThat(run(program(FIRST)).unsent()).containsExactly(new Unsent("sink.pager", 16));
        assertThat(pager.received()).isEqualTo(alerts(3, 3));

        recalculate(program(FIRST), new RecalculateOptions().resend("pager"));
        assertThat(pager.received()).isEqualTo(alerts(1, 3));
    }

    @Test
    void renamedSinkNeitherLosesNorRepeats() throws Exception {
        click(1, 2);
        run(program(FIRST));
        click(3, 3);
        run(FIRST.withoutSink(directory));
        click(4, 4);

        run(LONGER_GAP
                .withoutSink(directory)
                .sink("phone", "alerts", HttpSink.single(pager.url()))
                .recalculateOnChange());

        assertThat(pager.received()).isEqualTo(alerts(1, 3));
        assertThat(pager.requests()).isEqualTo(24);
    }

    @Test
    void sinkThatIsOnlyRenamedContinues() throws Exception {
        click(1, 2);
        run(program(FIRST));
        click(3, 3);

        PipelineSummary summary = run(FIRST.withoutSink(directory)
                .sink("phone", "alerts", HttpSink.single(pager.url()))
                .recalculateOnChange());

        assertThat(summary.recalculation()).isEqualTo(Recalculation.NONE);
        assertThat(summary.differences()).isEmpty();
        assertThat(pager.received()).isEqualTo(alerts(1, 2));
        assertThat(pager.requests()).isEqualTo(16);
    }

    @Test
    void sinkThatHasMissedARecalculationBeginsAtTheEnd() throws Exception {
        click(1, 2);
        run(program(FIRST));
        run(LONGER_GAP.withoutSink(directory).recalculateOnChange());
        click(3, 3);

        run(program(LONGER_GAP).recalculateOnChange());

        assertThat(pager.received()).isEqualTo(alerts(1, 2));
    }

    @Test
    void secondRecalculationKeepsTheFirstBoundary() throws Exception {
        click(1, 3);
        run(program(FIRST));
        click(4, 4);
        try (Pipeline pipeline = build(program(LONGER_GAP))) {
            pipeline.recalculate();
        }

        run(program(BOTH_CHANGED).recalculateOnChange());

        assertThat(pager.received()).isEqualTo(alerts(1, 3));
    }

    @Test
    @Tag("scaled")
    void recalculationAndReplayCanBeKilledBeforeEachStep() throws Exception {
        click(1, 2);
        run(program(FIRST));
        boolean isKilled = true;
        for (int round = 0; isKilled; round++) {
            int changes = Soak.isOn() ? round : 3 * round;
            int hour = 3 + round;
            var version = new Visits(round % 2, 6 + round);
            click(hour, hour);
            try (Pipeline pipeline =
                    program(version).recalculateOnChange().build(DyingLog.after(changes, Embedded.on(splashdam)))) {
                pipeline.run();
                isKilled = false;
                assertThat(changes).isGreaterThan(10);
            } catch (DyingLog.Killed e) {
                assertThat(changes).isLessThan(50);
            }

            run(program(version).recalculateOnChange());
            assertThat(pager.received()).as("killed after %d", changes).isEqualTo(alerts(1, hour - 1));
        }
    }

    @Test
    void recordThatIsLateBehindTheBoundaryIsCountedByASecondReplay() throws Exception {
        click(1, 3);
        run(program(FIRST));
        click(0, 0);

        PipelineSummary summary = run(program(LONGER_GAP).recalculateOnChange());

        assertThat(summary.differences()).isEmpty();
        assertThat(summary.unsent()).containsExactly(new Unsent("sink.pager", 16));
        assertThat(pager.received()).isEqualTo(alerts(0, 2));
    }

    @Test
    void idlePartitionDoesNotKeepOldWindowsOpenUntilTheBoundaryHasPassed() throws Exception {
        Watermarks idle = Watermarks.ascending().idleAfter(Duration.ofMillis(500));
        log.createTopicIfAbsent("clicks", 3, Map.of());
        write(List.of("ann"), 1, 3);
        try (Pipeline service = build(hourly(1, idle))) {
            service.serve();
            await().until(() -> pager.received().size() == 2);
        }
        write(List.of("ann"), 4, 4);

        try (Pipeline service = build(hourly(1, idle))) {
            service.recalculate(new RecalculateOptions().all());
            service.serve();
            await().until(() -> pager.received().contains("3: 2"));
        }

        assertThat(pager.received()).containsExactly("1: 2", "2: 2", "3: 2");
    }

    @Test
    void shareGroupSkipsLikeASink() throws Exception {
        click(1, 3);
        run(FIRST.withoutSink(directory));
        LogAdmin admin = log.admin();
        var first = new TopicPartition("alerts", 0);
        var second = new TopicPartition("alerts", 1);
        admin.setShareGroupOffsets("workers", Map.of(first, 0L, second, 0L));
        PipelineBuilder changed = LONGER_GAP.withoutSink(directory).recalculateOnChange();
        assertThatThrownBy(() -> run(changed)).hasMessageContaining("group.workers: it has yet to read 16 records");
        admin.setShareGroupOffsets("workers", Map.of(first, log.endOffset(first), second, log.endOffset(second)));

        assertThat(run(changed).unsent()).containsExactly(new Unsent("group.workers", 16));

        assertThat(admin.shareGroupOffsets("workers"))
                .isEqualTo(Map.of(first, log.endOffset(first), second, log.endOffset(second)));
    }

    @Test
    void twoServicesOnAClusterPassTheBoundaryTogether() throws Exception {
        String bootstrap = splashdam.listen(0);
        click(1, 3);
        try (Pipeline first = program(FIRST).build(LogConnection.to(bootstrap, Map.of()))) {
            first.run();
        }
        click(4, 5);
        IntFunction<Pipeline> instance = number -> BOTH_CHANGED
                .sendingTo(pager.url(), directory.resolve("node" + number))
                .build(LogConnection.to(bootstrap, Map.of()));

        try (Pipeline one = instance.apply(1);
                Pipeline two = instance.apply(2)) {
            one.recalculate();
            CompletableFuture<Void> other = CompletableFuture.runAsync(two::serve);
            one.serve();
            other.join();

            await().atMost(Duration.ofMinutes(1)).until(() -> pager.received().containsAll(alerts(4, 4)));
            assertThat(pager.received()).isEqualTo(alerts(1, 4));
        }
    }

    @Test
    @Tag("soak")
    void shareGroupSkipsOnAClusterToo() throws Exception {
        click(1, 3);
        try (LogConnection cluster = LogConnection.to(splashdam.listen(0), Map.of())) {
            try (Pipeline first = FIRST.withoutSink(directory).build(cluster)) {
                first.run();
            }
            var one = new TopicPartition("alerts", 0);
            var two = new TopicPartition("alerts", 1);
            cluster.unwrap(LogClient.class)
                    .admin()
                    .setShareGroupOffsets("workers", Map.of(one, log.endOffset(one), two, log.endOffset(two)));

            try (Pipeline second =
                    LONGER_GAP.withoutSink(directory).recalculateOnChange().build(cluster)) {
                assertThat(second.run().unsent()).containsExactly(new Unsent("group.workers", 16));
            }
        }
    }

    record Order(String id, String shop) {}

    record Place(String city) {}

    @Test
    void newTableAndEditedMirrorDoNotRepeatOldOrders() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,shop\no1,s1\no2,s2\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "shop,city\ns1,Oslo\ns2,Bergen\n");
        run(orders(orders)
                .application(
                        "mail",
                        builder -> builder.withTypes(Order.class).stream("orders", Consumed.of(Order.class))
                                .mapValues(Order::id)
                                .to("mails")));
        PipelineBuilder joined = orders(orders)
                .source("shops", DataFiles.mirror(shops).as(CsvLines.of("shop")))
                .application("mail", builder -> {
                    var places = builder.withTypes(Order.class, Place.class).table("shops", Consumed.of(Place.class));
                    builder.stream("orders", Consumed.of(Order.class))
                            .join(places, (order, place) -> order.id() + " " + place.city())
                            .to("mails");
                });
        Files.writeString(orders, "id,shop\no1,s1\no2,s2\no3,s1\n");

        assertThat(run(joined).unsent()).containsExactly(new Unsent("sink.mails-sink", 2));
        assertThat(pager.received()).containsExactly("o1", "o2", "o3 Oslo");

        Files.writeString(orders, "id,shop\no4,s2\no1,s1\no3,s1\n");
        assertThat(run(joined).unsent()).containsExactly(new Unsent("sink.mails-sink", 2));
        assertThat(pager.received()).containsExactly("o1", "o2", "o3 Oslo", "o4 Bergen");
    }

    @Test
    void sinkOfAnEditedMirrorSendsOnlyTheNewLines() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,shop\no1,s1\no2,s2\n");
        PipelineBuilder copy = Pipeline.builder("copy")
                .source("orders", DataFiles.mirror(orders).as(CsvLines.of("shop")))
                .sink("hook", "orders", HttpSink.single(pager.url()));
        run(copy);
        Files.writeString(orders, "id,shop\no3,s1\no2,s2\n");

        run(copy);

        assertThat(pager.received()).hasSize(3).doesNotHaveDuplicates();
    }

    /** The replay for the sink is followed by a second review, which may recalculate once more. */
    @Test
    void editedMirrorDoesNotRecalculateAnUnrelatedApplicationWithChangedCode() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,shop\no1,s1\no2,s2\n");
        IntFunction<PipelineBuilder> version = number -> Pipeline.builder("shop")
                .set("state.dir", directory.resolve("state").toString())
                .source("orders", DataFiles.mirror(orders).as(CsvLines.of("shop")))
                .sink("hook", "orders", HttpSink.single(pager.url()))
                .application(
                        "pages",
                        builder -> builder.withTypes().stream("clicks", Consumed.of(String.class))
                                .mapValues(page -> page + number)
                                .to("pages"));
        click(1, 1);
        run(version.apply(1));
        Files.writeString(orders, "id,shop\no3,s1\no2,s2\n");

        PipelineSummary summary = run(version.apply(2));

        assertThat(summary.recalculation().parts()).containsExactly("source.orders", "sink.hook");
        assertThat(summary.application("pages").read()).isZero();
    }

    @Test
    void furtherColumnOfAMirrorDoesNotSendAllOrdersAgain() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,shop\n" + "o1,s1\n".repeat(101));
        PipelineBuilder mailing = orders(orders)
                .application(
                        "mail",
                        builder -> builder.withTypes(Order.class).stream("orders", Consumed.of(Order.class))
                                .mapValues(Order::id)
                                .to("mails"));
        run(mailing);
        Files.writeString(orders, "id,shop,note\n" + "o1,s1,none\n".repeat(101) + "o2,s1,none\n");
        run(mailing);
        assertThat(pager.requests()).isEqualTo(102);

        Files.writeString(orders, "id,shop,note\n" + "O1,S1,none\n".repeat(101) + "o2,s1,none\n");

        assertThatThrownBy(() -> run(mailing))
                .hasMessageContainingAll("101 of its 102 records have changed", ".allow(\"source.orders\")");
        assertThat(pager.requests()).isEqualTo(102);
    }

    @Test
    void sinkThatSkipsKeepsItsDeadLetters() throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,shop\no1,s1\no2,s2\n");
        PipelineBuilder copy = Pipeline.builder("copy")
                .source("orders", DataFiles.mirror(orders).as(CsvLines.of("shop")))
                .sink("hook", "orders", HttpSink.single(pager.url()))
                .set("sink.hook.errors.tolerance", "all")
                .set("sink.hook.errors.dead.letter.queue.topic.name", "refused");
        pager.answerWith(400);
        run(copy);
        pager.answerWith(200);
        Files.writeString(orders, "id,shop\no3,s1\no1,s1\no2,s2\n");

        run(copy);

        List<String> letters = new ArrayList<>();
        TopicReader.forEach(splashdam, "refused", Serdes.String(), Serdes.String(), (key, line) -> letters.add(line));
        assertThat(letters).hasSize(2);
        assertThat(pager.received()).singleElement().asString().contains("o3");
    }

    private PipelineBuilder orders(Path file) {
        return Pipeline.builder("shop")
                .set("state.dir", directory.resolve("state").toString())
                .source("orders", DataFiles.mirror(file).as(CsvLines.of("shop")))
                .sink("mails", HttpSink.single(pager.url()))
                .recalculateOnChange();
    }

    /** Counts the clicks of all users in windows of some hours. */
    private PipelineBuilder hourly(int hours, @Nullable Watermarks watermarks) {
        Consumed<String, String> plain = Consumed.of(String.class);
        return Pipeline.builder("hours")
                .set("state.dir", directory.resolve("state").toString())
                .application(
                        "count",
                        builder -> builder.withTypes().stream(
                                        "clicks", watermarks == null ? plain : plain.withWatermarks(watermarks))
                                .groupBy((user, page) -> "all")
                                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(hours)))
                                .emitStrategy(EmitStrategy.onWindowClose())
                                .count()
                                .toStream()
                                .map((hour, count) ->
                                        KeyValue.pair("all", hour.window().start() / HOUR_MS + ": " + count))
                                .to("counts"))
                .sink("counts", HttpSink.single(pager.url()));
    }

    private void click(int firstHour, int lastHour) {
        log.createTopicIfAbsent("clicks", 3, Map.of("retention.ms", "-1"));
        write(Visits.USERS, firstHour, lastHour);
    }

    /** Writes two clicks for each user and hour. */
    private void write(List<String> users, int firstHour, int lastHour) {
        try (var clicks = TopicWriter.of(splashdam, "clicks", Serdes.String(), Serdes.String())) {
            for (int hour = firstHour; hour <= lastHour; hour++) {
                for (long timeMs : List.of(hour * HOUR_MS + 1_000, hour * HOUR_MS + 60_000)) {
                    users.forEach(user -> {
                        var _ = clicks.write(user, "/tea", timeMs);
                    });
                }
            }
        }
    }

    private PipelineBuilder program(Visits version) {
        return version.sendingTo(pager.url(), directory);
    }

    private Pipeline build(PipelineBuilder program) {
        return program.build(Embedded.on(splashdam));
    }

    private PipelineSummary run(PipelineBuilder program) throws InterruptedException {
        try (Pipeline pipeline = build(program)) {
            return pipeline.run();
        }
    }

    private PipelineSummary recalculate(PipelineBuilder program, RecalculateOptions options)
            throws InterruptedException {
        try (Pipeline pipeline = build(program)) {
            pipeline.recalculate(options);
            return pipeline.run();
        }
    }
}
