package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Programs whose results meet their own input run with default settings, share their tasks, and are exact
 * (docs/internals/order.md#the-planner).
 */
class ForwardResultsIT {
    private static final int RECORDS = 180;
    private static final int ACCOUNTS = 12;

    private final Path temp;
    private final Rig rig;

    ForwardResultsIT(@TempDir Path temp) {
        this.temp = temp;
        rig = new Rig(temp);
        Stream.of("requests", "answers", "accounts").forEach(topic -> rig.client.createTopic(topic, 3, Map.of()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void answersFindTheirRequestsInATableThatIsDefinedLast(Mode mode) throws Exception {
        each(i -> "r" + i).forEach(key -> rig.lines.writeByKey("requests", key, "?" + key, 1));

        run(mode, builder -> {
            KStream<String, String> requests = builder.stream("requests");
            requests.selectKey((key, value) -> value)
                    .repartition()
                    .map((key, value) -> KeyValue.pair(key.substring(1), "yes"))
                    .to("answers");
            builder.<String, String>stream("answers")
                    .join(requests.toTable(), String::concat)
                    .to("out");
        });

        assertThat(rig.lines.values("out")).containsExactlyInAnyOrderElementsOf(each(i -> "yes?r" + i));
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED"})
    void recordIsJoinedWithTheCountOfTheEarlierOnesAlsoAfterAFilterIsAdded(Mode mode) throws Exception {
        writeTransfers(0, RECORDS / 2);
        run(mode, builder -> joinWithCounts(builder.stream("requests")));
        writeTransfers(RECORDS / 2, RECORDS);

        run(
                mode,
                builder -> joinWithCounts(
                        builder.<String, String>stream("requests").filter((key, value) -> true)));

        assertThat(rig.lines.values("out"))
                .containsExactlyInAnyOrderElementsOf(each(i -> account(i) + " "
                        + IntStream.range(0, i)
                                .filter(earlier -> account(earlier + 1).equals(account(i)))
                                .count()));
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER"})
    @Tag("soak")
    void recordIsJoinedWithTheCountOfTheEarlierOnesAlsoAfterAFilterIsAddedOverTcp(Mode mode) throws Exception {
        recordIsJoinedWithTheCountOfTheEarlierOnesAlsoAfterAFilterIsAdded(mode);
    }

    @Test
    void newCutDoesNotTakeTheUnreadRecordsOfAnother() throws Exception {
        rig.start(Mode.EMBEDDED, builder -> joinEach(builder, "old"), "exchange", "packed")
                .close();
        rig.lines.writeByKey("app-requests-forward-1-repartition", "a0", "old");

        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, builder -> joinEach(builder, "new", "old")))
                .hasMessageContainingAll("requests-forward-1-repartition", "unread records");
    }

    private static void joinEach(StreamsBuilder builder, String... kinds) {
        KStream<String, String> requests = builder.stream("requests");
        for (String kind : kinds) {
            var some = requests.filter((key, value) -> value.equals(kind));
            some.join(some.groupBy((key, value) -> value).count(Materialized.as(kind)), (value, count) -> value);
        }
    }

    private static void joinWithCounts(KStream<String, String> transfers) {
        KTable<String, Long> received =
                transfers.groupBy((sender, receiver) -> receiver).count(Materialized.as("received"));
        transfers
                .leftJoin(received, (sender, receiver, count) -> sender + " " + (count == null ? 0 : count))
                .to("out");
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void tableIsJoinedForTheSenderAndForTheReceiver(Mode mode) throws Exception {
        for (int i = 0; i < RECORDS; i++) {
            rig.lines.writeByKey("accounts", account(i), "s" + i, i);
            rig.lines.writeByKey("accounts", account(i + 1), "r" + i, i);
        }
        writeTransfers(0, RECORDS);

        run(mode, ForwardResultsIT::joinBothAccounts);

        assertThat(rig.lines.values("out"))
                .containsExactlyInAnyOrderElementsOf(each(i -> account(i + 1) + " s" + i + "r" + i));
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED"})
    void secondJoinThatIsAddedLaterFindsTheEarlierRows(Mode mode) throws Exception {
        IntStream.range(0, ACCOUNTS).forEach(i -> rig.lines.writeByKey("accounts", account(i), account(i), 0));
        run(mode, builder -> joinSender(builder, builder.table("accounts")).to("out"));
        writeTransfers(0, RECORDS);

        run(mode, ForwardResultsIT::joinBothAccounts);

        assertThat(rig.lines.values("out"))
                .containsExactlyInAnyOrderElementsOf(each(i -> account(i + 1) + " " + account(i) + account(i + 1)));
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER"})
    @Tag("soak")
    void secondJoinThatIsAddedLaterFindsTheEarlierRowsOverTcp(Mode mode) throws Exception {
        secondJoinThatIsAddedLaterFindsTheEarlierRows(mode);
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED"})
    void secondJoinCanBeRemovedAndAddedAgain(Mode mode) throws Exception {
        IntStream.range(0, ACCOUNTS).forEach(i -> rig.lines.writeByKey("accounts", account(i), account(i), 0));
        run(mode, ForwardResultsIT::joinBothAccounts);
        rig.lines.writeByKey("accounts", "a1", "new", 0);
        rig.lines.writeByKey("accounts", "a2", null, 0);
        run(mode, builder -> joinSender(builder, builder.table("accounts")).to("out"));
        run(mode, ForwardResultsIT::joinBothAccounts);
        writeTransfers(0, 2);

        run(mode, ForwardResultsIT::joinBothAccounts);

        assertThat(rig.lines.values("out")).containsExactly("a1 a0new");
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER"})
    @Tag("soak")
    void secondJoinCanBeRemovedAndAddedAgainOverTcp(Mode mode) throws Exception {
        secondJoinCanBeRemovedAndAddedAgain(mode);
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void deadLetterBehindACutHasTheValueOfItsSourceRecord(Mode mode) throws Exception {
        writeTransfers(0, 1);
        Consumer<StreamsBuilder> program = builder -> {
            KStream<String, String> parsed =
                    builder.<String, String>stream("requests").mapValues(value -> "parsed");
            parsed.leftJoin(parsed.groupBy((key, value) -> value).reduce(String::concat), String::concat);
        };

        Rig.catchUp(rig.start(
                mode,
                program,
                "errors.dead.letter.queue.topic.name",
                "out",
                "processing.exception.handler",
                LogAndContinueProcessingExceptionHandler.class));

        assertThat(rig.lines.values("out")).containsExactly("a1");
        assertThat(rig.lines.headers("out").get("a1")).containsValue("requests");
        assertThat(rig.lines.headers("out").get("a1").keySet()).noneMatch(name -> name.startsWith("splashdam.source"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void serdeOfACutInputNeedNotWrite(boolean isThrowing) throws Exception {
        writeTransfers(0, 2);
        Serde<String> readOnly = Serdes.serdeFrom(
                (topic, value) -> {
                    if (isThrowing) {
                        throw new UnsupportedOperationException();
                    }
                    return null;
                },
                Serdes.String().deserializer());

        run(
                Mode.EMBEDDED,
                builder -> joinWithCounts(builder.stream("requests", Consumed.with(Serdes.String(), readOnly))));

        assertThat(rig.lines.values("out")).containsExactly("a0 0", "a1 1");
    }

    @Test
    void copyFollowsTheStoredNameOfItsTable() throws Exception {
        IntStream.range(0, ACCOUNTS).forEach(i -> rig.lines.writeByKey("accounts", account(i), account(i), 0));
        run(Mode.EMBEDDED, ForwardResultsIT::joinBothAccounts);
        writeTransfers(0, 1);
        Consumer<StreamsBuilder> shifted = builder -> {
            builder.stream("in");
            joinBothAccounts(builder);
        };

        Rig.catchUp(rig.start(Mode.EMBEDDED, shifted));

        assertThat(rig.lines.values("out")).containsExactly("a1 a0a1");
    }

    @Test
    void tableIsJoinedWithItsOwnAggregate() throws Exception {
        writeTransfers(0, ACCOUNTS);

        run(Mode.MEMBER, builder -> {
            KTable<String, String> managers = builder.table("requests");
            KTable<String, Long> reports = managers.groupBy((employee, manager) -> KeyValue.pair(manager, employee))
                    .count();
            managers.join(reports, (manager, count) -> manager + " " + count)
                    .toStream()
                    .filter((key, value) -> value != null)
                    .to("out");
        });

        assertThat(rig.lines.values("out"))
                .containsExactlyInAnyOrderElementsOf(
                        each(i -> account(i) + " 1").subList(0, ACCOUNTS));
    }

    @Test
    void joinsOnOneLineEqualThoseOnTwoLines() throws Exception {
        Stream.of("requests", "answers", "accounts").forEach(topic -> rig.lines.writeByKey(topic, "k", "1"));
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store = Materialized.as("joined");
        for (boolean isOneLine : List.of(true, false)) {
            rig.lines.writeByKey("accounts", "k", "" + isOneLine);
            run(Mode.EMBEDDED, builder -> {
                KTable<String, String> a = builder.table("requests");
                KTable<String, String> b = builder.table("answers");
                KTable<String, String> c = builder.table("accounts");
                ValueJoiner<String, String, String> f = String::concat;
                if (isOneLine) {
                    a.join(b, f).join(c, f, store).toStream().to("out");
                } else {
                    KTable<String, String> both = a.join(b, f);
                    both.join(c, f, store).toStream().to("out");
                }
            });
        }

        assertThat(rig.lines.values("out")).endsWith("11true", "11false");
    }

    private static void joinBothAccounts(StreamsBuilder builder) {
        KTable<String, String> accounts = builder.table("accounts");
        joinSender(builder, accounts)
                .selectKey((sender, value) -> value.split(" ", -1)[0])
                .join(accounts, String::concat)
                .to("out");
    }

    private static KStream<String, String> joinSender(StreamsBuilder builder, KTable<String, String> accounts) {
        return builder.<String, String>stream("requests").join(accounts, (receiver, row) -> receiver + " " + row);
    }

    private void writeTransfers(int from, int to) {
        IntStream.range(from, to).forEach(i -> rig.lines.writeByKey("requests", account(i), account(i + 1), i));
    }

    private static String account(int number) {
        return "a" + number % ACCOUNTS;
    }

    private static List<String> each(IntFunction<String> text) {
        return IntStream.range(0, RECORDS).mapToObj(text).toList();
    }

    /** Runs a program until it has caught up. Over TCP, there are two instances, and both must get tasks. */
    private void run(Mode mode, Consumer<StreamsBuilder> program) throws InterruptedException {
        List<KafkaStreams> instances = IntStream.range(0, mode == Mode.MEMBER ? 2 : 1)
                .mapToObj(number -> rig.start(
                        mode,
                        program,
                        "state.dir",
                        temp.resolve("state" + number).toString(),
                        "heartbeat.interval.ms",
                        100))
                .toList();
        for (KafkaStreams instance : instances) {
            Rig.eventually(() -> assertThat(instance.metadataForLocalThreads())
                    .anyMatch(thread -> !thread.activeTasks().isEmpty()));
            Rig.catchUp(instance);
        }
        instances.forEach(KafkaStreams::close);
    }
}
