package io.splashdam.perf.embedded;

import io.splashdam.broker.record.Compression;
import io.splashdam.perf.load.RecordContents;
import io.splashdam.perf.load.Schedule;
import io.splashdam.streams.engine.task.PartitionHash;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * One producer of an {@link EmbeddedProduceLoad}, which is used by one thread at a time. It distributes records like
 * Kafka's client: by the hash of the key, and without keys to one partition after another. It appends all open batches
 * when one of them is full, or when no further record is due.
 */
final class BatchingProducer implements Schedule.Producer {
    /** The number of buffers, which the producers of a load divide among themselves. */
    private static final int BATCHES_IN_FLIGHT = 256;

    private static final int MIN_BATCHES_IN_FLIGHT = 16;

    private final EmbeddedTopic topic;
    private final RecordContents contents;
    private final int bufferCount;
    private final BlockingQueue<BatchInFlight> free;
    private final @Nullable BatchInFlight[] openByPartition;
    private final List<BatchInFlight> open = new ArrayList<>();
    private int partitionWithoutKey;
    private long nowMs;

    BatchingProducer(
            EmbeddedTopic topic, int batchBytes, Compression compression, RecordContents contents, int producerCount) {
        this.topic = topic;
        this.contents = contents;
        this.bufferCount = Math.max(MIN_BATCHES_IN_FLIGHT, BATCHES_IN_FLIGHT / producerCount);
        this.free = new ArrayBlockingQueue<>(bufferCount);
        this.openByPartition = new BatchInFlight[topic.partitions()];
        for (int i = 0; i < bufferCount; i++) {
            free.add(new BatchInFlight(batchBytes, compression, free));
        }
    }

    @Override
    public void sendAll(Schedule schedule) throws InterruptedException {
        while (schedule.awaitNext()) {
            boolean isPending;
            nowMs = System.currentTimeMillis();
            do {
                isPending = !add(schedule);
            } while (!isPending && schedule.nextIfDue());
            appendOpenBatches();
            if (isPending) {
                schedule.repeat();
            }
        }
        awaitCompletions();
    }

    /** Adds the current record to its batch. Returns false if that is full, or if too many batches are open. */
    private boolean add(Schedule schedule) throws InterruptedException {
        byte[] key = contents.keys().key(schedule.index());
        int partition =
                key == null ? partitionWithoutKey : PartitionHash.partition(key, 0, key.length, openByPartition.length);
        BatchInFlight batch = openByPartition[partition];
        if (batch == null) {
            if (open.size() == bufferCount / 2) {
                return false;
            }
            batch = free.take();
            batch.begin(partition, schedule.dueNs(), schedule.meter());
            openByPartition[partition] = batch;
            open.add(batch);
        }
        return batch.add(nowMs, key, contents.values().value(schedule.index()));
    }

    private void appendOpenBatches() {
        for (BatchInFlight batch : open) {
            openByPartition[batch.partition()] = null;
            batch.appendTo(topic);
        }
        open.clear();
        partitionWithoutKey = (partitionWithoutKey + 1) % openByPartition.length;
    }

    /** Waits until all appends are completed, which is when all buffers are free again. */
    private void awaitCompletions() throws InterruptedException {
        List<BatchInFlight> all = new ArrayList<>();
        while (all.size() < bufferCount) {
            all.add(free.take());
        }
        free.addAll(all);
    }
}
