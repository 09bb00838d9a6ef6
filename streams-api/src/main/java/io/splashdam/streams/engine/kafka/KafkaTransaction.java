package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.TopicIds;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits with the exactly-once guarantee: outputs, changelogs and offsets form one transaction of the official
 * producer.
 *
 * <p>If the response to a commit is lost, a new producer with the same transactional id completes the open transaction.
 * The offsets of the group then show whether it was committed or aborted.
 *
 * <p>A transaction begins with its first record. If a member's functions then take longer than its timeout, as when
 * many windows close at once, the same would happen in each attempt. The member therefore holds its records in memory
 * from then on, and its transactions last only as long as their commits.
 *
 * <p>A commit runs on another thread. The producer cannot send meanwhile, so the next records wait in memory
 * (docs/internals/design/commits.md).
 *
 * <p>Owned by a stream thread.
 */
final class KafkaTransaction implements OutputTransaction, SentRecords.Sender {
    private static final Logger log = LoggerFactory.getLogger(KafkaTransaction.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final long SLOW_CALL_MS = 500;

    /** Processing stops when the records that wait for a pending commit have this size. */
    private static final long MAX_WAITING_BYTES = 4 << 20;

    /** The producer's own default of {@code transaction.timeout.ms}. */
    private static final long PRODUCER_TIMEOUT_MS = 60_000;

    private final KafkaCluster cluster;
    private final ClientSettings settings;
    private final String applicationId;
    private final String transactionalId;
    private final Owner owner;
    private final Supplier<ConsumerGroupMetadata> member;
    private final SentRecords sent;
    private final long timeoutMs;
    private final TopicIds topicIds;
    private final ExecutorService committer;
    private final boolean isHoldingUntilCommit;
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final Map<TopicPartition, String> metadata = new HashMap<>();
    private Supplier<Producer<byte[], byte[]>> producerFactory;

    /** True if the producer compresses although the user has not chosen that. */
    private boolean compressesByDefault;

    private @Nullable Producer<byte[], byte[]> producer;
    private @Nullable Commit pending;
    private boolean hasBegun;

    /** The time at which the application's functions have used up the open transaction, by {@link System#nanoTime}. */
    private long timeoutNs;

    private boolean isCommitting;

    /** True if the offsets of this commit differ from those of the last one. */
    private boolean hasNewOffsets;

    /** Describes who commits, which determines what a failed commit means. */
    enum Owner {
        /** The only instance of an application. It stops if it is fenced. */
        STANDALONE,
        /** A member of a group, which joins again if it is fenced. */
        MEMBER,
        /** One of several instances with the same transactional id, which waits for its next election if it is fenced. */
        ELECTED
    }

    KafkaTransaction(
            KafkaCluster cluster, ClientSettings settings, String applicationId, String transactionalId, Owner owner) {
        this(
                cluster,
                settings,
                applicationId,
                transactionalId,
                owner,
                () -> settings.clients().producer(settings.producer(transactionalId)),
                () -> new ConsumerGroupMetadata(applicationId));
    }

    /**
     * Creates a transaction.
     *
     * @param producerFactory creates a producer with the transactional id
     * @param member returns the current metadata of the group member that commits
     */
    KafkaTransaction(
            KafkaCluster cluster,
            ClientSettings settings,
            String applicationId,
            String transactionalId,
            Owner owner,
            Supplier<Producer<byte[], byte[]>> producerFactory,
            Supplier<ConsumerGroupMetadata> member) {
        this.sent = new SentRecords(cluster, settings, this);
        this.isHoldingUntilCommit = cluster.slowTransactionalIds().contains(transactionalId);
        this.topicIds = new TopicIds(cluster);
        this.committer = Executors.newSingleThreadExecutor(work -> new Thread(work, transactionalId + "-commit"));
        this.timeoutMs = owner == Owner.MEMBER
                ? settings.transactionTimeoutMs()
                : settings.transactionTimeoutMs(PRODUCER_TIMEOUT_MS);
        this.owner = owner;
        this.producerFactory = producerFactory;
        this.member = member;
        this.cluster = cluster;
        this.settings = settings;
        this.applicationId = applicationId;
        this.transactionalId = transactionalId;
    }

    /** A broker would convert the batches for a topic that has a {@code compression.type} of its own. */
    @Override
    public void preferCompression(String topic) {
        ConfigEntry ofTopic = cluster.configIfAllowed(topic).get(TopicConfig.COMPRESSION_TYPE_CONFIG);
        if (!settings.hasCompressionType()
                && (ofTopic == null || "producer".equals(ofTopic.value()))
                && !cluster.uncompressedTransactionalIds().contains(transactionalId)) {
            compressesByDefault = true;
            producerFactory = () -> settings.clients().producer(settings.compressingProducer(transactionalId));
        }
    }

    /** Creates the producer and ends an open transaction of an earlier producer with the same transactional id. */
    @Override
    public void open() {
        Producer<byte[], byte[]> opened = producerFactory.get();
        producer = opened;
        hasBegun = false;
        try {
            opened.initTransactions();
        } catch (KafkaException e) {
            // Another instance may be fencing this id at the same time.
            if (owner != Owner.STANDALONE && !(e instanceof TimeoutException)) {
                throw convert(e);
            }
            throw KafkaFailure.of(settings, "initializing transactional.id " + transactionalId, e);
        }
    }

    @Override
    public Producer<byte[], byte[]> producer() {
        Producer<byte[], byte[]> open = producer;
        if (open == null) {
            throw new IllegalStateException("Expected transaction " + transactionalId + " to be open, but it is not");
        }
        return open;
    }

    @Override
    public TopicOutput topic(String topic) {
        return sent.topic(topic);
    }

    @Override
    public boolean writesWithoutCommit() {
        return false;
    }

    @Override
    public boolean isHolding() {
        if (pending != null && sent.heldBytes() > MAX_WAITING_BYTES) {
            settle();
        }
        return pending != null || isHoldingUntilCommit;
    }

    /** Waits for a pending commit. Its result is reported by {@link PendingCommit#await}, as usual. */
    void settle() {
        if (pending != null) {
            pending.settle();
        }
    }

    /** Begins a transaction if none is open. */
    @Override
    public void beforeSend() {
        if (!hasBegun) {
            try {
                producer().beginTransaction();
            } catch (KafkaException e) {
                throw convert(e);
            }
            hasBegun = true;
            timeoutNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        }
    }

    @Override
    public RuntimeException convert(Exception failure) {
        if (!isCommitting) {
            holdIfTimedOut();
        }
        if (compressesByDefault && KafkaFailure.isTooLarge(failure)) {
            // Compression adds a few bytes to a record that is compressed already.
            cluster.uncompressedTransactionalIds().add(transactionalId);
            return new CommitFailure(
                    "a record is too large in compressed form, so " + transactionalId
                            + " continues without compression",
                    failure);
        }
        if (owner != Owner.STANDALONE) {
            return KafkaFailure.ofMember(settings, transactionalId, failure);
        }
        if (hasTimedOut() && KafkaFailure.isFenced(failure)) {
            // A new producer would fence an instance that has taken over meanwhile.
            return new LogAccessFailure(
                    "A transaction of " + transactionalId + " was aborted after it had taken longer than"
                            + " transaction.timeout.ms (" + timeoutMs + " ms). Increase"
                            + " producer.transaction.timeout.ms, or use exchange=packed, which continues in this case",
                    failure);
        }
        return KafkaFailure.ofWrite(settings, transactionalId, failure);
    }

    private boolean hasTimedOut() {
        return hasBegun && System.nanoTime() - timeoutNs > 0;
    }

    private void holdIfTimedOut() {
        if (owner != Owner.STANDALONE
                && hasTimedOut()
                && cluster.slowTransactionalIds().add(transactionalId)) {
            log.warn(
                    "Processing has taken longer than transaction.timeout.ms ({} ms). From now on, {} keeps its"
                            + " records in memory until it commits. Increase the timeout to avoid this",
                    timeoutMs,
                    transactionalId);
        }
    }

    @Override
    public void offsets(Map<TopicPartition, Long> nextOffsets) {
        offsets.putAll(nextOffsets);
        hasNewOffsets |= !nextOffsets.isEmpty();
    }

    @Override
    public void unchangedOffsets(Map<TopicPartition, Long> same) {
        offsets.putAll(same);
    }

    @Override
    public long offsetRenewalMs() {
        return KafkaOffsets.RENEWAL_MS;
    }

    @Override
    public void offsetMetadata(Map<TopicPartition, String> ofOffsets) {
        metadata.putAll(ofOffsets);
    }

    /**
     * Counts only held records, because the producer sends on its own and limits its buffer by {@code buffer.memory}.
     */
    @Override
    public long bufferedBytes() {
        // After a failed commit, the thread must come to its result soon.
        return isHoldingUntilCommit || (pending != null && pending.failure != null) ? sent.heldBytes() : 0;
    }

    @Override
    public Map<TopicPartition, Long> sendUncommitted() {
        sent.sendHeld();
        try {
            producer().flush();
        } catch (KafkaException e) {
            throw convert(e);
        }
        sent.handleFailures();
        return sent.ends();
    }

    @Override
    public Map<TopicPartition, Long> commit() {
        return isEmpty() ? Map.of() : beginCommit(() -> {}).await();
    }

    private boolean isEmpty() {
        return offsets.isEmpty() && !hasBegun && sent.heldBytes() == 0;
    }

    @Override
    public PendingCommit beginCommit(Runnable onCompletion) {
        if (isEmpty()) {
            return OutputTransaction.super.beginCommit(onCompletion);
        }
        holdIfTimedOut();
        isCommitting = true;
        sent.sendHeld();
        sent.handleFailures();
        beforeSend();
        offsets.keySet().forEach(partition -> topicIds.remember(partition.topic()));
        pending = new Commit(producer(), onCompletion);
        return pending;
    }

    /** Only the calls of the producer run on the other thread. A failed commit stays pending until {@link #abort}. */
    private final class Commit implements PendingCommit {
        private final long slowNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SLOW_CALL_MS);
        private final CompletableFuture<?> offsetsSent;
        private final CompletableFuture<?> ended;
        private @Nullable Map<TopicPartition, Long> ends;
        private @Nullable RuntimeException failure;

        Commit(Producer<byte[], byte[]> open, Runnable onCompletion) {
            var next = KafkaOffsets.of(offsets, metadata);
            ConsumerGroupMetadata group = member.get();
            // The producer can send EndTxn ahead of the last records (docs/reference/compatibility.md). That cannot
            // happen
            // after a call that has waited for its sender thread, as both of these do.
            offsetsSent = CompletableFuture.runAsync(
                    next.isEmpty() ? open::flush : () -> open.sendOffsetsToTransaction(next, group), committer);
            ended = offsetsSent.thenRunAsync(open::commitTransaction, committer);
            var _ = ended.whenComplete((done, cause) -> onCompletion.run());
        }

        /** A slow commit counts too, because only {@link #await} finds out whether it can ever end. */
        @Override
        public boolean isComplete() {
            return ended.isDone() || System.nanoTime() - slowNs > 0;
        }

        @Override
        public Map<TopicPartition, Long> await() {
            settle();
            if (failure != null) {
                throw failure;
            }
            return Objects.requireNonNull(ends);
        }

        void settle() {
            if (ends != null || failure != null) {
                return;
            }
            try {
                awaitResult();
                ends = sent.ends();
                clear();
            } catch (RuntimeException e) {
                failure = e;
            }
        }

        private void awaitResult() {
            try {
                while (!hasEnded(ended)) {
                    if (!offsetsSent.isDone()) {
                        checkTopicIds();
                    }
                    if (sent.hasOutdatedLimits()) {
                        // See ExpectedRefusals.needsOwnBatch.
                        throw new TimeoutException("max.message.bytes of a topic has changed");
                    }
                }
            } catch (KafkaException e) {
                sent.handleRefusals();
                resolveLostResponse(e);
            }
        }
    }

