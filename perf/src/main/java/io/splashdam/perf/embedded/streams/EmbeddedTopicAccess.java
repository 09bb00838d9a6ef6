package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.perf.topology.TopicAccess;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Provides the topics of a broker in this process. */
final class EmbeddedTopicAccess implements TopicAccess {
    private static final int POLL_BYTES = 1 << 20;
    private static final byte[] NO_KEY = {};

    private final LocalClient client;

    EmbeddedTopicAccess(LocalClient client) {
        this.client = client;
    }

    @Override
    public void create(String topic) {
        client.createTopic(topic, PARTITIONS, Map.of("retention.ms", "-1"));
    }

    @Override
    public Writer writer(List<String> topics, boolean isBatched) {
        return new FillerWriter(
                topics.stream().map(topic -> new TopicFiller(client, topic)).toList(), isBatched);
    }

    @Override
    public Reader reader(String topic) {
        return new PartitionsReader(IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> client.reader(topic, partition, 0))
                .toList());
    }

    @Override
    public boolean hasCommittedAll(String group, List<String> topics) {
        Map<TopicPartition, Long> committed =
                client.groupOffsets().committed(group).join();
        return topics.stream()
                .allMatch(topic -> IntStream.range(0, PARTITIONS)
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

    private record FillerWriter(List<TopicFiller> fillers, boolean isBatched) implements Writer {
        @Override
        public void append(int topic, long timestampMs, byte @Nullable [] key, byte[] value) {
            fillers.get(topic).append(timestampMs, key, value);
            if (!isBatched) {
                fillers.get(topic).flush();
            }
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
                        byte[] key = Objects.requireNonNullElse(cursor.record().keyCopy(), NO_KEY);
                        receiver.accept(key, cursor.record().valueCopy());
                    }
                }
            }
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
