package io.splashdam.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.server.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.awaitility.Awaitility;

/**
 * Runs a broker in a JVM with the default heap, and a bystander that logs in, produces and commits without any retry.
 * The user eve may use the topics, groups and transactional ids that begin with her name. The user nobody has no ACLs.
 */
public final class HostileRun implements AutoCloseable {
    private static final String OWN = "alice-own";
    private static final Duration MAX_STEP = Duration.ofSeconds(15);
    private static final Pattern READY = Pattern.compile("(?m)^ready (\\S+)\\R");

    private final Path output;
    private final Process process;
    private final String bootstrap;
    private final String[] otherPorts;
    private final AtomicLong steps = new AtomicLong();
    private final AtomicLong slowestStepMs = new AtomicLong();
    private final CompletableFuture<Void> bystander;
    private volatile boolean isOver;

    /** An attack, which may fail with an I/O error if the broker closes its connection. */
    interface Attack {
        void run() throws Exception;
    }

    /** The main method of the child process. The arguments are the directory and the settings. */
    public static void main(String[] args) throws Exception {
        Splashdam splashdam = Splashdam.open(
                Path.of(args[0]),
                Arrays.stream(args)
                        .skip(1)
                        .map(each -> each.split("=", 2))
                        .collect(Collectors.toMap(each -> each[0], each -> each[1])));
        splashdam.client().createTopic(OWN, 1, Map.of("retention.bytes", "0", "segment.bytes", "8000000"));
        splashdam.client().createTopic(HostileFrames.TOPIC, 4, Map.of());
        splashdam.client().createTopic(HostileClient.CONVERTING_TOPIC, 1, Map.of("compression.type", "uncompressed"));
        for (String type : List.of("TOPIC", "GROUP", "TRANSACTIONAL_ID")) {
            SecurityFixtures.addAcls(
                    Broker.of(splashdam),
                    "ALLOW alice ALL " + type + " alice*",
                    "ALLOW eve ALL " + type + " " + HostileState.PREFIX + "*",
                    "ALLOW eve READ " + type + " eve*",
                    "ALLOW eve WRITE " + type + " eve*",
                    "ALLOW eve DESCRIBE_CONFIGS " + type + " eve*");
        }
        System.out.println("ready " + splashdam.listen(0));
        // Ends with the test's process.
        System.in.read();
        Runtime.getRuntime().halt(0);
    }

    /**
     * Starts the broker and the bystander.
     *
     * @param otherPorts further addresses at which the bystander logs in
     */
    public HostileRun(Path directory, Map<String, String> further, String... otherPorts) throws Exception {
        this.otherPorts = otherPorts;
        Map<String, String> settings = SecurityFixtures.brokerSettings();
        settings.put("sasl.jaas.config", SecurityFixtures.jaas("root", List.of("root", "alice", "eve", "nobody")));
        settings.put("journal.bytes", "8mb");
        settings.put("console.listener", "127.0.0.1:0");
        settings.put("offsets.topic.num.partitions", "2");
        settings.put("transaction.state.log.num.partitions", "2");
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.putAll(further);
        List<String> command = JavaCommand.of(
                "-Xmx160m", "-Dio.netty.leakDetection.level=disabled", HostileRun.class, directory.resolve("data"));
        settings.forEach((key, value) -> command.add(key + "=" + value));
        output = directory.resolve("output");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            bootstrap = awaitReady();
            Awaitility.await().pollInterval(Duration.ofMillis(20)).untilAsserted(this::step);
        } catch (Exception | AssertionError failed) {
            process.destroyForcibly();
            throw failed;
        }
        bystander = CompletableFuture.runAsync(this::standBy, task -> new Thread(task, "bystander").start());
    }

    private String awaitReady() throws Exception {
        while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
            var ready = READY.matcher(Files.readString(output));
            if (ready.find()) {
                return ready.group(1);
            }
        }
        throw new IOException("Expected the broker to become ready, but it wrote:\n" + Files.readString(output));
    }

    public String bootstrap() {
        return bootstrap;
    }

    Uuid topicId() {
        try (RawClient eve = new RawClient(bootstrap).as("eve")) {
            return eve.ask(new MetadataRequestData().setTopics(null), 12, MetadataResponseData.class)
                    .topics()
                    .find(HostileFrames.TOPIC)
                    .topicId();
        }
    }

    /** Runs an attack, and checks the bystander and the broker's log. */
    void attack(String name, Attack attack) throws Exception {
        long startNs = System.nanoTime();
        slowestStepMs.set(0);
        String outcome = "served";
        try {
            attack.run();
        } catch (IOException closed) {
            outcome = closed.getClass().getSimpleName();
        }
        awaitSteps(1);
        System.out.printf(
                "hostile: %s: %s after %d ms; the bystander's slowest step took %d ms%n",
                name, outcome, (System.nanoTime() - startNs) / 1_000_000, slowestStepMs.get());
        assertThat(Files.readString(output)
                        .lines()
                        .dropWhile(line -> !isFault(line))
                        .limit(30))
                .as("the broker's log after " + name)
                .isEmpty();
        assertThat(bystander.isDone())
                .as("the bystander has failed during " + name)
                .isFalse();
        assertThat(outcome).as(name).doesNotContain("Timeout");
    }

    private static boolean isFault(String line) {
        return line.contains("OutOfMemoryError") || line.contains("\tat ") || line.contains(" ERROR ");
    }

    /** Blocks until the bystander has completed further steps, or has failed. */
    void awaitSteps(int count) {
        long until = steps.get() + count;
        while (steps.get() < until && !bystander.isDone()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    private void standBy() {
        while (!isOver) {
            long startNs = System.nanoTime();
            step();
            Duration took = Duration.ofNanos(System.nanoTime() - startNs);
            slowestStepMs.accumulateAndGet(took.toMillis(), Math::max);
            assertThat(took).isLessThan(MAX_STEP);
            steps.incrementAndGet();
            // Leaves the processor to the broker.
            LockSupport.parkNanos(10_000_000);
        }
    }

    private void step() {
        for (String address : otherPorts) {
            new RawClient(address).as("alice").close();
        }
        try (RawClient alice = new RawClient(bootstrap).as("alice")) {
            var records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[100_000]));
            var produced = alice.ask(HostileClient.produce(OWN, records, 1), 9, ProduceResponseData.class);
            assertThat(produced.responses()
                            .iterator()
                            .next()
                            .partitionResponses()
                            .get(0)
                            .errorCode())
                    .isZero();
            alice.ask(new FindCoordinatorRequestData().setKey(OWN), 3, FindCoordinatorResponseData.class);
            var offsets = new OffsetCommitRequestTopic()
                    .setName(OWN)
                    .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(steps.get())));
            var committed = alice.ask(
                    new OffsetCommitRequestData().setGroupId(OWN).setTopics(List.of(offsets)),
                    8,
                    OffsetCommitResponseData.class);
            assertThat(committed.topics().get(0).partitions().get(0).errorCode())
                    .isZero();
        }
    }

    @Override
    public void close() {
        isOver = true;
        try {
            bystander.join();
            System.out.println("hostile: the bystander has completed " + steps + " steps");
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }
}
