package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TestInputTopic;
import io.splashdam.streams.TestOutputTopic;
import io.splashdam.streams.Topology;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.WindowStore;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatermarkDriverTest {
    private static final Serde<String> STRING = Serdes.String();
    private static final Watermarks BOUND_5 = Watermarks.outOfOrderness(Duration.ofMillis(5));
    private static final Consumed<String, String> CONSUMED =
            Consumed.with(STRING, STRING).withWatermarks(BOUND_5);

    private final StreamsBuilder builder = new StreamsBuilder();

    /** Windows of 10 ms over two topics. */
    private Topology closedCounts(Watermarks watermarks) {
        Consumed<String, String> consumed = Consumed.with(STRING, STRING).withWatermarks(watermarks);
        builder.stream(List.of("a", "b"), consumed)
                .groupByKey(Grouped.with(STRING, STRING))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream((windowed, count) ->
                        windowed.key() + "@" + windowed.window().start())
                .to("out", Produced.with(STRING, Serdes.Long()));
        return builder.build();
    }

    @Test
    void aTopicThatIsAheadMakesNoRecordOfTheOtherLate() {
        try (TopologyTestDriver driver = new TopologyTestDriver(closedCounts(BOUND_5))) {
            TestInputTopic<String, String> a = driver.createInputTopic("a", STRING, STRING);
            TestInputTopic<String, String> b = driver.createInputTopic("b", STRING, STRING);
            TestOutputTopic<String, Long> out = driver.createOutputTopic("out", STRING, Serdes.Long());
            a.pipeInput("k", "v", 1_000);
            b.pipeInput("k", "v", 3);
            b.pipeInput("k", "v", 14);
            assertThat(out.isEmpty()).as("14 less 5 has not passed 10").isTrue();
            b.pipeInput("k", "v", 15);
            assertThat(out.readKeyValuesToList()).containsExactly(KeyValue.pair("k@0", 1L));
            b.pipeInput("k", "v", 9);
            assertThat(driver.droppedRecords()).isEqualTo(1);
            b.pipeInput("k", "v", 2_000);
            assertThat(out.readKeyValuesToList()).as("995 counts now").containsExactly(KeyValue.pair("k@10", 2L));
        }
    }

    /** Answers what the streams {@code a} and {@code b} have been folded into together. */
    private TopologyTestDriver folded(Consumed<String, String> consumed, boolean isCached) {
        Materialized<String, String, WindowStore<Bytes, byte[]>> store = Materialized.with(STRING, STRING);
        KGroupedStream<String, String> one = builder.stream("a", consumed).groupByKey();
        KGroupedStream<String, String> other = builder.stream("b", consumed).groupByKey();
        one.<String>cogroup((key, value, all) -> all + value)
                .cogroup(other, (key, value, all) -> all + value)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .aggregate(() -> "", isCached ? store : store.withCachingDisabled())
                .toStream((windowed, all) -> windowed.key())
                .to("out", Produced.with(STRING, STRING));
        return new TopologyTestDriver(builder.build(), STRING, STRING, 0);
    }

    @Test
    void streamsThatAreFoldedTogetherAllGoByTheWatermark() {
        try (TopologyTestDriver driver = folded(CONSUMED, true)) {
            TestInputTopic<String, String> a = driver.createInputTopic("a", STRING, STRING);
            TestInputTopic<String, String> b = driver.createInputTopic("b", STRING, STRING);
            for (long timeMs : new long[] {0, 1_000, 100_000_000}) {
                a.pipeInput("k", "1", timeMs);
                b.pipeInput("k", "2", timeMs);
            }
            driver.createOutputTopic("out", STRING, STRING).readValuesToList();
            a.pipeInput("k", "late", 5_000);
            b.pipeInput("k", "late", 5_000);
            assertThat(driver.createOutputTopic("out", STRING, STRING).isEmpty())
                    .isTrue();
            assertThat(driver.droppedRecords()).isEqualTo(2);
        }
    }

    /** Each stream has its own time then, and both one store. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStreamFarBehindTheOneThatItIsFoldedWithIsLateOnlyWithoutACache(boolean isCached) {
        try (TopologyTestDriver driver = folded(Consumed.with(STRING, STRING), isCached)) {
            driver.createInputTopic("a", STRING, STRING)
                    .pipeInput("k", "1", Duration.ofDays(10).toMillis());
            driver.createInputTopic("b", STRING, STRING).pipeInput("k", "2", 3);
            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .isEqualTo(isCached ? List.of("1", "2") : List.of("1"));
            assertThat(driver.droppedRecords()).isEqualTo(isCached ? 0 : 1);
        }
    }

    @Test
    void aTopicWithoutRecordsIsNotWaitedForWhenItIsIdle() {
        Watermarks watermarks = BOUND_5.idleAfter(Duration.ofSeconds(1));
        try (TopologyTestDriver driver = new TopologyTestDriver(closedCounts(watermarks))) {
            TestOutputTopic<String, Long> out = driver.createOutputTopic("out", STRING, Serdes.Long());
            driver.createInputTopic("a", STRING, STRING).pipeInput("k", "v", 1);
            driver.createInputTopic("a", STRING, STRING).pipeInput("k", "v", 100);
            assertThat(out.isEmpty()).isTrue();
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThat(out.readKeyValuesToList()).containsExactly(KeyValue.pair("k@0", 1L));
            driver.advanceWallClockTime(Duration.ofHours(1));
            assertThat(out.isEmpty()).as("nobody says that time goes on").isTrue();
        }
    }

    @Test
    void theLastWindowsCloseByTheWallClock() {
        Watermarks watermarks = BOUND_5.idleAfter(Duration.ofSeconds(1)).thenByWallClock();
        try (TopologyTestDriver driver = new TopologyTestDriver(closedCounts(watermarks))) {
            TestOutputTopic<String, Long> out = driver.createOutputTopic("out", STRING, Serdes.Long());
            driver.createInputTopic("a", STRING, STRING).pipeInput("k", "v", 1);
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThat(out.readKeyValuesToList()).containsExactly(KeyValue.pair("k@0", 1L));
        }
    }

    @Test
    void streamTimeOfProcessorsIsTheWatermark() {
        builder.stream("a", CONSUMED).process(SayTime::new).to("out", Produced.with(STRING, STRING));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            TestInputTopic<String, String> a = driver.createInputTopic("a", STRING, STRING);
            a.pipeInput("k", "v", 100);
            a.pipeInput("k", "v", 107);
            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("punctuated at 95", "record at 95", "punctuated at 102", "record at 102");
        }
    }

    private static final class SayTime implements Processor<String, String, String, String> {
        private ProcessorContext<String, String> context;

        @Override
        public void init(ProcessorContext<String, String> given) {
            context = given;
            context.schedule(
                    Duration.ofMillis(1),
                    PunctuationType.STREAM_TIME,
                    nowMs -> context.forward(new Record<>("t", "punctuated at " + nowMs, nowMs)));
        }

        @Override
        public void process(Record<String, String> record) {
            context.forward(record.withValue("record at " + context.currentStreamTimeMs()));
        }
    }

    @Test
    void tablesAreReadWithout() {
        assertThatThrownBy(() -> builder.table("a", CONSUMED))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("toTable()");
    }

    @Test
    void topicsThatAreReadTwiceHaveOneKindOfWatermarks() {
        builder.stream("a", CONSUMED);
        builder.stream("a", CONSUMED);
        assertThatThrownBy(() -> builder.stream("a", Consumed.with(STRING, STRING)))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("name the same for both");
    }
}
