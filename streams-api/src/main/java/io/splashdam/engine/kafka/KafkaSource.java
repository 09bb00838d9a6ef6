package io.splashdam.engine.kafka;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.runtime.RecordSource;
import io.splashdam.engine.runtime.SourceBatch;
import io.splashdam.streams.errors.StreamsException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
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
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    // The consumer has no group to leave.
    private static final Duration CLOSE_TIMEOUT = Duration.ZERO;

    final ClientSettings settings;
    final IsolationLevel isolation;
    final InstantSource clock;
    final Map<org.apache.kafka.common.TopicPartition, TopicPartition> assigned = new LinkedHashMap<>();
    private final Map<org.apache.kafka.common.TopicPartition, Long> toSeek = new LinkedHashMap<>();
    private Set<TopicPartition> paused = Set.of();
    private final RecordConverter slices = new RecordConverter();

    /** Records that arrived for partitions that were paused by then. At most one element for each partition. */
    private final List<FetchedRecords> heldBack = new ArrayList<>();

    private final ClusterTimeout clusterTimeout;
    private volatile @Nullable Consumer<Object, Object> consumer;
    private ConsumerRecords<Object, Object> polled = ConsumerRecords.empty();
    private Iterator<org.apache.kafka.common.TopicPartition> unread = Collections.emptyIterator();

    /** The records of one partition that a poll returned. */
    private record FetchedRecords(
            org.apache.kafka.common.TopicPartition partition,
            List<ConsumerRecord<Object, Object>> records,
            long endPosition) {}

    KafkaSource(ClientSettings settings, IsolationLevel isolation, InstantSource clock) {
        this.settings = settings;
        this.isolation = isolation;
        this.clock = clock;
        this.clusterTimeout = new ClusterTimeout(settings.timeoutMs(), clock.millis());
    }

    @Override
    public void assign(TopicPartition partition, long offset) {
        assigned.put(KafkaOffsets.toKafka(partition), partition);
        toSeek.put(KafkaOffsets.toKafka(partition), offset);
    }

    @Override
    public @Nullable SourceBatch poll(long timeoutMs) {
        SourceBatch batch = next();
        if (batch == null) {
            fetch(timeoutMs);
            batch = next();
        }
        return batch;
    }

    @Override
    public boolean hasFetched() {
        return !slices.isEmpty() || unread.hasNext();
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
                && heldBack.stream().noneMatch(held -> held.partition().equals(kafkaPartition))
                && !unread.hasNext()
                && open.currentLag(kafkaPartition).orElse(Long.MAX_VALUE) == 0;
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
            long end = KafkaOffsets.of(kafkaPartition, consumer().endOffsets(Set.of(kafkaPartition), PROBE_TIMEOUT));
            return consumer().position(kafkaPartition, PROBE_TIMEOUT) >= end;
        } catch (WakeupException | TimeoutException e) {
            // The end is unknown.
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
        Iterator<FetchedRecords> waiting = heldBack.iterator();
        while (waiting.hasNext()) {
            FetchedRecords fetchedRecords = waiting.next();
            if (!isPaused(fetchedRecords.partition())) {
                waiting.remove();
                return fetchedRecords;
            }
        }
        while (unread.hasNext()) {
            org.apache.kafka.common.TopicPartition partition = unread.next();
            if (!assigned.containsKey(partition)) {
                // The partition has been revoked.
                continue;
            }
            // After a change of the leader, position() would block until the new one has validated it.
            long endPosition =
                    Objects.requireNonNull(polled.nextOffsets().get(partition)).offset();
            FetchedRecords fetchedRecords = new FetchedRecords(partition, polled.records(partition), endPosition);
            if (!isPaused(partition)) {
                return fetchedRecords;
            }
            heldBack.add(fetchedRecords);
        }
        return null;
    }

    private void fetch(long timeoutMs) {
        try {
            polled = consumer().poll(Duration.ofMillis(timeoutMs));
            // Includes partitions whose position has only advanced past a transaction marker.
            unread = polled.nextOffsets().keySet().iterator();
            afterPoll();
            if (!polled.isEmpty()) {
                clusterTimeout.onResponse(clock.millis());
            }
            checkCluster();
        } catch (WakeupException e) {
            // Another thread has a request for this one.
            log.trace("woken up");
        } catch (OffsetOutOfRangeException e) {
            seekIntoRange(e.offsetOutOfRangePartitions());
        } catch (InconsistentGroupProtocolException e) {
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
        return settings.clients().mainConsumer(settings.mainConsumer(isolation));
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
        heldBack.removeIf(fetchedRecords -> fetchedRecords.partition().equals(partition));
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

    /**
     * Corrects positions that are out of range. If this is interrupted, the next poll reports the remaining partitions
     * again.
     */
    private void seekIntoRange(Map<org.apache.kafka.common.TopicPartition, Long> wanted) {
        try {
            wanted.forEach(this::seekIntoRange);
        } catch (WakeupException e) {
            // Another thread has a request for this one.
            log.trace("woken up");
        } catch (KafkaException e) {
            throw KafkaFailure.of(settings, "reading", e);
        }
    }

    /**
     * Moves the position of a partition to the nearest offset that exists. To start at the log start offset would
     * process remaining records twice.
     */
    private void seekIntoRange(org.apache.kafka.common.TopicPartition partition, long wanted) {
        Consumer<Object, Object> open = consumer();
        long beginning = KafkaOffsets.of(partition, open.beginningOffsets(Set.of(partition)));
        long end = KafkaOffsets.of(partition, open.endOffsets(Set.of(partition)));
        long nearer = Math.min(Math.max(wanted, beginning), end);
        log.warn(
                "{}: offset {} is out of range. The log contains {} to {}. Reading continues at {}",
                partition,
                wanted,
                beginning,
                end,
                nearer);
        open.seek(partition, nearer);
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
        open.close(org.apache.kafka.clients.consumer.CloseOptions.timeout(CLOSE_TIMEOUT));
    }
}
