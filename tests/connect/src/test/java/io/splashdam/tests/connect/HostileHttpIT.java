package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.command;
import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import io.splashdam.broker.process.Soak;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Continues {@code HostileIT} of the server on the HTTP ports, which only the installation has together. */
class HostileHttpIT extends WithPlugins {
    private static final String ATTACKER = "127.0.0.2";

    @Test
    @Tag("soak")
    void bystanderSurvivesAllAttacks() throws Exception {
        int rounds = Integer.getInteger("rounds", Soak.size(10));
        assumeThatCode(() -> new ServerSocket(0, 1, InetAddress.getByName(ATTACKER)).close())
                .doesNotThrowAnyException();
        try (var run = new Run(Pattern.compile(System.getProperty("hostile.only", "")))) {
            var eve = new HostileHttp(
                    run,
                    run.login("console", "eve").from(ATTACKER),
                    run.login("connect", "eve").from(ATTACKER));
            eve.writeRecords(run.client("eve"));
            run.attack("console: groups", () -> run.commit("eve", 120));
            run.commit("alice", 3);
            for (int i = 0; i < 3; i++) {
                String group = "GET /api/groups/alice-" + i;
                eventually(() -> run.login("console", "alice").expect(200, group, ""));
            }
            long seed = Long.getLong("seed", System.nanoTime());
            for (int round = 0; round < rounds; round++) {
                eve.attackConsole();
                eve.attackConnect();
                eve.sendRandomRequests(seed + round, 3_000);
            }
        }
    }

    /** Runs a secured broker with a worker in 160 MB, and a bystander that uses both ports without any retry. */
    final class Run implements AutoCloseable {
        private final Pattern selected;
        private final Machine.Running broker;
        private final Map<String, String> urls;
        private final AtomicLong steps = new AtomicLong();
        private final CompletableFuture<Void> bystander;
        private volatile boolean isOver;

        Run(Pattern selected) throws Exception {
            this.selected = selected;
            Path data = machine.directory.resolve("data");
            command(0, "secure --data " + data);
            Files.copy(data.resolve("security/client.properties"), machine.directory.resolve("admin"));
            machine.environment.merge("SPLASHDAM_JAVA_OPTS", " -Xmx160m", String::concat);
            broker = machine.start("broker --data data --listen 127.0.0.1:0 --console 127.0.0.1:0 --connect 127.0.0.1:0"
                    + " --set console.request.timeout.ms=60000 --set log.message.timestamp.after.max.ms="
                    + Long.MAX_VALUE);
            String cluster =
                    " --command-config " + machine.directory.resolve("admin") + " --bootstrap " + broker.field("kafka");
            for (String user : List.of("eve", "alice")) {
                command(0, "users --add " + user + " --save " + machine.directory.resolve(user) + cluster);
                command(0, "acls --allow " + user + " --all --topic " + user + "* --group " + user + "*" + cluster);
                command(0, "topics --create --topic " + user + cluster);
                command(0, "topics --create --partitions 100 --topic " + user + "-wide" + cluster);
            }
            urls = Map.of("console", broker.field("console"), "connect", broker.field("connect"));
            step();
            bystander = CompletableFuture.runAsync(this::standBy, task -> new Thread(task, "bystander").start());
        }

        Map<String, Object> client(String user) throws IOException {
            var file = new Properties();
            try (var in = Files.newInputStream(machine.directory.resolve(user))) {
                file.load(in);
            }
            Map<String, Object> settings =
                    new HashMap<>(Map.of("compression.type", "gzip", "max.request.size", 20 << 20));
            file.forEach((key, value) -> settings.put(key.toString(), value));
            return settings;
        }

        RawHttp login(String port, String user) throws IOException {
            String jaas = client(user).get("sasl.jaas.config").toString();
            return new RawHttp(urls.get(port)).as(user, jaas.replaceFirst(".*password=\"?([^\";]+).*", "$1"));
        }

        /** Creates groups with 100 offsets each. */
        void commit(String user, int groups) throws Exception {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            IntStream.range(0, 100)
                    .forEach(each -> offsets.put(new TopicPartition(user + "-wide", each), new OffsetAndMetadata(0)));
            try (Admin admin = Admin.create(client(user))) {
                for (int i = 0; i < groups; i++) {
                    admin.alterConsumerGroupOffsets(user + "-" + i, offsets)
                            .all()
                            .get();
                }
            }
        }

        /** Runs an attack if it is selected, and checks the bystander and the log. */
        void attack(String name, ThrowingRunnable attack) throws IOException {
            if (selected.matcher(name).find()) {
                long startNs = System.nanoTime();
                assertThatCode(attack::run).as(name).doesNotThrowAnyException();
                awaitSteps(1);
                System.out.printf("hostile: %s: %d ms%n", name, (System.nanoTime() - startNs) / 1_000_000);
                assertThat(broker.output()
                                .lines()
                                .dropWhile(line -> !line.matches(".*(OutOfMemoryError|\tat |\\bERROR ).*"))
                                .limit(30))
                        .as("the log after " + name)
                        .isEmpty();
                assertThatCode(() -> bystander.getNow(null))
                        .as("the bystander during " + name)
                        .doesNotThrowAnyException();
            }
        }

        /** Blocks until the bystander has completed further steps, or has failed. */
        void awaitSteps(int count) {
            long until = steps.get() + count;
            eventually(
                    () -> assertThat(steps.get() >= until || bystander.isDone()).isTrue());
        }

        private void standBy() {
            while (!isOver) {
                assertThatCode(this::step).doesNotThrowAnyException();
                steps.incrementAndGet();
                // Leaves the processor to the broker.
                LockSupport.parkNanos(50_000_000);
            }
        }

        private void step() throws IOException {
            RawHttp alice = login("console", "alice");
            String text = "step " + steps;
            String written =
                    alice.expect(200, "POST /api/topics/alice/produce", "{\"value\": {\"text\": \"" + text + "\"}}");
            String offset = written.replaceFirst("(?s).*\"offset\":(\\d+).*", "$1");
            assertThat(alice.expect(200, "GET /api/topics/alice/message?offset=" + offset, ""))
                    .contains(text);
            new RawHttp(urls.get("console")).expect(200, "GET /health", "");
            for (String page : List.of("/metrics", "/api/overview", "/api/groups", "/api/errors")) {
                login("console", "admin").expect(200, "GET " + page, "");
            }
            RawHttp worker = login("connect", "admin");
            worker.expect(200, "GET /connectors", "");
            worker.expect(200, "PUT /connector-plugins/Numbers/config/validate", "{\"connector.class\": \"Numbers\"}");
        }

        @Override
        public void close() {
            isOver = true;
            bystander.join();
            System.out.println("hostile: the bystander has completed " + steps + " steps");
        }
    }
}
