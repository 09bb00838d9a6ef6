package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.OutOfRangePolicy;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.log.TopicIds;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.errors.StreamsException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the assigned partitions with the official consumer. Owned by a stream thread, except {@link #wakeup}, which any
 * thread may call.
 */
class KafkaSource implements RecordSource {
    private static final Logger log = LoggerFactory.getLogger(KafkaSource.class);
    private static final long OTHER_MEMBERS_PAUSE_NS = 2_000_000_000;
    private static final long MAX_POSTPONED_MS = 100;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    // The consumer has no group to leave.
    private static final Duration CLOSE_TIMEOUT = Duration.ZERO;

    final KafkaCluster cluster;
    final ClientSettings settings;
    final ProcessingGuarantee guarantee;
    final IsolationLevel isolation;
    final InstantSource clock;
    final Map<org.apache.kafka.common.TopicPartition, TopicPartition> assigned = new LinkedHashMap<>();
    private final Map<org.apache.kafka.common.TopicPartition, Long> toSeek = new LinkedHashMap<>();
    private Set<TopicPartition> paused = Set.of();
    private final RecordConverter slices = new RecordConverter();

    /** What the polls have returned and has not been converted yet. The records of paused partitions stay here. */
    private final Queue<FetchedRecords> fetched = new ArrayDeque<>();

    /** The position after the records that have been fetched from each partition. */
    private final Map<org.apache.kafka.common.TopicPartition, Long> positions = new HashMap<>();

    /** The partitions that have returned records since they were last found at their ends. */
    private final Set<org.apache.kafka.common.TopicPartition> behind = new HashSet<>();

    /** The ids that the topics had when they were first assigned. */
    private final TopicIds topicIds;

    /** The consumer's metadata of each topic when its id was last checked. */
    private final Map<String, List<PartitionInfo>> checkedMetadata = new HashMap<>();

    private final Set<String> createdAgain = new HashSet<>();

    private final ClusterTimeout clusterTimeout;
    private final ConsumerRole role;
    private final boolean isIntercepted;
    private OutOfRangePolicy outOfRange;
    private long fetchedMs;
    private volatile @Nullable Consumer<Object, Object> consumer;

    /** The records of one partition that a poll returned. */
    private record FetchedRecords(
            org.apache.kafka.common.TopicPartition partition,
            List<ConsumerRecord<Object, Object>> records,
            long endPosition) {}

    KafkaSource(
            KafkaCluster cluster,
            ClientSettings settings,
            ConsumerRole role,
            ProcessingGuarantee guarantee,
            InstantSource clock) {
        this.cluster = cluster;
        this.topicIds = new TopicIds(cluster);
        this.settings = settings;
        this.role = role;
        this.guarantee = guarantee;
        this.isolation = settings.isolation(role, guarantee);
        this.isIntercepted = settings.isIntercepted(role);
        this.outOfRange = OutOfRangePolicy.skippingDeleted(cluster);
        this.clock = clock;
        this.clusterTimeout = new ClusterTimeout(settings.timeoutMs(), clock.millis());
    }

    @Override
    public void setOutOfRangePolicy(OutOfRangePolicy policy) {
        outOfRange = policy;
    }

    @Override
    public void assign(TopicPartition partition, long offset) {
        topicIds.remember(partition.topic());
        assigned.put(KafkaOffsets.toKafka(partition), partition);
        toSeek.put(KafkaOffsets.toKafka(partition), offset);
        positions.put(KafkaOffsets.toKafka(partition), offset);
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        org.apache.kafka.common.TopicPartition kafkaPartition = KafkaOffsets.toKafka(partition);
        if (assigned.containsKey(kafkaPartition)) {
            slices.discard(partition);
            fetched.removeIf(records -> records.partition().equals(kafkaPartition));
            assign(partition, offset);
        }
    }

    @Override
    public boolean knowsCurrentEnds() {
        return false;
    }

    @Override
    public @Nullable SourceBatch poll(long timeoutMs) {
        SourceBatch batch = next();
        if (batch == null && (timeoutMs > 0 || !postponesFetch())) {
            fetchedMs = clock.millis();
            fetch(timeoutMs);
            batch = next();
        }
        return batch;
    }

    /**
     * Returns true if all partitions with a backlog are paused, and may soon be resumed. A fetch for the others would wait in the
     * broker for {@code fetch.max.wait.ms}, and the consumer sends no second one meanwhile (workload {@code variation-hot-key}).
     */
    private boolean postponesFetch() {
        return Math.abs(clock.millis() - fetchedMs) < MAX_POSTPONED_MS
                && hasBacklog()
                && behind.stream().allMatch(this::isPaused);
    }

    @Override
    public boolean hasFetched() {
        return !slices.isEmpty() || fetched.stream().anyMatch(records -> !isPaused(records.partition()));
    }

    @Override
    public boolean hasBacklog() {
        behind.removeIf(partition -> isReadToEnd(KafkaOffsets.fromKafka(partition)));
        return !behind.isEmpty();
    }

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        Consumer<Object, Object> open = consumer;
        org.apache.kafka.common.TopicPartition kafkaPartition = KafkaOffsets.toKafka(partition);
        if (!assigned.containsKey(kafkaPartition)) {
            // The partition is not assigned.
            return true;
        }
        return open != null
                && !toSeek.containsKey(kafkaPartition)
                && slices.isEmpty()
                && fetched.stream().noneMatch(records -> records.partition().equals(kafkaPartition))
                && open.currentLag(kafkaPartition).orElse(Long.MAX_VALUE) <= 0;
    }

    /**
     * Requests the current end of the partition. The lag that the consumer knows dates from its last fetch, which may
     * be old if the partition or the process was paused.
     */
    @Override
    public boolean isAtEnd(TopicPartition partition) {
        org.apache.kafka.common.TopicPartition kafkaPartition = KafkaOffsets.toKafka(partition);
        if (!isReadToEnd(partition)) {
            return false;
        }
        if (!assigned.containsKey(kafkaPartition)) {
            // The partition is not assigned.
            return true;
        }
        try {
            long end = cluster.logEndOffsets(Set.of(partition), (int) PROBE_TIMEOUT.toMillis())
                    .getOrDefault(partition, Long.MAX_VALUE);
            return consumer().position(kafkaPartition, PROBE_TIMEOUT) >= end;
        } catch (WakeupException | TimeoutException | LogAccessFailure e) {
            // The end is unknown. If the cause lasts, a poll reports it.
            return false;
        } catch (KafkaException e) {
            throw KafkaFailure.of(settings, "reading", e);
        }
    }

    private @Nullable SourceBatch next() {
        SourceBatch batch = slices.next();
        while (batch == null) {
            FetchedRecords fetchedRecords = nextFetched();
            if (fetchedRecords == null) {
                return null;
            }
            slices.setRecords(
                    KafkaOffsets.fromKafka(fetchedRecords.partition()),
                    fetchedRecords.records(),
                    fetchedRecords.endPosition());
            batch = slices.next();
        }
        return batch;
    }

    private @Nullable FetchedRecords nextFetched() {
        Iterator<FetchedRecords> waiting = fetched.iterator();
        while (waiting.hasNext()) {
            FetchedRecords fetchedRecords = waiting.next();
            if (!isPaused(fetchedRecords.partition())) {
                waiting.remove();
                return fetchedRecords;
            }
        }
        return null;
    }

    private void fetch(long timeoutMs) {
        try {
            ConsumerRecords<Object, Object> polled = pollConsumer(timeoutMs);
            topicIds.topics().forEach(this::checkIdIfUpdated);
            if (isIntercepted || !ClientVersion.IS_CURRENT) {
                addIntercepted(polled);
            } else {
                // Includes partitions whose position has only advanced past a transaction marker.
                polled.nextOffsets()
                        .forEach((partition, next) -> add(partition, polled.records(partition), next.offset()));
            }
            afterPoll();
            if (!polled.isEmpty()) {
                clusterTimeout.onResponse(clock.millis());
            }
            checkCluster();
        } catch (WakeupException e) {
            // Another thread has a request for this one.
            log.trace("woken up");
            // A callback may have failed earlier in this poll, and its tasks must not process their queued records.
            afterPoll();
        } catch (OffsetOutOfRangeException e) {
            e.offsetOutOfRangePartitions().forEach((partition, position) -> reset(partition, position, e));
        } catch (InconsistentGroupProtocolException e) {
            onRefused(e);
            log.warn(
                    "The group has members of another kind, for example instances of Apache's Kafka Streams. Waiting until"
                            + " they have stopped and their sessions have expired");
            // The next poll joins again.
            LockSupport.parkNanos(OTHER_MEMBERS_PAUSE_NS);
        } catch (StreamsException e) {
            // It comes from the tasks or their assignor, not from the consumer.
            throw e;
        } catch (KafkaException e) {
            throw KafkaFailure.of(settings, "reading", e);
        }
    }

    /** Called if the group has members with another protocol. The source tries again, unless this method throws. */
    void onRefused(InconsistentGroupProtocolException refusal) {}

    /**
     * A wake-up ends a poll before it has fetched anything or taken part in a rebalance. Asynchronous calls
     * can cause one before each poll, so the poll is repeated without waiting.
     */
    private ConsumerRecords<Object, Object> pollConsumer(long timeoutMs) {
        try {
            return consumer().poll(Duration.ofMillis(timeoutMs));
        } catch (WakeupException e) {
            return consumer().poll(Duration.ZERO);
        }
    }

    /**
     * The consumer does not report topic ids, and keeps its position in a topic that has been created again. It fetches
     * by id, however, so it must update its metadata first. Each update replaces the lists of partitions.
     */
    @SuppressWarnings("ReferenceEquality")
    private void checkIdIfUpdated(String topic) {
        try {
            List<PartitionInfo> metadata = consumer().partitionsFor(topic, Duration.ZERO);
            if (!metadata.isEmpty() && checkedMetadata.put(topic, metadata) != metadata) {
                checkId(topic);
            }
        } catch (TimeoutException | WakeupException e) {
            log.trace("The consumer does not know topic {}, so it has fetched nothing", topic);
        }
    }

    private void checkId(String topic) {
        if (!createdAgain.contains(topic) && topicIds.isCreatedAgain(topic)) {
            createdAgain.add(topic);
            outOfRange.onCreatedAgain(topic);
            if (guarantee == ProcessingGuarantee.EXACTLY_ONCE) {
                throw KafkaFailure.createdAgain(topic);
            }
        }
    }

    private void add(
            org.apache.kafka.common.TopicPartition partition,
            List<ConsumerRecord<Object, Object>> records,
            long endPosition) {
        // The partition may have been revoked.
        if (assigned.containsKey(partition) && !createdAgain.contains(partition.topic())) {
            fetched.add(new FetchedRecords(partition, records, endPosition));
            positions.put(partition, endPosition);
            behind.add(partition);
        }
    }

    /**
     * Adds what an interceptor or a wrapper of the consumer has returned. It may have dropped, replaced or added
     * records, and often leaves out the next offsets. Only the consumer knows how far it has read.
     */
    private void addIntercepted(ConsumerRecords<Object, Object> polled) {
        for (org.apache.kafka.common.TopicPartition partition : polled.partitions()) {
            if (!assigned.containsKey(partition) && !polled.records(partition).isEmpty()) {
                throw new StreamsException("The consumer has returned records of " + partition + ", which it does not"
                        + " read. An interceptor or a wrapper must not move records to other partitions");
            }
        }
        for (org.apache.kafka.common.TopicPartition partition : consumer().assignment()) {
            Long from = positions.get(partition);
            if (from == null) {
                // The task of the partition does not run yet.
                continue;
            }
            List<ConsumerRecord<Object, Object>> records = polled.records(partition);
            long end = position(partition)
                    .orElseGet(() -> records.stream()
                            .mapToLong(record -> record.offset() + 1)
                            .reduce(from, Math::max));
            if (end != from || !records.isEmpty()) {
                add(partition, InterceptedRecords.inOrder(records, from, end), end);
            }
        }
    }

    /** Returns the consumer's position, or nothing while a new leader has yet to validate it. */
    private OptionalLong position(org.apache.kafka.common.TopicPartition partition) {
        try {
            return OptionalLong.of(consumer().position(partition, Duration.ZERO));
        } catch (TimeoutException | WakeupException | OffsetOutOfRangeException e) {
            // The next poll validates the position, and reports it if it is out of range.
            return OptionalLong.empty();
        }
    }

    Consumer<Object, Object> consumer() {
        Consumer<Object, Object> open = consumer;
        if (open == null) {
            open = create();
            consumer = open;
        }
        if (!toSeek.isEmpty()) {
            startReading(open, toSeek);
            toSeek.clear();
        }
        return open;
    }

    Consumer<Object, Object> create() {
        return settings.clients().consumer(role, settings.consumer(role, isolation));
    }

    /** Starts to read partitions at the given positions. */
    void startReading(Consumer<Object, Object> open, Map<org.apache.kafka.common.TopicPartition, Long> positions) {
        open.assign(assigned.keySet());
        positions.forEach(open::seek);
        open.pause(positions.keySet().stream().filter(this::isPaused).toList());
    }

    /** Called after each poll. Throws the exception of a callback that failed during the poll. */
    void afterPoll() {}

    /** Stops reading a partition. */
    void removePartition(org.apache.kafka.common.TopicPartition partition) {
        assigned.remove(partition);
        toSeek.remove(partition);
        positions.remove(partition);
        slices.discard(KafkaOffsets.fromKafka(partition));
        fetched.removeIf(fetchedRecords -> fetchedRecords.partition().equals(partition));
    }

    /**
     * Checks regularly whether the cluster is reachable. The consumer returns no records in both cases: if there are
     * none, and if no broker responds.
     */
    private void checkCluster() {
        long nowMs = clock.millis();
        switch (clusterTimeout.nextAction(nowMs)) {
            case PROBE -> probeCluster(nowMs);
            case STOP -> throw KafkaFailure.timeout(settings, "reading", null);
            case WAIT -> {}
        }
    }

    private void probeCluster(long nowMs) {
        if (assigned.isEmpty()) {
            clusterTimeout.onResponse(nowMs);
            return;
        }
        try {
            consumer().endOffsets(Set.of(assigned.keySet().iterator().next()), PROBE_TIMEOUT);
            clusterTimeout.onResponse(clock.millis());
        } catch (TimeoutException e) {
            clusterTimeout.onProbeFailed(clock.millis());
            log.warn(
                    "Kafka at {} has not responded for {} s. The application stops after {} s ({})",
                    settings.bootstrap(),
                    clusterTimeout.sinceResponseMs(clock.millis()) / 1000,
                    settings.timeoutMs() / 1000,
                    ClientSettings.TIMEOUT);
        }
    }

    /** Moves a position that is out of range to where the policy says. */
    private void reset(
            org.apache.kafka.common.TopicPartition partition, long position, OffsetOutOfRangeException cause) {
        checkId(partition.topic());
        if (createdAgain.contains(partition.topic())) {
            return;
        }
        OffsetAndMetadata divergent = cause instanceof LogTruncationException truncation
                ? truncation.divergentOffsets().get(partition)
                : null;
        long next = outOfRange.continueAt(
                KafkaOffsets.fromKafka(partition),
                position,
                divergent == null ? OptionalLong.empty() : OptionalLong.of(divergent.offset()));
        log.warn("{}: offset {} is out of range. Reading continues at {}", partition, position, next);
        consumer().seek(partition, next);
        add(partition, List.of(), next);
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {
        if (paused.equals(partitions)) {
            return;
        }
        paused = partitions;
        applyPaused();
    }

    /** Pauses and resumes partitions in the consumer according to {@link #isPaused}. */
    void applyPaused() {
        Consumer<Object, Object> open = consumer();
        Set<org.apache.kafka.common.TopicPartition> running = new HashSet<>(assigned.keySet());
        running.retainAll(open.assignment());
        Set<org.apache.kafka.common.TopicPartition> paused =
                running.stream().filter(this::isPaused).collect(Collectors.toSet());
        running.removeAll(paused);
        open.pause(paused);
        open.resume(running);
    }

    /** Returns true if an assigned partition must not be read at the moment. */
    boolean isPaused(org.apache.kafka.common.TopicPartition partition) {
        return paused.contains(KafkaOffsets.fromKafka(partition));
    }

    @Override
    public void wakeup() {
        Consumer<Object, Object> open = consumer;
        if (open != null) {
            open.wakeup();
        }
    }

    @Override
    public void close() {
        Consumer<Object, Object> open = consumer;
        if (open != null) {
            close(open);
        }
    }

    void close(Consumer<Object, Object> open) {
        ClientVersion.close(open, CLOSE_TIMEOUT);
    }
}
