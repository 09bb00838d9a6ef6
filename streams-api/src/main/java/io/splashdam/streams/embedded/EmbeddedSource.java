package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.streams.engine.log.OutOfRangePolicy;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.serde.Codec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the assigned partitions in turn. Owned by a stream thread, except {@link #wakeup}, which any thread may call.
 */
final class EmbeddedSource implements RecordSource {
    private static final Logger log = LoggerFactory.getLogger(EmbeddedSource.class);
    private static final UUID UNKNOWN_ID = new UUID(0, 0);

    // The bytes that are read from a partition at a time: its share of the total, within these bounds.
    private static final int TOTAL_READ_BYTES = 16 << 20;
    private static final int MIN_READ_BYTES = 64 << 10;
    private static final int MAX_READ_BYTES = 1 << 20;

    private final LocalClient client;
    private final List<Input> inputs = new ArrayList<>();
    private final Map<TopicPartition, Input> byPartition = new HashMap<>();

    /** The readers of the inputs whose partitions exist. */
    private final List<LocalReader> readers = new ArrayList<>();

    private OutOfRangePolicy outOfRange;
    private ClusterImage image;
    private Set<TopicPartition> paused = Set.of();
    private int current;

    /** Null unless batches are decoded ahead. */
    private @Nullable Function<TopicPartition, @Nullable Codec<?>> valueCodecs;

    private volatile @Nullable LocalReader first;

    /** An assigned partition. */
    private static final class Input {
        final TopicPartition partition;
        final BatchDecoder decoder;
        final UUID topicId;
        final LocalReader reader;
        boolean isDeleted;

        Input(TopicPartition partition, UUID topicId, LocalReader reader) {
            this.partition = partition;
            this.topicId = topicId;
            this.reader = reader;
            this.decoder = new BatchDecoder(partition, reader.position());
        }
    }

    EmbeddedSource(LocalClient client, OutOfRangePolicy outOfRange) {
        this.client = client;
        this.outOfRange = outOfRange;
        this.image = client.cluster();
    }

    @Override
    public void setOutOfRangePolicy(OutOfRangePolicy policy) {
        outOfRange = policy;
    }

    @Override
    public void decodeAhead(Function<TopicPartition, @Nullable Codec<?>> valueCodecs) {
        this.valueCodecs = valueCodecs;
        inputs.forEach(this::decodeAhead);
    }

    private void decodeAhead(Input input) {
        Function<TopicPartition, @Nullable Codec<?>> codecs = valueCodecs;
        if (codecs != null) {
            input.decoder.decodeAhead(
                    new AheadDecoder(input.partition, () -> codecs.apply(input.partition), inputs::size));
        }
    }

    @Override
    public void assign(TopicPartition partition, long offset) {
        TopicImage topic = client.cluster().topic(partition.topic());
        LocalReader reader = client.reader(partition.topic(), partition.partition(), offset);
        Input input = new Input(partition, topic == null ? UNKNOWN_ID : topic.id(), reader);
        decodeAhead(input);
        inputs.add(input);
        byPartition.put(partition, input);
        readers.add(reader);
        first = readers.get(0);
        // A reader would wait for the log to grow up to its position.
        if (offset > client.highWatermark(partition.topic(), partition.partition())
                || offset < client.beginningOffset(partition.topic(), partition.partition())) {
            reset(input);
        }
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        Input input = Objects.requireNonNull(byPartition.get(partition));
        input.reader.seek(offset);
        input.decoder.seek(offset);
    }

    @Override
    public @Nullable SourceBatch poll(long timeoutMs) {
        followTopics();
        SourceBatch batch = next();
        if (batch == null && timeoutMs > 0 && !inputs.isEmpty()) {
            LocalReader.awaitAny(readers, timeoutMs);
            batch = next();
        }
        return batch;
    }

    /** Stops reading topics that have been deleted, and reports those that have been created again. */
    // Each change of the metadata creates a new image.
    @SuppressWarnings("ReferenceEquality")
    private void followTopics() {
        ClusterImage latest = client.cluster();
        if (latest == image) {
            return;
        }
        image = latest;
        readers.clear();
        for (Input input : inputs) {
            TopicImage topic = latest.topic(input.partition.topic());
            input.isDeleted = topic == null || !topic.id().equals(input.topicId);
            if (!input.isDeleted) {
                readers.add(input.reader);
            } else if (topic != null) {
                outOfRange.onCreatedAgain(topic.name());
            }
        }
        first = readers.isEmpty() ? null : readers.get(0);
    }

    private void reset(Input input) {
        long position = input.reader.position();
        long next = outOfRange.continueAt(input.partition, position, OptionalLong.empty());
        log.warn("{}: offset {} is out of range. Reading continues at {}", input.partition, position, next);
        input.reader.seek(next);
        input.decoder.seek(next);
    }

    /**
     * Returns the next records of the current partition. When all bytes that were read from it have been decoded,
     * continues with the next partition that has records.
     */
    private @Nullable SourceBatch next() {
        for (int tried = 0; tried <= inputs.size() && !inputs.isEmpty(); tried++) {
            Input input = inputs.get(current);
            if (!input.reader.isPaused() && !input.isDeleted) {
                if (input.decoder.isEmpty() && tried > 0 && !input.reader.isAtEnd()) {
                    read(input);
                }
                SourceBatch batch = input.decoder.next();
                if (batch != null) {
                    return batch;
                }
                if (input.reader.isAtEnd()) {
                    input.decoder.release();
                }
            }
            current = (current + 1) % inputs.size();
        }
        return null;
    }

    private void read(Input input) {
        int bytes = Math.max(MIN_READ_BYTES, Math.min(MAX_READ_BYTES, TOTAL_READ_BYTES / inputs.size()));
        try {
            input.decoder.setBatches(input.reader.poll(bytes, 0), input.reader.position());
        } catch (LocalException e) {
            if (e.error() == ErrorCode.OFFSET_OUT_OF_RANGE) {
                reset(input);
            } else if (e.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION || !isReplaced(input)) {
                throw e;
            }
        }
    }

    /** Returns true if the topic has been deleted since the poll began, which the next poll handles. */
    private boolean isReplaced(Input input) {
        TopicImage topic = client.cluster().topic(input.partition.topic());
        return topic == null || !topic.id().equals(input.topicId);
    }

    @Override
    public boolean hasUndecoded() {
        for (Input input : inputs) {
            if (!input.reader.isPaused() && !input.isDeleted && !input.decoder.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean hasBacklog() {
        for (Input input : inputs) {
            if (!input.reader.isPaused() && !isReadToEnd(input.partition)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        Input input = byPartition.get(partition);
        return input == null || input.isDeleted || (input.decoder.isEmpty() && input.reader.isAtEnd());
    }

    @Override
    public boolean isAtEnd(TopicPartition partition) {
        Input input = byPartition.get(partition);
        if (input == null || input.isDeleted) {
            return true;
        }
        try {
            return input.decoder.isEmpty()
                    && input.reader.position() >= client.highWatermark(partition.topic(), partition.partition());
        } catch (LocalException e) {
            // The topic has been deleted, which the next poll handles.
            return false;
        }
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {
        if (!paused.equals(partitions)) {
            paused = partitions;
            inputs.forEach(input -> input.reader.setPaused(partitions.contains(input.partition)));
        }
    }

    @Override
    public void wakeup() {
        LocalReader reader = first;
        if (reader != null) {
            reader.wakeUp();
        }
    }

    @Override
    public void close() {
        inputs.forEach(input -> input.decoder.release());

        inputs.forEach(input -> input.reader.close());
        inputs.clear();
        byPartition.clear();
        readers.clear();
    }
}
