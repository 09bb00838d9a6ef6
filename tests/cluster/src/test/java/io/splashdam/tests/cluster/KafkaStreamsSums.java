package io.splashdam.tests.cluster;

import java.util.Properties;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.StateRestoreListener;

/** Computes the sums with Kafka Streams, which deletes its stores after some failed commits. */
final class KafkaStreamsSums implements StateRestoreListener {
    static final String REBUILT = "Kafka Streams rebuilds";
    static final String REPLACED = "Kafka Streams replaces a thread";

    static void start(String bootstrap, String stateDirectory) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(SumPrograms.INPUT, Consumed.with(Serdes.String(), Serdes.String()))
                .selectKey((key, line) -> SumPrograms.keyOf(line))
                .mapValues(line -> SumPrograms.amountOf(line))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                .reduce(Long::sum)
                .toStream()
                .to(SumPrograms.KAFKA_STREAMS, Produced.with(Serdes.String(), Serdes.Long()));
        Properties settings = new Properties();
        settings.putAll(ProcessCluster.CLIENT_TIMES);
        settings.put("application.id", SumPrograms.KAFKA_STREAMS);
        settings.put("bootstrap.servers", bootstrap);
        settings.put("state.dir", stateDirectory);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("commit.interval.ms", 300);
        // With the defaults, a silent broker stalls Kafka Streams for a minute or more.
        settings.put("socket.connection.setup.timeout.ms", 2_000);
        settings.put("admin.default.api.timeout.ms", 5_000);
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.setGlobalStateRestoreListener(new KafkaStreamsSums());
        streams.setUncaughtExceptionHandler(failure -> {
            System.out.println(REPLACED + ": " + failure);
            return StreamThreadExceptionResponse.REPLACE_THREAD;
        });
        streams.start();
    }

    @Override
    public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
        if (start == 0 && end > 0) {
            System.out.println(REBUILT + " " + changelog);
        }
    }

    @Override
    public void onBatchRestored(TopicPartition changelog, String store, long end, long count) {}

    @Override
    public void onRestoreEnd(TopicPartition changelog, String store, long count) {}
}
