package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.processor.api.Record;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks do not share the classes that the settings name, because these need not be thread-safe. */
public class InstancesOfTasksIT {
    private static final Map<Object, Set<Integer>> PARTITIONS = new ConcurrentHashMap<>();

    /** Notes the partitions that each instance sees. */
    public static final class Noting implements TimestampExtractor, ProcessingExceptionHandler {
        @Override
        public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
            note(record.partition());
            return record.timestamp();
        }

        @Override
        public Response handleError(ErrorHandlerContext context, Record<?, ?> record, Exception exception) {
            note(context.partition());
            return Response.resume();
        }

        private void note(int partition) {
            PARTITIONS
                    .computeIfAbsent(this, any -> ConcurrentHashMap.newKeySet())
                    .add(partition);
        }

        @Override
        public void configure(Map<String, ?> settings) {}
    }

    @Test
    void eachTaskHasItsOwnExtractorAndHandler(@TempDir Path state) throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String())).foreach((key, value) -> {
            throw new IllegalStateException(key);
        });
        Properties settings = new Properties();
        settings.put("application.id", "instances");
        settings.put("state.dir", state.toString());
        settings.put("default.timestamp.extractor", Noting.class.getName());
        settings.put("processing.exception.handler", Noting.class);
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("in", 2, Map.of());
            try (var in = TopicWriter.of(splashdam, "in", Serdes.String(), Serdes.String())) {
                for (int i = 0; i < 10; i++) {
                    in.write("key-" + i, "value", i);
                }
            }
            try (KafkaStreams app =
                    new KafkaStreams(builder.build(), new StreamsConfig(settings), Embedded.on(splashdam))) {
                app.start();
                assertThat(app.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();
            }
        }
        assertThat(PARTITIONS.values()).containsExactlyInAnyOrder(Set.of(0), Set.of(0), Set.of(1), Set.of(1));
    }
}
