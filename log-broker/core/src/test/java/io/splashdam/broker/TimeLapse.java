package io.splashdam.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.record.BatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** Lets time pass for the data directory of a stopped broker. */
public final class TimeLapse {
    private static final String CONTROL = "time-lapse";
    private static final Map<String, String> FREQUENT_CHECKS = Map.of(
            "offsets.retention.check.interval.ms",
            "20",
            "log.retention.check.interval.ms",
            "20",
            "log.cleaner.backoff.ms",
            "20",
            "transaction.remove.expired.transaction.cleanup.interval.ms",
            "20",
            "log.segment.delete.delay.ms",
            "0");

    private TimeLapse() {}

    /**
     * Runs a broker whose clock is ahead by more than a week, until the offset of an ordinary group and an ordinary record
     * have expired, and the log cleaner has come to rest.
     */
    public static void pass(Path data, Duration time) throws IOException {
        try (Splashdam now = Splashdam.open(data)) {
            LocalClient client = Broker.of(now).client();
            client.createTopicIfAbsent(CONTROL, 1, Map.of());
            client.append(CONTROL, 0, batch("key", "value"));
            client.groupOffsets()
                    .commit(CONTROL, Map.of(new TopicPartition(CONTROL, 0), 0L))
                    .join();
        }
        Clock later = Clock.offset(Clock.systemUTC(), time);
        try (Broker broker = Broker.start(
                BrokerConfig.of(FREQUENT_CHECKS), new FileDisk(data), Broker.Threads.OWN, later, new Random())) {
            LocalClient client = broker.client();
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(client.groupOffsets().committed(CONTROL).join()).isEmpty();
                assertThat(client.beginningOffset(CONTROL, 0)).isEqualTo(client.endOffset(CONTROL, 0));
            });
            // A log stays dirty if a transaction ends in its active segment, so only the progress of the cleaner can be
            // awaited.
            AtomicLong before = new AtomicLong();
            await().atMost(Duration.ofMinutes(1)).during(Duration.ofMillis(500)).until(() -> {
                long cleaned = broker.directory().logs().stream()
                        .mapToLong(PartitionLog::cleanedTo)
                        .sum();
                return before.getAndSet(cleaned) == cleaned;
            });
        }
    }

    static ByteBuffer batch(String key, String value) {
        BatchBuilder builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(8_192));
        builder.append(System.currentTimeMillis(), key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
        return builder.build();
    }
}
