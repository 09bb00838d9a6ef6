package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.example.dropin.EveryStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the records that both libraries write to changelogs and repartition topics. They decide whether one
 * library can continue an application of the other. docs/compatibility.md describes the differences.
 */
@Tag("soak")
class InternalTopicsIT {
    @TempDir
    Path temp;

    @Test
    void recordsDifferOnlyWhereItIsKnown() throws Exception {
        Map<String, List<String>> theirs = internalTopics(Library.APACHE);
        Map<String, List<String>> ours = internalTopics(Library.SPLASHDAM);

        assertThat(ours.keySet()).isEqualTo(theirs.keySet());
        assertThat(theirs.values()).noneMatch(List::isEmpty);
        List<String> differences = new ArrayList<>();
        theirs.forEach((topic, records) -> {
            if (!records.equals(ours.get(topic))) {
                differences.addAll(
                        List.of(topic, "  Kafka Streams: " + records, "  Splashdam:     " + ours.get(topic)));
            }
        });
        Files.write(Path.of("target/internal-topics.txt"), differences);
        assertThat(differences).isEqualTo(Files.readAllLines(Path.of("src/test/resources/internal-topics.txt")));
    }

    private Map<String, List<String>> internalTopics(Library library) throws Exception {
        Path directory = temp.resolve(library.name());
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            Topics topics = new Topics(splashdam.listen(0));
            topics.create(List.of("in"));
            topics.write(List.of(
                    new ProducerRecord<>("in", 0, 1010L, "right", "value"),
                    new ProducerRecord<>("in", 0, 1020L, "left", "right")));
            try (Program program =
                    new Program(library.classPath(), directory, EveryStore.class.getName(), topics.bootstrap())) {
                assertThat(program.awaitEnd()).as(program.output()).isZero();
                Map<String, List<String>> records = new TreeMap<>();
                for (String topic : topics.names()) {
                    if (topic.startsWith("app-")) {
                        records.put(
                                topic,
                                topics.read(topic, Integer.MAX_VALUE, program).stream()
                                        // Kafka Streams gives some records the time of the wall clock.
                                        .map(line -> line.replaceFirst(" \\d{13}\\b", " now"))
                                        .sorted()
                                        .toList());
                    }
                }
                return records;
            }
        }
    }
}
