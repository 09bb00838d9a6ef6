package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.perf.topology.TopicAccess;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Provides the topics of a broker in this process. */
final class EmbeddedTopicAccess implements TopicAccess {
    private static final int POLL_BYTES = 1 << 20;
    private static final byte[] EMPTY = {};

    private final LocalClient client;
    private final int partitions;

    EmbeddedTopicAccess(LocalClient client) {
        this(client, PARTITIONS);
    }

    EmbeddedTopicAccess(LocalClient client, int partitions) {
        this.client = client;
        this.partitions = partitions;
    }

    @Override
    public void create(String topic) {
        client.createTopic(topic, partitions, Map.of("retention.ms", "-1"));
    }

    @Override
    public Writer writer(List<String> topics, boolean isBatched) {
        return new FillerWriter(
                topics.stream().map(topic -> new TopicFiller(client, topic)).toList());
    }

    @Override
    public Reader reader(String topic) {
        return new PartitionsReader(IntStream.range(0, partitions)
                .mapToObj(partition -> client.reader(topic, partition, 0))
                .toList());
    }

    /** Opens a reader that returns only the records that are appended from now on. */
    Reader readerAtEnd(String topic) {
        return new PartitionsReader(IntStream.range(0, partitions)
                .mapToObj(partition -> client.reader(topic, partition, client.endOffset(topic, partition)))
                .toList());
    }

    @Override
    public boolean hasCommittedAll(String group, List<String> topics) {
        Map<TopicPartition, Long> committed =
                client.groupOffsets().committed(group).join();
        return topics.stream()
                .allMatch(topic -> IntStream.range(0, partitions)
                        .allMatch(partition -> committed.getOrDefault(new TopicPartition(topic, partition), 0L)
                                >= client.endOffset(topic, partition)));
    }

    @Override
    public void deleteAll(String prefix) {
        client.cluster().topics().stream()
                .map(TopicImage::name)
                .filter(topic -> topic.startsWith(prefix))
                .toList()
                .forEach(client::deleteTopic);
    }

    private record FillerWriter(List<TopicFiller> fillers) implements Writer {
        @Override
        public void append(int topic, long timestampMs, byte @Nullable [] key, byte[] value) {
            fillers.get(topic).append(timestampMs, key, value);
        }

        @Override
        public void sendOpenBatches() {
            fillers.forEach(TopicFiller::flush);
        }

        @Override
        public void close() {
            fillers.forEach(TopicFiller::close);
        }
    }

    private static final class PartitionsReader implements Reader {
        private final List<LocalReader> readers;
        private final BatchView batch = new BatchView();
        private final RecordCursor cursor = new RecordCursor();
        private byte[] key = EMPTY;
        private byte[] value = EMPTY;

        PartitionsReader(List<LocalReader> readers) {
            this.readers = readers;
        }

        @Override
        public void poll(long timeoutMs, Receiver receiver) {
            LocalReader.awaitAny(readers, timeoutMs);
            for (LocalReader reader : readers) {
                if (!reader.isAtEnd()) {
                    read(reader.poll(POLL_BYTES, 0), receiver);
                }
            }
        }

        private void read(ByteBuffer batches, Receiver receiver) {
            for (int position = 0; batch.wrap(batches, position).isComplete(); position += batch.sizeBytes()) {
                if (!batch.isControl()) {
                    cursor.open(batch);
                    while (cursor.next()) {
                        pass(cursor.record(), receiver);
                    }
                }
            }
        }

        private void pass(RecordView record, Receiver receiver) {
            key = copy(record.buffer(), record.keyPosition(), record.keyBytes(), key);
            value = copy(record.buffer(), record.valuePosition(), record.valueBytes(), value);
            receiver.accept(key, record.hasValue() ? value : null);
        }

        /** Reuses the previous array if it has the right length, because garbage would count as the application's. */
        private static byte[] copy(ByteBuffer buffer, int position, int length, byte[] previous) {
            if (length <= 0) {
                return EMPTY;
            }
            byte[] bytes = previous.length == length ? previous : new byte[length];
            buffer.get(position, bytes);
            return bytes;
        }

        @Override
        public boolean isAtEnd() {
            return readers.stream().allMatch(LocalReader::isAtEnd);
        }

        @Override
        public void close() {
            readers.forEach(LocalReader::close);
        }
    }
}
