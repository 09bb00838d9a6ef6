package io.splashdam.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.runtime.SourceBatch;
import io.splashdam.record.BatchBuilder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.WakeupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaSourceTest {
    private static final TopicPartition IN = new TopicPartition("in", 0);

    @TempDir
    Path temp;

    /** Otherwise stream time could advance without these records, and they would be late. */
    @Test
    void aPartitionThatIsHeldIsNotAtItsEndWhenSomethingHasCome() {
        try (Splashdam splashdam = Splashdam.open(temp)) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            ClientSettings settings = ClientSettings.of(splashdam.listen(0), Map.of());
            try (KafkaSource source =
                    new KafkaSource(settings, IsolationLevel.READ_COMMITTED, InstantSource.system())) {
                source.assign(IN, 0);
                while (!source.isAtEnd(IN)) {
                    source.poll(100);
                }
                source.pause(Set.of(IN));
                append(splashdam);
                assertThat(source.poll(0)).isNull();
                assertThat(source.isAtEnd(IN)).isFalse();
            }
        }
    }

    private static void append(Splashdam splashdam) {
        BatchBuilder batch = new BatchBuilder(1 << 10);
        batch.begin(ByteBuffer.allocate(1 << 10));
        batch.append(1L, null, new byte[] {1});
        splashdam.client().append("in", 0, batch.build());
    }

    /** Each response to a {@code mapAsync} call wakes the thread, whatever it waits for. */
    @Test
    void isWokenUpWhileItLooksForTheNearerEndOfTheLog() {
        AtomicInteger asked = new AtomicInteger();
        try (Splashdam splashdam = Splashdam.open(temp)) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            ClientSettings settings = ClientSettings.of(splashdam.listen(0), Map.of());
            try (KafkaSource source = new KafkaSource(settings, IsolationLevel.READ_COMMITTED, InstantSource.system()) {
                @Override
                KafkaConsumer<Object, Object> create() {
                    return new KafkaConsumer<>(settings.mainConsumer(isolation)) {
                        @Override
                        public Map<org.apache.kafka.common.TopicPartition, Long> beginningOffsets(
                                Collection<org.apache.kafka.common.TopicPartition> partitions) {
                            if (asked.incrementAndGet() == 1) {
                                throw new WakeupException();
                            }
                            return super.beginningOffsets(partitions);
                        }
                    };
                }
            }) {
                // The log ends at offset 0.
                source.assign(IN, 7);
                while (asked.get() < 2) {
                    assertThat(source.poll(100)).isNull();
                }
                append(splashdam);
                SourceBatch read = source.poll(100);
                while (read == null) {
                    read = source.poll(100);
                }
                assertThat(read.nextOffset()).isEqualTo(1);
            }
        }
    }
}
