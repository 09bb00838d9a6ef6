package org.example.words;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.context.annotation.Bean;

/** Runs a broker and a topology that counts words. */
@SpringBootApplication
public class WordsApplication {
    public static void main(String[] args) {
        SpringApplication.run(WordsApplication.class, args);
    }

    @Bean
    Splashdam splashdam(@Value("${words.directory}") String directory) {
        Splashdam splashdam = Splashdam.open(Path.of(directory));
        splashdam.client().createTopicIfAbsent("lines", 2, Map.of());
        splashdam.client().createTopicIfAbsent("counts", 2, Map.of());
        return splashdam;
    }

    @Bean
    TopicWriter<String, String> lines(Splashdam splashdam) {
        return TopicWriter.of(splashdam, "lines", Serdes.String(), Serdes.String());
    }

    @Bean
    Topology topology() {
        var builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("word-counts"))
                .toStream()
                .to("counts", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    @Bean(initMethod = "start")
    KafkaStreams streams(Topology topology, Splashdam splashdam) {
        return new KafkaStreams(topology, StreamsConfig.of("words"), Embedded.on(splashdam));
    }

    /** Connects Spring's Kafka clients to the embedded broker. */
    @Bean
    KafkaConnectionDetails kafkaConnection(Splashdam splashdam, @Value("${words.port}") int port) {
        List<String> bootstrapServers = List.of(splashdam.listen(port));
        return () -> bootstrapServers;
    }
}
