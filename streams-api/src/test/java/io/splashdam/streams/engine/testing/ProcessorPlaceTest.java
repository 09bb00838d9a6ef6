package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** What a processor is told of where it is. */
class ProcessorPlaceTest {
    private static final Serde<String> STRING = Serdes.String();

    private final List<Boolean> hasPlace = new ArrayList<>();

    private final class Throwing extends ContextualProcessor<String, String, String, String> {
        @Override
        public void init(ProcessorContext<String, String> context) {
            super.init(context);
            context.schedule(Duration.ofSeconds(1), PunctuationType.WALL_CLOCK_TIME, nowMs -> note());
        }

        private void note() {
            hasPlace.add(context().recordMetadata().orElseThrow().topic() != null);
        }

        @Override
        public void process(Record<String, String> record) {
            note();
            throw new IllegalStateException("never");
        }
    }

    @Test
    void aPunctuationIsNotAtTheRecordThatWasLeftOut() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING)).process(Throwing::new);
        ExceptionHandlers handlers =
                ExceptionHandlers.failing().withProcessing(new LogAndContinueProcessingExceptionHandler());
        try (TopologyTestDriver driver =
                new TopologyTestDriver(builder.build(), null, null, 0, TopologyTestDriver.NO_CACHE, handlers)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v");
            driver.advanceWallClockTime(Duration.ofSeconds(1));
        }
        assertThat(hasPlace).containsExactly(true, false);
    }
}
