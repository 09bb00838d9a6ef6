package org.example;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.AppConfig;
import io.splashdam.streams.StreamsApp;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;

/** Counts the words of the topic {@code lines}. The counts are in the topic {@code counts}. */
public class WordCount {
    public static void main(String[] args) throws Exception {
        Splashdam splashdam = Splashdam.open(Path.of("data"));
        splashdam.client().createTopicIfAbsent("lines", 2, Map.of());
        splashdam.client().createTopicIfAbsent("counts", 2, Map.of());

        var config = AppConfig.of("word-count").withStateDir(Path.of("data", "streams"));
        var app = new StreamsApp(topology(), config, Embedded.on(splashdam));
        // On SIGTERM or Ctrl-C, the topology commits and stops before the broker does.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            app.close();
            splashdam.close();
        }));
        String bootstrap = splashdam.listen(9092);
        app.start();
        System.out.println("Kafka clients can connect to " + bootstrap);
        app.awaitEnd();
    }

    static Topology topology() {
        var builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count()
                .toStream()
                .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }
}
