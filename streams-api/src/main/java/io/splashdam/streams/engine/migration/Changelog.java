package io.splashdam.streams.engine.migration;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Reads one partition of a changelog, and appends to it. Used by one thread. */
record Changelog(LogClient logClient, TopicPartition partition, OutputTransaction transaction) {
    private static final long MAX_COMMIT_BYTES = 1 << 20;

    /** A copy of a record. A null value deletes the key. */
    // Entries are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Entry(long timestampMs, byte[] key, byte @Nullable [] value, List<Header> headers) {}

    /** Returns no partitions if the topic does not exist. */
    static List<Changelog> partitionsOf(String topic, LogClient logClient, OutputTransaction transaction) {
        return IntStream.range(0, logClient.topics().contains(topic) ? logClient.partitionCount(topic) : 0)
                .mapToObj(number -> new Changelog(logClient, new TopicPartition(topic, number), transaction))
                .toList();
    }

    /** Reads the records that the partition has now, and returns the offset after them. */
    long forEach(Consumer<Entry> receiver) {
        ChangelogReader reader = logClient.changelog(partition.topic(), partition.partition());
        return CompactedTopic.forEach(reader, 0, new Copier(receiver));
    }

    /** Appends some entries, which become visible together. The caller has to commit the last ones. */
    void append(Entry... entries) {
        for (Entry entry : entries) {
            Row row = Row.reusable().wrap(entry.key(), entry.value(), entry.timestampMs(), entry.headers());
            transaction.topic(partition.topic()).append(partition.partition(), row);
        }
        if (transaction.bufferedBytes() >= MAX_COMMIT_BYTES) {
            transaction.commit();
        }
    }

    private static final class Copier implements ChangelogReader.RecordReceiver {
        private final Consumer<Entry> receiver;
        private final List<Header> headers = new ArrayList<>();

        Copier(Consumer<Entry> receiver) {
            this.receiver = receiver;
        }

        @Override
        public boolean needsHeaders() {
            return true;
        }

        @Override
        public void acceptHeader(String key, byte @Nullable [] value) {
            headers.add(new RecordHeader(key, value));
        }

        @Override
        public void accept(
                long timestampMs, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
            receiver.accept(new Entry(
                    timestampMs,
                    Arrays.copyOfRange(key, keyAt, keyAt + keyLength),
                    valueLength < 0 ? null : Arrays.copyOfRange(value, valueAt, valueAt + valueLength),
                    List.copyOf(headers)));
            headers.clear();
        }
    }
}
