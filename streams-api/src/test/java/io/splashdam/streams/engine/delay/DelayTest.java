package io.splashdam.streams.engine.delay;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TestInputTopic;
import io.splashdam.streams.TestOutputTopic;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.test.TestRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** Tests {@code delay} and {@code delayUntil} with a manual clock. */
class DelayTest {
    private static final Serde<String> STRING = Serdes.String();

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> in = builder.stream("in", Consumed.with(STRING, STRING));

    private TopologyTestDriver driver(KStream<String, String> result) {
        result.to("out", Produced.with(STRING, STRING));
        return new TopologyTestDriver(builder.build(), null, null, 100_000);
    }

    @Test
    void recordsGoOnInTheOrderOfTheirTimes() {
        try (TopologyTestDriver driver = driver(in.delay(Duration.ofSeconds(10), Held.as("later")))) {
            TestInputTopic<String, String> topic = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            driver.advanceWallClockTime(Duration.ZERO);
            topic.pipeInput("a", "last", 95_000);
            topic.pipeInput("b", "second", 92_000);
            topic.pipeInput("b", "third", 92_000);
            topic.pipeInput("c", "its time has come already", 90_000);
            assertThat(out.readValuesToList()).containsExactly("its time has come already");
            driver.advanceWallClockTime(Duration.ofMillis(1_999));
            assertThat(out.isEmpty()).isTrue();
            driver.advanceWallClockTime(Duration.ofMillis(1));
            assertThat(out.readValuesToList()).containsExactly("second", "third");
            driver.advanceWallClockTime(Duration.ofDays(1));
            assertThat(out.readValuesToList()).containsExactly("last");
            assertThat(driver.createOutputTopic("test-later-store-changelog", Serdes.Bytes(), Serdes.ByteArray())
                            .readKeyValuesToMap()
                            .values())
                    .as("what is left is the number of the last one")
                    .filteredOn(value -> value != null)
                    .hasSize(1);
        }
    }

    @Test
    void laterWindowsWaitForADelayedRecord() {
        KStream<String, String> counts = in.delayUntil(
                        (key, value) -> key.equals("held") ? Instant.ofEpochMilli(101_000) : null)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                .count()
                .toStream((window, count) -> window.key())
                .mapValues(count -> count.toString());
        try (TopologyTestDriver driver = driver(counts)) {
            TestInputTopic<String, String> topic = driver.createInputTopic("in", STRING, STRING);
            topic.pipeInput("held", "v", 1);
            topic.pipeInput("later", "v", 500);

            driver.advanceWallClockTime(Duration.ofSeconds(1));

            assertThat(driver.createOutputTopic("out", STRING, STRING).readKeyValuesToMap())
                    .containsOnlyKeys("held", "later");
        }
    }

    @Test
    void aRecordIsAsItWasWhenItGoesOn() {
        List<Header> headers = List.of(new RecordHeader("h", new byte[] {1}), new RecordHeader("h", null));
        try (TopologyTestDriver driver =
                driver(in.delayUntil((key, value) -> key == null ? null : Instant.ofEpochMilli(100_005)))) {
            TestInputTopic<String, String> topic = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            driver.advanceWallClockTime(Duration.ZERO);
            topic.pipeInput("a", null, 7, headers);
            topic.pipeInput(null, "names no time", 8);
            assertThat(out.readValuesToList()).containsExactly("names no time");
            driver.advanceWallClockTime(Duration.ofMillis(5));
            TestRecord<String, String> record = out.readRecord();
            assertThat(record.key()).isEqualTo("a");
            assertThat(record.value()).isNull();
            assertThat(record.timestamp()).isEqualTo(7);
            assertThat(record.headers()).extracting(Header::key).containsExactly("h", "h");
            assertThat(List.of(record.headers().toArray()).get(0).value()).containsExactly(1);
            assertThat(List.of(record.headers().toArray()).get(1).value()).isNull();
        }
    }

    @Test
    void manyAtOnceGoOnStepByStepAndInOrder() {
        try (TopologyTestDriver driver = driver(in.delayUntil((key, value) -> Instant.ofEpochMilli(100_001)))) {
            TestInputTopic<String, String> topic = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            List<String> values = new ArrayList<>();
            for (int i = 0; i < 17_000; i++) {
                values.add("" + i);
                topic.pipeInput("k", "" + i, 0);
            }
            driver.advanceWallClockTime(Duration.ofMillis(1));
            List<String> found = out.readValuesToList();
            assertThat(found).as("8 batches").hasSize(8 * 2048);
            driver.advanceWallClockTime(Duration.ofMillis(1));
            found.addAll(out.readValuesToList());
            assertThat(found).isEqualTo(values);
        }
    }
}
