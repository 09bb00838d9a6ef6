package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.kafka.SpareClients.Loan;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Commits with the at-least-once guarantee. Outputs and changelogs are sent as they are produced. The offsets are
 * committed once all of them are acknowledged. After a failure between both steps, the same records are processed
 * again.
 *
 * <p>Owned by a stream thread.
 */
final class KafkaAtLeastOnce implements OutputTransaction, SentRecords.Sender {
    private final ClientSettings settings;
    private final String applicationId;
    private final Consumer<Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata>> commit;
    private final SentRecords sent;
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final Map<TopicPartition, String> metadata = new HashMap<>();
    private final Supplier<Loan<Producer<byte[], byte[]>>> lender;
    private @Nullable Loan<Producer<byte[], byte[]>> loan;

    /** False while the producer may have records that have failed or are on their way. */
    private boolean isSettled = true;

    KafkaAtLeastOnce(KafkaCluster cluster, ClientSettings settings, String applicationId) {
        this(
                cluster,
                settings,
                applicationId,
                cluster.offsetsOf(applicationId)::commit,
                () -> cluster.shared().producer(settings));
    }

    /** Creates a commit that stores the offsets by calling {@code commit}. */
    KafkaAtLeastOnce(
            KafkaCluster cluster,
            ClientSettings settings,
            String applicationId,
            Consumer<Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata>> commit) {
        this(cluster, settings, applicationId, commit, () -> SharedClients.ownProducer(settings));
    }

    private KafkaAtLeastOnce(
            KafkaCluster cluster,
            ClientSettings settings,
            String applicationId,
            Consumer<Map<org.apache.kafka.common.TopicPartition, OffsetAndMetadata>> commit,
            Supplier<Loan<Producer<byte[], byte[]>>> lender) {
        this.lender = lender;
        this.commit = commit;
        this.sent = new SentRecords(cluster, settings, this);
        this.settings = settings;
        this.applicationId = applicationId;
    }

    @Override
    public TopicOutput topic(String topic) {
        return sent.topic(topic);
    }

    /** Returns true, because the producer sends its records at the latest when it is closed. */
    @Override
    public boolean writesWithoutCommit() {
        return true;
    }

    @Override
    public Producer<byte[], byte[]> producer() {
        Loan<Producer<byte[], byte[]>> borrowed = loan;
        if (borrowed == null) {
            borrowed = lender.get();
            loan = borrowed;
        }
        isSettled = false;
        return borrowed.client();
    }

    @Override
    public RuntimeException convert(Exception failure) {
        return KafkaFailure.ofWrite(settings, applicationId, failure);
    }

    @Override
    public void offsets(Map<TopicPartition, Long> nextOffsets) {
        offsets.putAll(nextOffsets);
    }

    @Override
    public long offsetRenewalMs() {
        return KafkaOffsets.RENEWAL_MS;
    }

    @Override
    public void offsetMetadata(Map<TopicPartition, String> ofOffsets) {
        metadata.putAll(ofOffsets);
    }

    /** Returns 0, because the producer sends records on its own and limits its buffer by {@code buffer.memory}. */
    @Override
    public long bufferedBytes() {
        return 0;
    }

    @Override
    public Map<TopicPartition, Long> commit() {
        do {
            flush();
        } while (sent.handleRefusals());
        sent.handleFailures();
        isSettled = true;
        Map<TopicPartition, Long> ends = sent.ends();
        if (!offsets.isEmpty()) {
            commitOffsets();
        }
        abort();
        return ends;
    }

    private void flush() {
        try {
            producer().flush();
        } catch (KafkaException e) {
            throw convert(e);
        }
    }

    private void commitOffsets() {
        try {
            commit.accept(KafkaOffsets.of(offsets, metadata));
        } catch (KafkaException e) {
            throw KafkaFailure.ofMember(settings, applicationId, e);
        }
    }

    @Override
    public void abort() {
        sent.clear();
        offsets.clear();
        metadata.clear();
    }

    @Override
    public void close() {
        Loan<Producer<byte[], byte[]>> borrowed = loan;
        loan = null;
        if (borrowed != null) {
            (isSettled ? borrowed.giveBack() : borrowed.close()).run();
        }
    }
}
