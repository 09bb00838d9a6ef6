package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.AutoOffsetReset;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.engine.runtime.ProcessingFailure;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.processor.UsePartitionTimeOnInvalidTimestamp;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What sources refuse; what they do is compared with Kafka Streams in the oracle. */
class SourceTest {
    private static void pipe(@Nullable TimestampExtractor extractor, long timestampMs) {
        StreamsBuilder builder = new StreamsBuilder();
        Consumed<String, String> consumed = Consumed.with(Serdes.String(), Serdes.String());
        builder.stream("in", extractor == null ? consumed : consumed.withTimestampExtractor(extractor))
                .to("out");
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            driver.createInputTopic("in", Serdes.String(), Serdes.String()).pipeInput("k", "v", timestampMs);
        }
    }

    @Test
    void aNegativeTimestampIsAFailureThatNamesTheRemedy() {
        assertThatThrownBy(() -> pipe(null, -1))
                .isInstanceOf(ProcessingFailure.class)
                .hasMessageContaining("operator stream in (SourceTest.java:")
                .hasStackTraceContaining("withTimestampExtractor");
    }

    @Test
    void withoutAnEarlierTimeThereIsNoPartitionTime() {
        assertThatThrownBy(() -> pipe(new UsePartitionTimeOnInvalidTimestamp(), -1))
                .isInstanceOf(ProcessingFailure.class)
                .hasStackTraceContaining("no record before it");
    }

    @Test
    void anExtractorThatThrowsIsNamedWithTheRecord() {
        assertThatThrownBy(() -> pipe(
                        (record, time) -> {
                            throw new IllegalStateException("broken");
                        },
                        5))
                .isInstanceOf(ProcessingFailure.class)
                .hasMessageContaining("Topic in, partition 0, offset 0")
                .hasStackTraceContaining("broken");
    }

    @Test
    void oneTopicHasOneResetPolicy() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in");
        builder.stream("in", Consumed.with(AutoOffsetReset.latest()));
        assertThatThrownBy(builder::build)
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("[in]")
                .hasMessageContaining("policies default and latest");
        StreamsBuilder overlapping = new StreamsBuilder();
        overlapping.stream("in");
        overlapping.stream(List.of("in", "other"));
        assertThatThrownBy(overlapping::build)
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("topic in is read by");
    }
}
