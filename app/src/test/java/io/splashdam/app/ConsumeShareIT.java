package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.shell.ExitCode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code consume --share} against a broker in this JVM. */
@Timeout(60)
class ConsumeShareIT {
    private static TestBroker broker;

    @BeforeAll
    static void startBroker() {
        broker = TestBroker.start();
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @Test
    void eachRecordIsPrintedByOneRunOnly() throws Exception {
        broker.withInput("a\nb\nc\nd\n", "produce -t jobs");

        assertThat(broker.json("consume -t jobs --share workers --from-beginning -n 1")
                        .get("delivery_count")
                        .asInt())
                .isEqualTo(1);
        assertThat(broker.run("consume -t jobs --share workers -n 2").out()).isEqualTo("b\nc\n");
        assertThat(broker.run("consume -t jobs --share workers --exit-at-end").out())
                .isEqualTo("d\n");
    }

    @Test
    void theLastLineShowsTheLagAndTheExhaustedRecords() {
        broker.withInput("short\n12345678\n12345678\n", "produce -t sums");
        broker.run("configs --alter --group strict --add-config share.delivery.count.limit=2");
        broker.run("consume -t sums --share strict --from-beginning --value-format long -n 1");
        broker.run("consume -t sums --share strict --value-format long -n 1");

        CommandRun third = broker.run("consume -t sums --share strict -n 1");

        assertThat(third.out()).isEqualTo("12345678\n");
        assertThat(third.err()).contains("other members 0, lag 1, records that have used up their deliveries 1");
    }

    @Test
    void exitAtEndDoesNotWaitUntilNewRecordsStopArriving() throws Exception {
        broker.withInput("old\n", "produce -t busy");
        var hasEnded = new AtomicBoolean();
        var writer = CompletableFuture.runAsync(() -> {
            Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrap(), "linger.ms", 0);
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                while (!hasEnded.get()) {
                    var _ = producer.send(new ProducerRecord<>("busy", "new"));
                    producer.flush();
                }
            }
        });

        try {
            assertThat(broker.run("consume -t busy --share tireless --from-beginning -e")
                            .out())
                    .startsWith("old\n");
        } finally {
            hasEnded.set(true);
        }
        writer.get();
    }

    @Test
    void aNewGroupReadsCommittedRecordsAndKeepsItsLevel() {
        broker.withInput("a\n", "produce -t results");
        broker.run("consume -t results --share readers --from-beginning -n 1");

        CommandRun other = broker.run("consume -t results --share readers --isolation-level read_uncommitted -e");

        assertThat(other.exitCode()).isEqualTo(2);
        assertThat(other.err()).contains("share.isolation.level=read_committed");
        String remedy = other.err().replaceAll("(?s).*`splashdam (.*)`.*", "$1");
        assertThat(broker.run(remedy).exitCode()).isZero();
        assertThat(broker.run("consume -t results --share readers --isolation-level read_uncommitted -e")
                        .exitCode())
                .isZero();
    }

    @Test
    void anUnreadableRecordStaysInTheQueue() {
        broker.withInput("12345678\nshort\n", "produce -t numbers");

        assertThat(broker.run("consume -t numbers --share adders --from-beginning --value-format long -e")
                        .exitCode())
                .isEqualTo(1);

        assertThat(broker.run("consume -t numbers --share adders -e").out()).isEqualTo("short\n");
    }

    @Test
    void mistakesAreNamed() {
        broker.withInput("a\n", "produce -t orders");
        broker.run("consume -t orders --group audit --from-beginning -n 1");

        assertThat(broker.run("consume -t nowhere --share workers").exitCode()).isEqualTo(ExitCode.NOT_FOUND.number());
        assertThat(broker.run("consume -t orders --share workers --offset -1").err())
                .contains("groups --reset-offsets");
        assertThat(broker.run("consume -t orders --share audit -n 1").err()).contains("not a share group");
        assertThat(broker.run("configs --describe --group audit").out()).doesNotContain("share.isolation.level");
    }
}
