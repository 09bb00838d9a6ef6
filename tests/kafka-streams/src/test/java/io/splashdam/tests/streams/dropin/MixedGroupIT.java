package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.example.dropin.GroupInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Instances of both libraries share one streams group (KIP-1071), so that an application can move without a stop. */
@Tag("soak")
class MixedGroupIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern ACTIVE_TASKS = Pattern.compile("active tasks: (\\d+)");
    private static final int PARTITIONS = 4;
    private static final int WORDS = 20;

    @TempDir
    Path temp;

    private final Map<String, Long> written = new HashMap<>();
    private final Random random = new Random(1);

    @Test
    void onApacheKafka() throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(
                Files.createDirectories(temp.resolve("kafka")),
                "transaction.state.log.num.partitions=1",
                "offsets.topic.num.partitions=1",
                "group.streams.min.heartbeat.interval.ms=500",
                "group.streams.heartbeat.interval.ms=500",
                "group.streams.min.session.timeout.ms=6000",
                "group.streams.session.timeout.ms=6000")) {
            moveWordCount(kafka.bootstrap(), true);
            shareEveryStore(kafka.bootstrap());
        }
    }

    @Test
    void onSplashdam() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            moveWordCount(splashdam.listen(0), false);
        }
    }

    /** Moves a word count from Kafka Streams to Splashdam and back, while lines are written. */
    private void moveWordCount(String bootstrap, boolean isKilled) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed");
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(
                            List.of(new NewTopic("lines", PARTITIONS, (short) 1), new NewTopic("counts", 1, (short) 1)))
                    .all()
                    .get();
        }
        try (var lines = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                Program apache = start(Library.APACHE, "apache", bootstrap, "exactly_once_v2", "words")) {
            writeUntil(lines, apache, 2 * PARTITIONS);
            try (Program ours = start(Library.SPLASHDAM, "ours", bootstrap, "exactly_once_v2", "words")) {
                writeUntil(lines, ours, PARTITIONS);
                stop("apache", apache);
                writeUntil(lines, ours, 2 * PARTITIONS);
                try (Program again = start(Library.APACHE, "again", bootstrap, "exactly_once_v2", "words")) {
                    writeUntil(lines, again, PARTITIONS);
                    if (isKilled) {
                        ours.close();
                    } else {
                        stop("ours", ours);
                    }
                    writeUntil(lines, again, 2 * PARTITIONS);
                    lines.flush();
                    awaitExactCounts(client);
                }
            }
        }
    }

    /** The coordinator accepts the second instance only if it describes its topics exactly like the first. */
    private void shareEveryStore(String bootstrap) throws Exception {
        new Topics(bootstrap).create(List.of("in"));
        try (Program apache = start(Library.APACHE, "stores-apache", bootstrap, "at_least_once", "stores")) {
            await().atMost(PATIENCE).until(() -> activeTasks(apache) > 0);
            try (Program ours = start(Library.SPLASHDAM, "stores-ours", bootstrap, "at_least_once", "stores")) {
                await().atMost(PATIENCE).until(() -> activeTasks(ours) > 0);
            }
        }
    }

    private Program start(Library library, String name, String... arguments) throws IOException {
        return new Program(library.classPath(), temp.resolve(name), GroupInstance.class.getName(), arguments);
    }

    private void stop(String name, Program program) throws Exception {
        Files.createFile(temp.resolve(name).resolve("stop"));
        assertThat(program.awaitEnd()).as(program.output()).isZero();
    }

    /** Writes lines until the program runs this number of tasks, and some more while it does. */
    private void writeUntil(KafkaProducer<String, String> lines, Program program, int tasks) {
        AtomicInteger rounds = new AtomicInteger();
        await().atMost(PATIENCE)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    List<String> words = random.ints(10, 0, WORDS)
                            .mapToObj(word -> "w" + word)
                            .toList();
                    words.forEach(word -> written.merge(word, 1L, Long::sum));
                    lines.send(new ProducerRecord<>("lines", random.nextInt(PARTITIONS), "", String.join(" ", words)));
                    return activeTasks(program) == tasks && rounds.incrementAndGet() > 100;
                });
    }

    private static int activeTasks(Program program) throws IOException {
        assertThat(program.isAlive()).as(program.output()).isTrue();
        return ACTIVE_TASKS
                .matcher(program.output())
                .results()
                .map(found -> Integer.parseInt(found.group(1)))
                .reduce(0, (older, newer) -> newer);
    }

    private void awaitExactCounts(Map<String, Object> client) {
        Map<String, Long> counts = new HashMap<>();
        try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new LongDeserializer())) {
            consumer.assign(List.of(new TopicPartition("counts", 0)));
            consumer.seekToBeginning(consumer.assignment());
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    assertThat(record.value())
                            .as(record.key())
                            .isGreaterThan(counts.getOrDefault(record.key(), 0L))
                            .isLessThanOrEqualTo(written.get(record.key()));
                    counts.put(record.key(), record.value());
                }
                return counts.equals(written);
            });
        }
    }
}
