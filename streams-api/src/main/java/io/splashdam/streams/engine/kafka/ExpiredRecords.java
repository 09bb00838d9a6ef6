package io.splashdam.streams.engine.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the records of changelogs that precede a time, in the background (docs/internals/design/retention.md). A
 * broker's search by time also finds transaction markers, which have the time of its clock. If the result is far too
 * late, a thread therefore reads on from there.
 *
 * <p>Thread-safe. The lock protects the searches that wait for that thread.
 */
final class ExpiredRecords {
    /** A result that is closer to the wanted time is not worth a consumer. */
    private static final long MAX_EXCESS_MS = 3_600_000;

    private static final Duration POLL = Duration.ofMillis(100);

    /** The thread keeps its consumer for so many polls, because further searches follow while history is processed. */
    private static final int MAX_IDLE_POLLS = 50;

    private final SharedAdminClient admin;
    private final Supplier<ClientSettings> settings;
    private final Map<TopicPartition, Search> waiting = new LinkedHashMap<>();
    private boolean isReading;

    private record Search(Admin client, TopicPartition partition, long fromOffset, long timestampMs) {}

    ExpiredRecords(SharedAdminClient admin, Supplier<ClientSettings> settings) {
        this.admin = admin;
        this.settings = settings;
    }

    /** Implements {@link KafkaCluster#deleteOlder}. */
    void delete(Map<io.splashdam.broker.cluster.TopicPartition, Long> timestampsMs) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        timestampsMs.forEach((each, timeMs) -> wanted.put(KafkaOffsets.toKafka(each), OffsetSpec.forTimestamp(timeMs)));
        admin.callAsync(
                "finding expired records of " + timestampsMs.keySet(),
                client -> client.listOffsets(wanted).all().thenApply(found -> {
                    timestampsMs.forEach((each, timeMs) -> {
                        TopicPartition partition = KafkaOffsets.toKafka(each);
                        onFound(client, partition, timeMs, Objects.requireNonNull(found.get(partition)));
                    });
                    return found;
                }));
    }

    private void onFound(Admin client, TopicPartition partition, long timestampMs, ListOffsetsResultInfo found) {
        if (found.offset() < 0) {
            return;
        }
        if (found.timestamp() - timestampMs > MAX_EXCESS_MS) {
            add(new Search(client, partition, found.offset(), timestampMs));
        } else {
            deleteBefore(client, partition, found.offset());
        }
    }

    private void deleteBefore(Admin client, TopicPartition partition, long offset) {
        client.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset)))
                .all()
                .whenComplete((done, failure) -> admin.logFailure("deleting expired records of " + partition, failure));
    }

    private synchronized void add(Search search) {
        waiting.put(search.partition, search);
        notifyAll();
        if (!isReading) {
            isReading = true;
            Thread thread = new Thread(() -> read(search.client), "splashdam-changelog-expiry");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void read(Admin first) {
        try {
            Consumer<Object, Object> consumer = consumer();
            try {
                for (Search search = next(first); search != null; search = next(search.client)) {
                    read(consumer, search);
                }
            } finally {
                ClientVersion.close(consumer, Duration.ZERO);
            }
        } catch (RuntimeException | InterruptedException e) {
            admin.logFailure("reading expired records", e);
            synchronized (this) {
                isReading = false;
            }
        }
    }

    private Consumer<Object, Object> consumer() {
        ClientSettings current = settings.get();
        Map<String, Object> config =
                new HashMap<>(current.consumer(ConsumerRole.RESTORE, IsolationLevel.READ_COMMITTED));
        config.remove(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG);
        // A seek waits for the fetch that the consumer has sent ahead, which may be at the end of the log.
        config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 1);
        return current.clients().consumer(ConsumerRole.RESTORE, config);
    }

    /** Returns null if the thread has to end, because no search has arrived or the application has closed. */
    private @Nullable Search next(Admin last) throws InterruptedException {
        for (int polls = 0; polls < MAX_IDLE_POLLS && admin.isOpen(last) && !awaitSearch(); ) {
            polls++;
        }
        return take();
    }

    private synchronized boolean awaitSearch() throws InterruptedException {
        if (waiting.isEmpty()) {
            wait(POLL.toMillis());
        }
        return !waiting.isEmpty();
    }

    private synchronized @Nullable Search take() {
        isReading = !waiting.isEmpty();
        return isReading ? waiting.remove(waiting.keySet().iterator().next()) : null;
    }

    /** Deletes nothing if all records are older, because the last ones may hold the stream time of their store. */
    private void read(Consumer<Object, Object> consumer, Search search) {
        Set<TopicPartition> partitions = Set.of(search.partition);
        consumer.assign(partitions);
        long beginning =
                Objects.requireNonNull(consumer.beginningOffsets(partitions).get(search.partition));
        long end = Objects.requireNonNull(consumer.endOffsets(partitions).get(search.partition));
        consumer.seek(search.partition, Math.max(beginning, search.fromOffset));
        while (admin.isOpen(search.client) && consumer.position(search.partition) < end) {
            for (ConsumerRecord<Object, Object> record : consumer.poll(POLL)) {
                if (record.timestamp() >= search.timestampMs) {
                    deleteBefore(search.client, search.partition, record.offset());
                    return;
                }
            }
        }
    }
}
