package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.errors.LogAndContinueExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.errors.ProductionExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs topologies whose handlers would skip every record. */
class SerdeOutageTest {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<String> AWAY = Serdes.serdeFrom(
            (topic, text) -> {
                throw new TimeoutException("the registry is away");
            },
            (topic, bytes) -> {
                throw new IllegalStateException(new TimeoutException("the registry is away"));
            });

    public static final class Skipping implements ProductionExceptionHandler {
        @Override
        @SuppressWarnings("rawtypes")
        public Response handleSerializationError(
                ErrorHandlerContext context,
                ProducerRecord record,
                Exception exception,
                SerializationExceptionOrigin origin) {
            return Response.resume();
        }

        @Override
        public void configure(Map<String, ?> configs) {}
    }

    private static TopologyTestDriver driver(StreamsBuilder builder) {
        Properties settings = new Properties();
        settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        settings.put("production.exception.handler", Skipping.class);
        settings.put("statestore.cache.max.bytes", 0);
        return new TopologyTestDriver(builder.build(), settings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "store", "sink"})
    void noHandlerSkipsARecordWhoseSerdeIsUnavailable(String place) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(TEXT, place.equals("source") ? AWAY : TEXT))
                .mapValues(text -> text + "!")
                .toTable(Materialized.as("rows", TEXT, place.equals("store") ? AWAY : TEXT))
                .toStream()
                .to("out", Produced.with(TEXT, place.equals("sink") ? AWAY : TEXT));
        try (TopologyTestDriver driver = driver(builder)) {
            assertThatThrownBy(() -> driver.createInputTopic("in", TEXT, TEXT).pipeInput("a", "1"))
                    .hasMessageContaining("the registry is away");
            assertThat(driver.droppedRecords()).isZero();
        }
    }

    @Test
    void theHandlerStillDecidesAboutARetriableExceptionOfAFunction() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in", Consumed.with(TEXT, TEXT));
        in.foreach((key, text) -> {
            throw new TimeoutException("a service is away");
        });
        try (TopologyTestDriver driver = driver(builder)) {
            driver.createInputTopic("in", TEXT, TEXT).pipeInput("a", "1");
            assertThat(driver.droppedRecords()).isOne();
        }
    }
}
