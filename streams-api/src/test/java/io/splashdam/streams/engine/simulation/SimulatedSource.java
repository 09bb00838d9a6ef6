package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.RecordBatch;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads the simulated log in batches of random size. Some partitions are much slower than others. With a remote log, the
 * source knows only the end that a partition had at its last fetch, like Kafka's consumer.
 */
final class SimulatedSource implements RecordSource {
    private final SimulatedLog log;
    private final Random random;
    private final Map<TopicPartition, Input> inputs =
            new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition));
    private final Deque<Fetched> fetched = new ArrayDeque<>();
    private final SourceBatch batch = new SourceBatch();
    private final int maxBatchEntries;
    private final int salt;
    private Set<TopicPartition> paused = Set.of();
    private Set<TopicPartition> offline = Set.of();
    private long maxBatchBytes;

    private static final class Input {
        /** The offset after the last batch that has been returned. */
        long offset;

        long knownEnd = Long.MAX_VALUE;

        /** The greatest offset so far, which a seek does not lower. */
        long furthestOffset;
    }

    private record Fetched(TopicPartition partition, long nextOffset) {}

    SimulatedSource(SimulatedLog log, Random random) {
        this.log = log;
        this.random = random;
        this.maxBatchEntries = 4 << random.nextInt(5);
        this.salt = random.nextInt();
    }

    @Override
    public void assign(TopicPartition partition, long offset) {
        inputs.put(partition, new Input());
        seek(partition, offset);
    }

    void setOffline(TopicPartition partition) {
        offline = Set.of(partition);
    }

    void unassign(Collection<TopicPartition> partitions) {
        partitions.forEach(inputs::remove);
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        fetched.removeIf(each -> each.partition().equals(partition));
        input(partition).offset = offset;
    }

    @Override
    public SourceBatch poll(long timeoutMs) {
        if (fetched.isEmpty()) {
            inputs.forEach(this::fetch);
        }
        Fetched next = fetched.poll();
        if (next == null) {
            return null;
        }
        Input input = input(next.partition());
        RecordBatch records = batch.begin(next.partition(), input.offset);
        long bytes = 0;
        for (; input.offset < next.nextOffset(); input.offset++) {
            Message message = log.partition(next.partition()).read(input.offset);
            if (message != null) {
                message.addTo(records, (int) (input.offset - batch.baseOffset()));
                bytes += message.sizeBytes();
            }
        }
        batch.end(input.offset, bytes);
        if (input.offset > input.furthestOffset) {
            input.furthestOffset = input.offset;
            log.onReadFurther();
        }
        maxBatchBytes = Math.max(maxBatchBytes, records.sizeBytes());
        return batch;
    }

    /** Returns the size of the largest batch so far. */
    long maxBatchBytes() {
        return maxBatchBytes;
    }

    private void fetch(TopicPartition partition, Input input) {
        boolean isSlow = Math.floorMod(partition.hashCode() ^ salt, 7) == 0;
        if (!paused.contains(partition) && !offline.contains(partition) && random.nextInt(isSlow ? 10 : 2) == 0) {
            input.knownEnd = log.endOffset(partition);
            long nextOffset = Math.min(input.knownEnd, input.offset + 1 + random.nextInt(maxBatchEntries));
            if (nextOffset > input.offset) {
                fetched.add(new Fetched(partition, nextOffset));
            }
        }
    }

    @Override
    public boolean hasFetched() {
        return !fetched.isEmpty();
    }

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        Input input = input(partition);
        return input.offset >= (log.isRemote() ? input.knownEnd : log.endOffset(partition));
    }

    @Override
    public boolean isAtEnd(TopicPartition partition) {
        return input(partition).offset >= log.logEndOffsets(Set.of(partition)).get(partition);
    }

    @Override
    public boolean knowsCurrentEnds() {
        return !log.isRemote();
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {
        paused = Set.copyOf(partitions);
    }

    @Override
    public void wakeup() {}

    @Override
    public void close() {}

    private Input input(TopicPartition partition) {
        return Objects.requireNonNull(inputs.get(partition), () -> partition + " is not assigned");
    }
}
