package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A result does not overtake a result of the same source record that has a shorter way (docs/internals/order.md#the-order). */
class ResultsByDepthIT {
    private static final int REQUESTS = 180;

    private final Path temp;
    private final Rig rig;

    ResultsByDepthIT(@TempDir Path temp) {
        this.temp = temp;
        rig = new Rig(temp);
        List.of("requests", "answers", "items").forEach(topic -> rig.client.createTopic(topic, 3, Map.of()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static KStream<String, String> answer(KStream<String, String> requests) {
        return requests.selectKey((id, value) -> "service-" + Math.floorMod(id.hashCode(), 7))
                .repartition()
                .selectKey((service, id) -> id);
    }

    private static void joinThroughTopic(StreamsBuilder builder) {
        KStream<String, String> requests = builder.stream("requests");
        answer(requests).to("answers");
        builder.<String, String>stream("answers")
                .join(requests.repartition().toTable(), (answer, request) -> request)
                .to("out");
    }

    private void request(int from, int to) {
        IntStream.range(from, to).forEach(i -> rig.lines.writeByKey("requests", "r" + i, "r" + i, i + 1));
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED"})
    void answerFindsItsRequest(Mode mode) throws Exception {
        request(0, REQUESTS / 2);
        KafkaStreams first = rig.start(mode, ResultsByDepthIT::joinThroughTopic, "heartbeat.interval.ms", 100);
        catchUp(first);
        if (mode == Mode.EMBEDDED) {
            first.close();
        }
        catchUp(rig.start(mode, ResultsByDepthIT::joinThroughTopic, "state.dir", temp + "/second"));
        request(REQUESTS / 2, REQUESTS);

        eventually(() -> assertThat(rig.lines.values("out")).hasSize(REQUESTS).doesNotHaveDuplicates());
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER"})
    @Tag("soak")
    void answerFindsItsRequestOverTcp(Mode mode) throws Exception {
        answerFindsItsRequest(mode);
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "packed"})
    void answerOfACallFindsItsRequest(String exchange) throws Exception {
        request(0, REQUESTS);

        catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> {
                    KStream<String, String> requests = builder.stream("requests");
                    answer(requests)
                            .<String>mapAsync(
                                    (id, value, call) -> CompletableFuture.supplyAsync(() -> value), Async.unordered())
                            .join(requests.repartition().toTable(), (answer, request) -> request)
                            .to("out");
                },
                "exchange",
                exchange));

        assertThat(rig.lines.values("out")).hasSize(REQUESTS);
    }

    private static void mergeTwoPaths(KStream<String, String> in) {
        in.mapValues(value -> value + " long")
                .repartition()
                .repartition()
                .merge(in.mapValues(value -> value + " short").repartition())
                .to("out");
    }

    /** The second case is the limit of {@code exchange=local}, because of which the planner does not choose it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void severalResultsInOwnTopicKeepTheirDepth(boolean isLocal) throws Exception {
        request(0, 1);

        catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> {
                    builder.stream("requests")
                            .flatMapValues(value -> List.of("a", "b"))
                            .to("items");
                    mergeTwoPaths(builder.stream("items"));
                },
                isLocal ? new Object[] {"exchange", "local"} : new Object[0]));

        assertThat(String.join(", ", rig.lines.values("out")))
                .isEqualTo(isLocal ? "a short, a long, b short, b long" : "a short, b short, a long, b long");
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "packed"})
    void punctuationFollowsAllResultsOfTheLastRecord(String exchange) {
        request(0, 1);

        rig.start(
                Mode.EMBEDDED,
                builder ->
                        mergeTwoPaths(builder.<String, String>stream("requests").process(Reminder::new)),
                "exchange",
                exchange,
                "commit.interval.ms",
                200);

        eventually(() -> assertThat(rig.lines.values("out"))
                .containsExactly("r0 short", "r0 long", "1 short", "1 long", "2 short", "2 long"));
    }

    /** Forwards a record, and then a reminder in each of the next two punctuations. */
    private static final class Reminder extends ContextualProcessor<String, String, String, String> {
        private int reminders;

        @Override
        public void process(Record<String, String> record) {
            context().forward(record);
            context().schedule(Duration.ofMillis(1), PunctuationType.WALL_CLOCK_TIME, nowMs -> {
                if (++reminders <= 2) {
                    context().forward(record.withValue("" + reminders));
                }
            });
        }
    }
}
