package org.example.fraud;

import static io.splashdam.schemas.serde.SchemaSerdes.avro;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.CompanyPolicy;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.broker.process.Programs;
import io.splashdam.broker.process.Soak;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serializer;
import org.example.fraud.FraudApplication.Card;
import org.example.fraud.FraudApplication.Payment;
import org.example.fraud.FraudApplication.Spent;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Takes two processes of the service through deploys, a rollback, a kill, and a bad record with its replay. They run on Apache Kafka
 * with a {@link CompanyPolicy}, under load from librdkafka.
 */
@Tag("soak")
@Timeout(1800)
@DisabledOnOs(OS.WINDOWS)
class RollingDeploysIT {
    private static final String PYTHON = "/usr/bin/python3";
    private static final String LETTERS = "fraud-dead-letters";
    private static final int DEPLOYS = 5;
    private static final int MAX_WARNINGS = 50;
    private static final int CARDS = 40;
    private static final int OWNERS = 25;
    private static final long PAYMENT_INTERVAL_MS = 10;

    private final Map<String, Long> expected = new ConcurrentHashMap<>();
    private final Random random = new Random(124);
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Service[] pods = new Service[2];
    private final String[] consoles = new String[2];
    private List<String> settings;
    private JdbcClient database;

    /** Has the logs of the processes. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private enum Version {
        SAMPLE,
        WITH_STAGE,
        CORRECTED
    }

    @Test
    void eachRowIsExact() throws Exception {
        if (new ProcessBuilder(PYTHON, "-c", "import confluent_kafka").start().waitFor() != 0) {
            Programs.missing("confluent_kafka for " + PYTHON);
        }
        String bootstrap = open(KafkaProcess.startWith(
                        CompanyPolicy.class,
                        directory,
                        "create.topic.policy.class.name=" + CompanyPolicy.class.getName()))
                .bootstrap();
        String registry = open(Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0")))
                .schemaRegistryUrl();
        settings = List.of(
                "--spring.kafka.bootstrap-servers=" + bootstrap,
                "--spring.kafka.properties.schema.registry.url=" + registry,
                "--spring.datasource.url=" + startDatabase(),
                "--fraud.limit-cents=0");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic("cards", 4, (short) 1), new NewTopic("payments", 4, (short) 1)))
                    .all()
                    .get();
        }
        Process producer = new ProcessBuilder(PYTHON, "src/test/resources/produce.py", bootstrap)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        opened.add(producer::destroyForcibly);
        var input = new PrintStream(producer.getOutputStream(), true, UTF_8);
        Serializer<Card> cards = serializer(Card.class, registry);
        for (int card = 0; card < CARDS; card++) {
            write(input, "cards", card, cards.serialize("cards", new Card(owner(card), "NO")));
        }
        start(0, Version.SAMPLE);
        start(1, Version.SAMPLE);

        try (var load = Executors.newSingleThreadScheduledExecutor()) {
            Serializer<Payment> payments = serializer(Payment.class, registry);
            var _ = load.scheduleWithFixedDelay(
                    () -> pay(input, payments), 0, PAYMENT_INTERVAL_MS, TimeUnit.MILLISECONDS);
            walk(input, payments);
        }
        input.close();

        assertThat(producer.waitFor()).isZero();
        assertThat(expected).hasSize(OWNERS);
        await().atMost(Service.LIMIT).untilAsserted(() -> assertThat(rows()).isEqualTo(expected));
        try (Stream<Path> files = Files.walk(directory, 2)) {
            assertThat(files.filter(file -> file.toString().matches(".*/pod-./\\d+[.]log")))
                    .isNotEmpty()
                    .allSatisfy(log -> assertThat(Files.readAllLines(log))
                            .filteredOn(line -> line.contains(" WARN "))
                            .hasSizeLessThan(MAX_WARNINGS));
        }
    }

    private void walk(PrintStream input, Serializer<Payment> payments) throws Exception {
        // An odd number of deploys ends with the further stage.
        for (int deploy = 0; deploy < (Soak.size(DEPLOYS) | 1); deploy++) {
            Version next = deploy % 2 == 0 ? Version.WITH_STAGE : Version.SAMPLE;
            startRollout(next);
            replace(1, next);
        }

        // A rollback in the middle of a rollout.
        startRollout(Version.SAMPLE);
        replace(0, Version.WITH_STAGE);

        awaitProgress();
        pods[1].close();
        awaitProgress();
        start(1, Version.WITH_STAGE);

        write(input, "payments", 0, "not Avro".getBytes(UTF_8));
        skipPausedRecord("Topic payments", "cannot be read");
        assertThat(execute("dead-letters", "--dismiss", LETTERS, "--execute", "--console", consoles[1]))
                .contains("dismissed 1 dead letter");

        write(input, "payments", 0, payments.serialize("payments", new Payment(OtherVersion.LARGE_CENTS, "BR")));
        skipPausedRecord("integer overflow", "with key '" + owner(0) + "', from topic payments");
        replace(0, Version.CORRECTED);
        pods[0].awaitPage("health", "2 versions of the code");
        replace(1, Version.CORRECTED);
        awaitProgress();
        assertThat(execute("dead-letters", "--replay", LETTERS, "--execute")).contains("replayed 1 dead letter");
        expected.merge(owner(0), OtherVersion.LARGE_CENTS, Long::sum);
        awaitProgress();
    }

    /** Replaces the first process with a version that has other stages. The second one then works alone. */
    private void startRollout(Version next) throws Exception {
        awaitProgress();
        replace(0, next);
        pods[0].awaitPage("health", "\"state\":\"WAITING\"", "\"status\":\"UP\"");
        awaitProgress();
    }

    private void skipPausedRecord(String... reason) throws Exception {
        for (Service pod : pods) {
            pod.awaitPage("health", "\"status\":\"PAUSED\"", "\"part\":\"app.abroad\"");
            pod.awaitPage("health", reason);
        }
        execute("resume", "--skip", "--console", consoles[0]);
        for (Service pod : pods) {
            pod.awaitStatus("UP");
        }
        awaitProgress();
    }

    private String execute(String... arguments) throws Exception {
        Process command = new ProcessBuilder(command(Version.CORRECTED, arguments))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        opened.add(command::destroyForcibly);
        String output = new String(command.getInputStream().readAllBytes(), UTF_8);
        assertThat(command.waitFor()).as(output).isZero();
        return output;
    }

    private void replace(int pod, Version version) throws Exception {
        pods[pod].stop();
        start(pod, version);
    }

    private void start(int pod, Version version) throws Exception {
        consoles[pod] = FreePorts.nextAddress();
        List<String> command = command(version, "--splashdam.console=" + consoles[pod]);
        pods[pod] = open(Service.start(directory.resolve("pod-" + pod), command));
    }

    private List<String> command(Version version, String... arguments) {
        List<String> command = new ArrayList<>(JavaCommand.of(FraudApplication.class.getName()));
        command.addAll(List.of(arguments));
        command.addAll(settings);
        if (version != Version.SAMPLE) {
            command.add("--spring.main.sources=" + OtherVersion.class.getName());
        }
        if (version == Version.CORRECTED) {
            command.add("--" + OtherVersion.CORRECTED + "=true");
        }
        return command;
    }

    /** Waits until the table has everything that has been paid by now. */
    private void awaitProgress() {
        long paid = sum(expected);
        await().atMost(Service.LIMIT).ignoreExceptions().until(() -> sum(rows()) > paid);
    }

    private static long sum(Map<String, Long> cents) {
        return cents.values().stream().mapToLong(Long::longValue).sum();
    }

    private Map<String, Long> rows() {
        Map<String, Long> rows = new ConcurrentHashMap<>();
        database.sql("SELECT * FROM suspects")
                .query(Spent.class)
                .list()
                .forEach(row -> rows.put(row.customer(), row.cents()));
        return rows;
    }

    private void pay(PrintStream input, Serializer<Payment> payments) {
        int card = random.nextInt(CARDS);
        var payment = new Payment(1 + random.nextInt(10_000), random.nextBoolean() ? "NO" : "BR");
        write(input, "payments", card, payments.serialize("payments", payment));
        if (!payment.country().equals("NO")) {
            expected.merge(owner(card), payment.cents(), Long::sum);
        }
    }

    private static String owner(int card) {
        return "customer-" + card % OWNERS;
    }

    private static void write(PrintStream input, String topic, int card, byte[] value) {
        input.println(topic + " " + card + " " + HexFormat.of().formatHex(value));
    }

    private static <T> Serializer<T> serializer(Class<T> type, String registry) {
        Serializer<T> serializer = avro(type).serializer();
        serializer.configure(Map.of("schema.registry.url", registry), false);
        return serializer;
    }

    /** Returns the URL of a database that both processes can reach. */
    private String startDatabase() throws Exception {
        String port = String.valueOf(FreePorts.next());
        Server server = Server.createTcpServer("-tcpPort", port).start();
        opened.add(server::stop);
        database = JdbcClient.create(new DriverManagerDataSource("jdbc:h2:mem:rolling;DB_CLOSE_DELAY=-1", "sa", ""));
        assertThat(database.sql("SELECT 1").query(Integer.class).single()).isEqualTo(1);
        return "jdbc:h2:tcp://127.0.0.1:" + port + "/mem:rolling;USER=sa";
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }
}
