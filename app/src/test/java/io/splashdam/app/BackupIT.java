package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.backup.Manifest;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.security.AuthorizerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** {@code splashdam backup} and {@code splashdam restore}, with a broker that is written to meanwhile. */
@Timeout(120)
class BackupIT {
    private static final String GROUP = "copier";

    private final AtomicBoolean isStopping = new AtomicBoolean();

    @TempDir
    private Path directory;

    /** Everything that clients can see of one partition. */
    private record Partition(long beginning, List<String> records) {}

    @Test
    void usersAclsAndQuotasAreRestored() throws Exception {
        SecurityImage expected;
        try (Splashdam splashdam = Splashdam.open(
                data(), Map.of("authorizer.class.name", AuthorizerConfig.STANDARD, "super.users", "User:ANONYMOUS"))) {
            var broker = new TestBroker(splashdam, splashdam.listen(0));
            for (String command : List.of(
                    "users --add alice", "acls --allow alice --read --topic t", "quotas --user alice --produce 1mb")) {
                CommandRun run = broker.run(command);
                assertThat(run.exitCode()).as(run.err()).isZero();
            }
            expected = Broker.of(splashdam).image().security();
            assertThat(backup().exitCode()).isZero();
        }
        assertThat(restore().exitCode()).isZero();
        try (Splashdam restored = Splashdam.open(restored())) {
            assertThat(Broker.of(restored).image().security()).isEqualTo(expected);
        }
    }

    @Test
    @Tag("soak")
    void runningBrokerIsBackedUpAtOneMoment() throws Exception {
        var hundredRecords = new CountDownLatch(100);
        var tenTransactions = new CountDownLatch(10);
        Map<String, Partition> original;
        try (Splashdam splashdam = Splashdam.open(data())) {
            splashdam.client().createTopic("plain", 3, Map.of("durability", "os", "segment.bytes", "1048576"));
            splashdam.client().createTopic("left", 2, Map.of("retention.ms", "123456789"));
            splashdam.client().createTopic("right", 2, Map.of());
            String bootstrap = splashdam.listen(0);
            var writers = List.of(
                    new Thread(() -> writePlain(bootstrap, hundredRecords)),
                    new Thread(() -> writeTransactions(bootstrap, tenTransactions)));
            writers.forEach(Thread::start);
            hundredRecords.await();
            tenTransactions.await();

            CommandRun backup = backup();

            isStopping.set(true);
            for (Thread writer : writers) {
                writer.join();
            }
            assertThat(backup.exitCode()).as(backup.err()).isZero();
            original = read(bootstrap, "read_uncommitted");
        }
        assertThat(restore().exitCode()).isZero();

        try (Splashdam restored = Splashdam.open(restored())) {
            String bootstrap = restored.listen(0);
            abortOpenTransaction(bootstrap);
            read(bootstrap, "read_uncommitted").forEach((name, partition) -> {
                Partition whole = original.get(name);
                assertThat(partition.beginning()).as(name).isEqualTo(whole.beginning());
                assertThat(partition.records())
                        .as(name)
                        .isNotEmpty()
                        .isEqualTo(
                                whole.records().subList(0, partition.records().size()));
            });
            var committed = new HashMap<String, Long>();
            read(bootstrap, "read_committed")
                    .forEach((name, partition) -> committed.merge(
                            name.replaceAll("-.*", ""),
                            (long) partition.records().size(),
                            Long::sum));
            assertThat(committed.get("left")).isPositive().isEqualTo(committed.get("right"));
            assertThat(committedOffset(bootstrap)).isEqualTo(committed.get("left"));
            assertThat(Broker.of(restored).client().cluster().topic("left").configs())
                    .containsEntry("retention.ms", "123456789");
        }
    }

    private void writePlain(String bootstrap, CountDownLatch written) {
        try (var producer =
                new KafkaProducer<>(producerConfig(bootstrap), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; !isStopping.get(); i++) {
                String value = i + "x".repeat(i % 2000);
                var sent = producer.send(new ProducerRecord<>("plain", i % 3, null, value));
                if (i % 20 == 0) {
                    sent.get();
                }
                written.countDown();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Each transaction has one record for each topic, and the number of transactions as the group's offset. Every fifth
     * is aborted.
     */
    private void writeTransactions(String bootstrap, CountDownLatch written) {
        try (var producer = transactionalProducer(bootstrap)) {
            long committed = 0;
            for (int i = 0; !isStopping.get(); i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("left", i % 2, null, "left " + i));
                producer.send(new ProducerRecord<>("right", i % 2, null, "right " + i));
                if (i % 5 == 4) {
                    producer.flush();
                    producer.abortTransaction();
                    continue;
                }
                committed++;
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition("plain", 0), new OffsetAndMetadata(committed)),
                        new ConsumerGroupMetadata(GROUP));
                producer.commitTransaction();
                written.countDown();
            }
        }
    }