    /**
     * The producer of kafka-clients 4.4 repeats the request with the old id of a topic that has been created again,
     * until {@code max.block.ms} has passed.
     */
    private void checkTopicIds() {
        for (String topic : topicIds.topics()) {
            if (topicIds.isCreatedAgain(topic)) {
                // An abort would wait behind the request.
                producer().close(Duration.ZERO);
                throw KafkaFailure.createdAgain(topic);
            }
        }
    }

    private static boolean hasEnded(Future<?> call) {
        try {
            call.get(SLOW_CALL_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (java.util.concurrent.TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private void clear() {
        sent.clear();
        offsets.clear();
        metadata.clear();
        hasNewOffsets = false;
        hasBegun = false;
        pending = null;
        isCommitting = false;
    }

    /**
     * Determines whether a commit has succeeded although its response was lost. Returns if it has, and throws an
     * exception otherwise.
     *
     * <p>A commit with unchanged offsets cannot be identified by them, so it is treated as failed. No record is
     * processed twice in this case, and the changelogs show whether the other writes took place.
     */
    private void resolveLostResponse(KafkaException failure) {
        RuntimeException meaning = convert(failure);
        if (!(meaning instanceof CommitFailure)) {
            throw meaning;
        }
        // Closing with a timeout would wait for the response.
        producer().close(Duration.ZERO);
        // A new producer would fence an instance that has taken over, whose commits this one has not seen.
        // In a group, another member may have committed the same offsets.
        if (!hasNewOffsets || owner != Owner.STANDALONE) {
            throw meaning;
        }
        log.warn("{}. Checking whether the commit succeeded", meaning.getMessage());
        open();
        CommitOutcome outcome =
                CommitOutcome.of(offsets, cluster.offsetsOf(applicationId).awaitStable(offsets.keySet()));
        log.warn("The result of the interrupted commit of {} is {}", transactionalId, outcome);
        if (outcome == CommitOutcome.ABORTED) {
            throw meaning;
        }
    }

    @Override
    public void abort() {
        Producer<byte[], byte[]> open = producer;
        if (open != null && hasBegun) {
            try {
                open.abortTransaction();
            } catch (KafkaException | IllegalStateException e) {
                log.info(
                        "The transaction of {} could not be aborted ({}). The next producer with this id aborts it",
                        transactionalId,
                        e.getMessage());
            }
        }
        sent.discardHeld();
        clear();
    }

    @Override
    public void close() {
        Producer<byte[], byte[]> open = producer;
        producer = null;
        committer.shutdownNow();
        if (open != null) {
            open.close(CLOSE_TIMEOUT);
        }
    }
}
