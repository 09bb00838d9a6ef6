package io.splashdam.embedded;

import io.splashdam.cluster.ErrorCode;
import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.runtime.RecordSource;
import io.splashdam.engine.runtime.SourceBatch;
import io.splashdam.local.LocalClient;
import io.splashdam.local.LocalException;
import io.splashdam.local.LocalReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the assigned partitions in turn. Owned by a stream thread, except {@link #wakeup}, which any thread may call.
 */
final class EmbeddedSource implements RecordSource {
    private static final Logger log = LoggerFactory.getLogger(EmbeddedSource.class);
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    /** The maximum number of bytes that are read from a partition at a time. */
    private static final int READ_BYTES = 1 << 20;

    private final LocalClient client;
    private final List<LocalReader> readers = new ArrayList<>();
    private final List<BatchDecoder> decoders = new ArrayList<>();
    private Set<TopicPartition> paused = Set.of();
    private int current;
    private volatile @Nullable LocalReader first;

    EmbeddedSource(LocalClient client) {
        this.client = client;
    }

    @Override
    public void assign(TopicPartition partition, long offset) {
        LocalReader reader = client.reader(partition.topic(), partition.partition(), offset);
        readers.add(reader);
        decoders.add(new BatchDecoder(partition, offset));
        first = readers.get(0);
    }

    @Override
    public @Nullable SourceBatch poll(long timeoutMs) {
        SourceBatch batch = next();
        if (batch == null && timeoutMs > 0 && !readers.isEmpty()) {
            LocalReader.awaitAny(readers, timeoutMs);
            batch = next();
        }
        return batch;
    }

    /**
     * Returns the next records of the current partition. When all bytes that were read from it have been decoded,
     * continues with the next partition that has records.
     */
    private @Nullable SourceBatch next() {
        for (int tried = 0; tried <= readers.size() && !readers.isEmpty(); tried++) {
            BatchDecoder decoder = decoders.get(current);
            LocalReader reader = readers.get(current);
            if (decoder.isEmpty() && tried > 0) {
                if (!reader.isPaused() && !reader.isAtEnd()) {
                    decoder.setBatches(read(reader), reader.position());
                }
            }
            SourceBatch batch = reader.isPaused() ? null : decoder.next();
            if (batch != null) {
                return batch;
            }
            current = (current + 1) % readers.size();
        }
        return null;
    }

    /** Reads from a partition. If the records at the position have been deleted, continues at the log start offset. */
    private ByteBuffer read(LocalReader reader) {
        try {
            return reader.poll(READ_BYTES, 0);
        } catch (LocalException e) {
            long beginning = client.beginningOffset(reader.topic(), reader.partition());
            if (e.error() != ErrorCode.OFFSET_OUT_OF_RANGE || reader.position() >= beginning) {
                throw e;
            }
            log.warn(
                    "{}-{}: offset {} has been deleted before it was read. Reading continues at the log start offset"
                            + " {}",
                    reader.topic(),
                    reader.partition(),
                    reader.position(),
                    beginning);
            reader.seek(beginning);
            return EMPTY;
        }
    }

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        for (int i = 0; i < readers.size(); i++) {
            if (decoders.get(i).partition().equals(partition)) {
                return decoders.get(i).isEmpty() && readers.get(i).isAtEnd();
            }
        }
        // The partition is not assigned.
        return true;
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {
        if (!paused.equals(partitions)) {
            paused = partitions;
            readers.forEach(reader ->
                    reader.setPaused(partitions.contains(new TopicPartition(reader.topic(), reader.partition()))));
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
        readers.forEach(LocalReader::close);
        readers.clear();
        decoders.clear();
    }
}