    /** As every application does when it starts again. */
    private static void abortOpenTransaction(String bootstrap) {
        transactionalProducer(bootstrap).close();
    }

    private static KafkaProducer<String, String> transactionalProducer(String bootstrap) {
        Map<String, Object> config = producerConfig(bootstrap);
        config.put("transactional.id", "pairs");
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static Map<String, Object> producerConfig(String bootstrap) {
        return new HashMap<>(Map.of("bootstrap.servers", bootstrap, "linger.ms", 1));
    }

    private static Map<String, Partition> read(String bootstrap, String isolation) {
        var partitions = new HashMap<String, Partition>();
        try (var consumer = consumer(bootstrap, isolation)) {
            for (String topic : List.of("plain", "left", "right")) {
                consumer.partitionsFor(topic).forEach(info -> {
                    var partition = new TopicPartition(topic, info.partition());
                    partitions.put(partition.toString(), read(consumer, partition));
                });
            }
        }
        return partitions;
    }

    private static Partition read(KafkaConsumer<String, String> consumer, TopicPartition partition) {
        consumer.assign(List.of(partition));
        long beginning = consumer.beginningOffsets(List.of(partition)).get(partition);
        long end = consumer.endOffsets(List.of(partition)).get(partition);
        consumer.seek(partition, beginning);
        var records = new ArrayList<String>();
        while (consumer.position(partition) < end) {
            for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(100))) {
                records.add(each.offset() + " " + each.timestamp() + " " + each.value());
            }
        }
        return new Partition(beginning, records);
    }

    private static KafkaConsumer<String, String> consumer(String bootstrap, String isolation) {
        var config = new Properties();
        config.putAll(Map.of(
                "bootstrap.servers",
                bootstrap,
                "isolation.level",
                isolation,
                "group.id",
                GROUP,
                "enable.auto.commit",
                false));
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private static long committedOffset(String bootstrap) {
        var partition = new TopicPartition("plain", 0);
        try (var consumer = consumer(bootstrap, "read_committed")) {
            return consumer.committed(Set.of(partition)).get(partition).offset();
        }
    }

    @Test
    void stoppedBrokerIsBackedUpToo() throws IOException {
        writeOneRecord();

        CommandRun backup = CommandRun.of("backup", "--data", data().toString(), target().toString(), "-o", "json");

        assertThat(backup.exitCode()).as(backup.err()).isZero();
        assertThat(new ObjectMapper().readTree(backup.out()).get("files").asInt())
                .isPositive();
        assertThat(restore().exitCode()).isZero();
        assertThat(endOffset(restored())).isEqualTo(1);
    }

    private void writeOneRecord() {
        try (Splashdam splashdam = Splashdam.open(data())) {
            splashdam.client().createTopic("t", 1, Map.of());
            String bootstrap = splashdam.listen(0);
            assertThat(CommandRun.withInput("one", "produce", "--topic", "t", "--bootstrap", bootstrap)
                            .exitCode())
                    .isZero();
        }
    }

    private static long endOffset(Path data) {
        try (Splashdam splashdam = Splashdam.open(data)) {
            return splashdam.client().endOffset("t", 0);
        }
    }

    @Test
    void damagedBackupIsRefusedBeforeAnythingIsWritten() throws IOException {
        writeOneRecord();
        assertThat(backup().exitCode()).isZero();
        Path segment = target().resolve("logs/t-0/00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length - 1] ^= 1;
        Files.write(segment, bytes);

        CommandRun restore = restore();

        assertThat(restore.exitCode()).isEqualTo(1);
        assertThat(restore.err()).contains(segment + " is damaged or missing: use another backup");
        assertThat(restored()).doesNotExist();
    }

    @Test
    void incompleteBackupIsRefused() throws IOException {
        writeOneRecord();
        assertThat(backup().exitCode()).isZero();
        Path segment = target().resolve("logs/t-0/00000000000000000000.log");
        Files.write(segment, new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
        assertThat(restore().exitCode()).isEqualTo(1);

        Files.delete(target().resolve("manifest"));

        CommandRun restore = restore();
        assertThat(restore.exitCode()).isEqualTo(3);
        assertThat(restore.err()).contains("not a complete backup");
    }

    @Test
    void brokerRefusesARestoreThatDidNotFinishAndTheNextRestoreReplacesIt() throws IOException {
        writeOneRecord();
        assertThat(backup().exitCode()).isZero();
        Files.createDirectories(restored().resolve("logs/t-0"));
        Files.writeString(restored().resolve("restore-incomplete"), "");

        assertThatThrownBy(() -> Splashdam.open(restored())).hasMessageContaining("run `splashdam restore` again");
        assertThat(restore().exitCode()).isZero();
        assertThat(endOffset(restored())).isEqualTo(1);
    }

    @Test
    void nothingIsOverwritten() throws IOException {
        writeOneRecord();
        assertThat(backup().exitCode()).isZero();

        assertThat(backup().exitCode()).isEqualTo(5);
        assertThat(CommandRun.of("restore", "--data", data().toString(), target().toString())
                        .exitCode())
                .isEqualTo(5);
        assertThat(CommandRun.of("backup", "--data", directory.toString(), target().toString())
                        .exitCode())
                .isEqualTo(3);
        assertThat(endOffset(data())).isEqualTo(1);
    }

    @Test
    void usersFolderNamedBackupIsKept() throws IOException {
        Path own = Files.writeString(
                Files.createDirectories(data().resolve("backup")).resolve("own"), "mine");

        writeOneRecord();

        assertThat(backup().exitCode()).isZero();
        assertThat(own).hasContent("mine");
    }

    @Test
    void partitionBehindASymbolicLinkIsCopied() throws IOException {
        writeOneRecord();
        Path partition = data().resolve("logs/t-0");
        Files.createSymbolicLink(partition, Files.move(partition, directory.resolve("other-disk")));

        assertThat(backup().exitCode()).isZero();

        assertThat(restore().exitCode()).isZero();
        assertThat(endOffset(restored())).isEqualTo(1);
    }

    @Test
    void emptyTargetKeepsItsPermissionsAndMayBeALink() throws IOException {
        writeOneRecord();
        var ownerOnly = PosixFilePermissions.fromString("rwx------");
        Path folder =
                Files.createDirectory(directory.resolve("private"), PosixFilePermissions.asFileAttribute(ownerOnly));
        Files.createSymbolicLink(target(), folder);

        assertThat(backup().exitCode()).isZero();

        assertThat(folder.resolve("manifest")).exists();
        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(ownerOnly);
    }

    @Test
    void incompleteRestoreIsNotBackedUp() throws IOException {
        writeOneRecord();
        Files.createFile(data().resolve("restore-incomplete"));

        assertThat(backup().err()).contains("a restore did not finish");
        assertThat(target()).doesNotExist();
    }

    @Test
    void manifestCannotNameFilesOutsideOfTheBackup() throws IOException {
        Path other = Files.writeString(directory.resolve("other"), "kept");
        for (String path : List.of("../other", other.toString())) {
            new Manifest(List.of(new BackupFile(path, 4))).write(Files.createDirectories(target()));

            assertThat(restore().err()).contains("manifest is damaged");
            assertThat(other).hasContent("kept");
        }
    }

    @Test
    void manifestWithInvalidBytesIsReportedAsDamaged() throws IOException {
        writeOneRecord();
        assertThat(backup().exitCode()).isZero();
        Files.write(target().resolve("manifest"), new byte[] {-1}, StandardOpenOption.APPEND);

        assertThat(restore().err()).contains("manifest is damaged");
    }

    @Test
    void backupOfANewerFormatIsRefused() throws IOException {
        writeOneRecord();
        assertThat(backup().exitCode()).isZero();
        Path manifest = target().resolve("manifest");
        Files.writeString(manifest, Files.readString(manifest).replace("splashdam-backup 2", "splashdam-backup 3"));

        CommandRun restore = restore();

        assertThat(restore.exitCode()).isEqualTo(1);
        assertThat(restore.err()).contains("has format version 3", "reads up to 2");
        assertThat(restored()).doesNotExist();
    }

    private CommandRun backup() {
        return CommandRun.of("backup", "--data", data().toString(), target().toString());
    }

    private CommandRun restore() {
        return CommandRun.of("restore", "--data", restored().toString(), target().toString());
    }

    private Path data() {
        return directory.resolve("data");
    }

    private Path target() {
        return directory.resolve("backup");
    }

    private Path restored() {
        return directory.resolve("restored");
    }
}
