package io.splashdam.server.unruly;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Opens more connections than the process has file descriptors. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
@Tag("soak")
class ManyConnectionsIT {
    private static final int PARTITIONS = 60;

    @TempDir
    Path directory;

    @Test
    void logFilesCanBeOpenedDespiteTooManyConnections() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try (LimitedBroker broker = LimitedBroker.start(directory, "-n 300", "journal.bytes=8mb");
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
                var producer = producer(broker)) {
            admin.createTopics(List.of(new NewTopic("t", PARTITIONS, (short) 1)))
                    .all()
                    .get(60, TimeUnit.SECONDS);
            send(producer, 0);
            for (int i = 0; i < 400; i++) {
                idle.add(connect(broker.port()));
            }
            for (int partition = 0; partition < PARTITIONS; partition++) {
                send(producer, partition);
            }
            for (Socket each : idle) {
                each.close();
            }
            try (var late = producer(broker)) {
                send(late, 0);
            }
            assertThat(broker.output())
                    .contains("hardly any file descriptors left")
                    .doesNotContain("ERROR", "Too many open files");
            assertThat(broker.output().lines().count()).isLessThan(60);
        }
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress("127.0.0.1", port), 10_000);
        return socket;
    }

    private static void send(KafkaProducer<String, String> producer, int partition) throws Exception {
        producer.send(new ProducerRecord<>("t", partition, null, "v")).get(60, TimeUnit.SECONDS);
    }

    private static KafkaProducer<String, String> producer(LimitedBroker broker) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap()), new StringSerializer(), new StringSerializer());
    }
}
