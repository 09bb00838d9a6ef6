package io.splashdam.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests an extension in an instance field, where each test method has its own broker, and the methods that stop and
 * start it.
 */
@Timeout(60)
class LifecycleIT {
    @RegisterExtension
    final SplashdamExtension memory = SplashdamExtension.inMemory().topics("lines");

    @RegisterExtension
    final SplashdamExtension disk = SplashdamExtension.onDisk().topics("lines");

    @RepeatedTest(2)
    void eachMethodHasItsOwnBroker() throws Exception {
        Records.send(memory.bootstrap(), "lines", "once");

        assertThat(memory.broker().partitions().all())
                .anySatisfy(partition -> assertThat(partition.endOffset()).isEqualTo(1));
        assertThat(Records.values(memory.bootstrap(), "lines", 1)).containsExactly("once");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restartKeepsAddressAndRecords(boolean isOnDisk) throws Exception {
        SplashdamExtension splashdam = isOnDisk ? disk : memory;
        String before = splashdam.bootstrap();
        Records.send(before, "lines", "kept");

        splashdam.restart();

        assertThat(splashdam.bootstrap()).isEqualTo(before);
        assertThat(Records.values(before, "lines", 1)).containsExactly("kept");
    }

    @Test
    void producerContinuesAfterKill() throws Exception {
        try (KafkaProducer<String, String> producer = Records.producer(disk.bootstrap())) {
            producer.send(new ProducerRecord<>("lines", "before")).get(20, TimeUnit.SECONDS);
            disk.kill();
            // send() blocks until the broker is back if the producer has already discarded its metadata (KIP-899).
            FutureTask<RecordMetadata> during = new FutureTask<>(
                    () -> producer.send(new ProducerRecord<>("lines", "during")).get());
            new Thread(during, "sender").start();
            disk.start();

            assertThat(during.get(30, TimeUnit.SECONDS).offset()).isEqualTo(1);
        }
        assertThat(Records.values(disk.bootstrap(), "lines", 2)).containsExactly("before", "during");
    }

    @Test
    void stoppedBrokerRejectsCalls() {
        memory.stop();

        assertThatThrownBy(memory::client)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("start()");
    }

    @Test
    void topicsCannotBeAddedToARunningBroker() {
        assertThatThrownBy(() -> memory.topics("late"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("where the extension is declared");
    }
}
