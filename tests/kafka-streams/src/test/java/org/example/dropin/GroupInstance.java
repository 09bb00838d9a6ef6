package org.example.dropin;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Produced;

/**
 * An instance of an application with {@code group.protocol=streams}. It prints the number of its active tasks, and
 * closes when the file {@code stop} appears in its temporary directory.
 */
public final class GroupInstance {
    private GroupInstance() {}

    /** The arguments are the broker, the processing guarantee, and the application: {@code words} or {@code stores}. */
    public static void main(String[] arguments) throws InterruptedException {
        Properties settings = new Properties();
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]);
        settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, arguments[1]);
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, arguments[2]);
        settings.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams");
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 100);
        StreamsBuilder builder =
                arguments[2].equals("words") ? wordCount() : EveryStore.topology(new CountDownLatch(0));
        Path stop = Path.of(System.getProperty("java.io.tmpdir"), "stop");
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.setUncaughtExceptionHandler(failure -> {
                failure.printStackTrace();
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            CountDownLatch failed = new CountDownLatch(1);
            streams.setStateListener((to, from) -> {
                if (to == KafkaStreams.State.ERROR) {
                    failed.countDown();
                }
            });
            streams.start();
            while (!Files.exists(stop) && !failed.await(500, TimeUnit.MILLISECONDS)) {
                if (streams.state() == KafkaStreams.State.RUNNING) {
                    System.out.println("active tasks: "
                            + streams.metadataForLocalThreads().stream()
                                    .mapToInt(thread -> thread.activeTasks().size())
                                    .sum());
                }
            }
        }
    }

    private static StreamsBuilder wordCount() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("lines")
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word)
                .count()
                .toStream()
                .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        return builder;
    }
}
