package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.file.Path;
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
 * library can continue an application of the other.
 */
@Tag("soak")
class InternalTopicsIT {
    @TempDir
    Path temp;

    @Test
    void recordsAreEqual() throws Exception {
        Map<String, List<String>> theirs = internalTopics(Library.APACHE);
        Map<String, List<String>> ours = internalTopics(Library.SPLASHDAM);

        assertThat(ours.remove("app-store-definitions"))
                .as("the only topic that Kafka Streams does not have")
                .isNotEmpty();
        assertThat(theirs.values()).noneMatch(List::isEmpty);
        assertThat(ours).isEqualTo(theirs);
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
                                        .map(line -> withoutUnusedTime(topic, line))
                                        .sorted()
                                        .toList());
                    }
                }
                return records;
            }
        }
    }

    /**
     * No restore reads the timestamps in the changelogs of buffers and joins. Kafka Streams takes some of them from the
     * wall clock, and Splashdam from the last record before the commit.
     */
    private static String withoutUnusedTime(String topic, String line) {
        return topic.matches(".*-(Buffer|suppress-store|join-store)-changelog")
                ? line.replaceFirst(" \\d+(?= |$)", "")
                : line;
    }
}
