package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.kafka.SpareClients.Loan;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Reads one partition of a changelog to restore a store. It reads committed records up to the last stable offset. Its
 * consumer is borrowed at the first read, because many changelogs are empty or have been applied. Owned by a stream thread.
 */
final class KafkaChangelog implements ChangelogReader {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final byte[] EMPTY = {};
    private static final int SAMPLE_FETCH_BYTES = 128 << 10;

    /** Other teams write these records, and one fetch of them can take gigabytes after decompression. */
    private static final int MAX_POLLED_ANNOUNCEMENTS = 8;

    private final ClientSettings settings;
    private final InstantSource clock;
    private final TopicPartition partition;
    private final SharedAdminClient admin;
    private final SharedClients shared;
    private final boolean isSample;
    private @Nullable Loan<Consumer<Object, Object>> loan;
    private long beginningOffset;
    private long endOffset;
    private final long deleteRetentionMs;
    private final boolean deletesOldRecords;

    KafkaChangelog(
            ClientSettings settings,
            SharedAdminClient admin,
            SharedClients shared,
            String topic,
            int number,
            Config config,
            InstantSource clock,
            boolean isSample) {
        String deleteRetention = value(config, TopicConfig.DELETE_RETENTION_MS_CONFIG);
        String cleanup = value(config, TopicConfig.CLEANUP_POLICY_CONFIG);
        this.deleteRetentionMs = deleteRetention == null ? Long.MAX_VALUE : Long.parseLong(deleteRetention);
        this.deletesOldRecords = cleanup != null && cleanup.contains(TopicConfig.CLEANUP_POLICY_DELETE);
        this.settings = settings;
        this.clock = clock;
        this.partition = new TopicPartition(topic, number);
        this.admin = admin;
        this.shared = shared;
        this.isSample = isSample;
        refresh();
        if (!settings.clients().isDefault()) {
            // As in Kafka Streams, the application's supplier is asked even if there is nothing to restore.
            consumer();
        }
    }

    private Consumer<Object, Object> consumer() {
        Loan<Consumer<Object, Object>> borrowed = loan;
        if (borrowed == null) {
            borrowed = shared.consumer(settings, consumerSettings());
            loan = borrowed;
            borrowed.client().assign(Set.of(partition));
            borrowed.client().seek(partition, beginningOffset);
        }
        return borrowed.client();
    }

    private Map<String, Object> consumerSettings() {
        Map<String, Object> ofConsumer =
                new HashMap<>(settings.consumer(ConsumerRole.RESTORE, IsolationLevel.READ_COMMITTED));
        if (isSample || settings.sharesConsumers()) {
            // A seek and the next reader wait for the fetch that the consumer has sent ahead, which may be at the end
            // of the log.
            ofConsumer.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 1);
        }
        if (isSample) {
            ofConsumer.remove(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG);
            ofConsumer.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, SAMPLE_FETCH_BYTES);
        }
        if (partition.topic().equals(ApplicationsTopic.NAME)) {
            ofConsumer.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, MAX_POLLED_ANNOUNCEMENTS);
        }
        return ofConsumer;
    }

    private static @Nullable String value(Config config, String name) {
        ConfigEntry entry = config.get(name);
        return entry == null ? null : entry.value();
    }

    @Override
    public boolean refresh() {
        beginningOffset = offset(OffsetSpec.earliest());
        endOffset = offset(OffsetSpec.latest());
        return true;
    }

    private long offset(OffsetSpec spec) {
        return admin.offsets(Set.of(KafkaOffsets.fromKafka(partition)), spec, IsolationLevel.READ_COMMITTED)
                .values()
                .iterator()
                .next();
    }

    @Override
    public long beginningOffset() {
        return beginningOffset;
    }

    @Override
    public long endOffset() {
        return endOffset;
    }

    @Override
    public long deleteRetentionMs() {
        return deleteRetentionMs;
    }

    @Override
    public boolean deletesOldRecords() {
        return deletesOldRecords;
    }

    @Override
    public long read(long fromOffset, RecordReceiver sink) {
        return read(fromOffset, Long.MAX_VALUE, sink);
    }

    @Override
    public long read(long fromOffset, long toOffset, RecordReceiver sink) {
        try {
            long next = fetch(fromOffset, toOffset, sink);
            // The readers of standby tasks stay open, but rarely need a consumer at the same time.
            if (next >= endOffset && settings.sharesConsumers()) {
                close();
            }
            return next;
        } catch (RuntimeException | Error e) {
            if (takeLoan() instanceof Loan<?> failed) {
                failed.close().run();
            }
            throw e;
        }
    }

    private long fetch(long fromOffset, long toOffset, RecordReceiver sink) {
        try {
            Consumer<Object, Object> consumer = consumer();
            if (consumer.position(partition) != fromOffset) {
                consumer.seek(partition, fromOffset);
            }
            long deadlineMs = clock.millis() + settings.timeoutMs();
            while (true) {
                ConsumerRecords<Object, Object> records = consumer.poll(POLL);
                for (ConsumerRecord<Object, Object> record : records.records(partition)) {
                    if (record.offset() < toOffset) {
                        forward(record, sink);
                    }
                }
                // The position also advances past transaction markers and aborted records.
                long position = consumer.position(partition);
                if (position > fromOffset) {
                    return Math.min(position, toOffset);
                }
                if (clock.millis() > deadlineMs) {
                    throw KafkaFailure.timeout(settings, "reading changelog " + partition + " at " + fromOffset, null);
                }
            }
        } catch (OffsetOutOfRangeException e) {
            refresh();
            if (beginningOffset <= fromOffset) {
                throw KafkaFailure.of(settings, "reading changelog " + partition, e);
            }
            return DELETED;
        } catch (KafkaException e) {
            throw KafkaFailure.of(settings, "reading changelog " + partition, e);
        }
    }

    private static void forward(ConsumerRecord<Object, Object> record, RecordReceiver sink) {
        ByteBuffer key = KafkaClients.buffer(record.key());
        @Nullable ByteBuffer value = KafkaClients.buffer(record.value());
        if (key == null) {
            ByteBuffer bytes = value == null ? ByteBuffer.allocate(0) : value;
            sink.acceptWithoutKey(
                    bytes.array(), bytes.arrayOffset() + bytes.position(), value == null ? -1 : value.remaining());
            return;
        }
        if (sink.needsHeaders()) {
            record.headers().forEach(header -> sink.acceptHeader(header.key(), header.value()));
        }
        sink.accept(
                record.timestamp(),
                key.array(),
                key.arrayOffset() + key.position(),
                key.remaining(),
                value == null ? EMPTY : value.array(),
                value == null ? 0 : value.arrayOffset() + value.position(),
                value == null ? -1 : value.remaining());
    }

    @Override
    public void close() {
        Loan<Consumer<Object, Object>> borrowed = takeLoan();
        if (borrowed != null) {
            if (settings.sharesConsumers()) {
                borrowed.client().unsubscribe();
            }
            borrowed.giveBack().run();
        }
    }

    private @Nullable Loan<Consumer<Object, Object>> takeLoan() {
        Loan<Consumer<Object, Object>> borrowed = loan;
        loan = null;
        return borrowed;
    }
}
