package io.splashdam.app.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the first Java program of library.md with the jars of the installation. */
@Timeout(120)
class WordCountProgramIT {
    @TempDir
    private Path directory;

    @Test
    void programCountsWordsAndShutsDownCleanlyOnSigterm() throws Exception {
        Path log = directory.resolve("log");
        Process program = start(log);
        try {
            String line = program.inputReader(UTF_8).readLine();
            assertThat(line).as(Files.readString(log)).startsWith("Kafka clients can connect to ");
            countWords(line.substring(line.lastIndexOf(' ') + 1));

            program.destroy();
            program.waitFor();
        } finally {
            program.destroyForcibly();
        }
        assertThat(Files.readString(log))
                .containsSubsequence("NOT_RUNNING", "event=stopping", "event=stopped")
                .doesNotContain("ERROR", "Exception");
    }

    private Process start(Path log) throws IOException {
        String source = Files.readString(Path.of("../../docs/start/library.md"))
                .split("```java", -1)[1]
                .split("```", -1)[0];
        // Port 9092 may be in use on this machine.
        Files.writeString(directory.resolve("WordCount.java"), source.replace("listen(9092)", "listen(0)"));
        String java = System.getProperty("java.home") + "/bin/java";
        return new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-Dorg.slf4j.simpleLogger.log.io.splashdam=info",
                        "-cp",
                        Installation.ROOT + "/lib/*",
                        "WordCount.java")
                .directory(directory.toFile())
                .redirectError(log.toFile())
                .start();
    }

    private static void countWords(String bootstrap) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new LongDeserializer())) {
            producer.send(new ProducerRecord<>("lines", "to be or not to be")).get();
            consumer.assign(List.of(new TopicPartition("counts", 0)));
            var counts = new HashMap<String, Long>();
            while (!counts.equals(Map.of("to", 2L, "be", 2L, "or", 1L, "not", 1L))) {
                consumer.poll(Duration.ofMillis(100)).forEach(count -> counts.put(count.key(), count.value()));
            }
        }
    }
}
