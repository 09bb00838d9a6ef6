package io.splashdam.perf.kafka.soak;

import io.splashdam.shell.WireProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Creates things that live briefly and never return: topics, producers, transactional ids, groups and connections. */
record Visitors(Clients clients, Workers workers) {
    /** A permanent topic, whose partitions keep the state of each producer until it expires. */
    static final String TOPIC = "soak-visits";

    private static final long VISIT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CONNECTION_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int RECORDS = 30;

    void start() {
        workers.start("the short-lived clients", () -> {
            try (Admin admin = clients.admin()) {
                for (long number = 0; workers.awaitTime(System.nanoTime() + VISIT_INTERVAL_NS); number++) {
                    visit(admin, number);
                }
            }
        });
        workers.start("the short-lived connections", () -> {
            while (workers.awaitTime(System.nanoTime() + CONNECTION_INTERVAL_NS)) {
                connect(URI.create("kafka://" + clients.bootstrap()));
            }
        });
    }

    private void visit(Admin admin, long number) throws InterruptedException, ExecutionException {
        String name = "soak-visit-" + number;
        admin.createTopics(List.of(new NewTopic(name, Flow.PARTITIONS, (short) 1)))
                .all()
                .get();
        produce(name, number % 2 == 0);
        consume(name, number / 2 % 2 == 0 ? "classic" : "consumer");
        admin.deleteTopics(List.of(name)).all().get();
    }

    private void produce(String name, boolean isTransactional) throws InterruptedException, ExecutionException {
        try (var producer = clients.producer(isTransactional ? Map.of("transactional.id", name) : Map.of())) {
            if (isTransactional) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            for (String topic : List.of(name, TOPIC)) {
                FlowProducer.send(producer, new Flow(topic, RECORDS, 0, System.currentTimeMillis()), 0, RECORDS);
            }
            if (isTransactional) {
                producer.commitTransaction();
            }
        }
    }

    private void consume(String name, String protocol) {
        Check check = new SequenceCheck();
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MixedLoad.TIMEOUT_MS);
        try (var consumer = clients.consumer(Map.of("group.id", name, "group.protocol", protocol))) {
            consumer.subscribe(List.of(name));
            while (check.accounted() < RECORDS) {
                consumer.poll(Duration.ofSeconds(1)).forEach(check::accept);
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IllegalStateException(
                            "Expected " + RECORDS + " records in " + name + ", but got " + check.accounted());
                }
            }
            consumer.commitSync();
        }
    }

    /** Opens one connection that sends a request, and one that is reset in the middle of a request. */
    private static void connect(URI broker) throws IOException {
        InetAddress host = InetAddress.getByName(broker.getHost());
        try (var probe = WireProbe.connect(host, broker.getPort(), MixedLoad.TIMEOUT_MS)) {
            probe.metadata();
        }
        try (var socket = new Socket(host, broker.getPort())) {
            socket.setSoLinger(true, 0);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(100).putInt(10_000).array());
        }
    }
}
