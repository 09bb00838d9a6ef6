package io.splashdam.app.demo;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.samples.wordcount.WordCount;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes lines to a topic, waits until the word count has processed them, and reads the counts from its state store.
 * Used once, by one thread.
 */
final class DemoRun {
    static final int MAX_LINE_BYTES = 512 << 10;

    private static final String APPLICATION = "demo-word-count";
    private static final int PARTITIONS = 2;
    private static final int BATCH_BYTES = 64 << 10;
    private static final long CHECK_INTERVAL_NS = 2_000_000;

    private final LocalClient client;
    private final KafkaStreams app;
    private final long readyMs;
    private long lines;

    DemoRun(Splashdam splashdam, Path stateDirectory) {
        client = Broker.of(splashdam).client();
        readyMs = ManagementFactory.getRuntimeMXBean().getUptime();
        client.createTopicIfAbsent(WordCount.LINES, PARTITIONS, Map.of());
        client.createTopicIfAbsent(WordCount.COUNTS, PARTITIONS, Map.of());
        app = new KafkaStreams(
                WordCount.topology(),
                StreamsConfig.of(APPLICATION).with("state.dir", stateDirectory),
                Embedded.on(splashdam));
    }

    /**
     * The result of a run.
     *
     * @param lines number of lines in the text of this run
     * @param total number of words counted so far, including those of earlier runs with the same directory
     * @param seconds from the first line to the last committed count
     * @param readyMs from the start of the process until the broker was ready
     */
    record Result(long lines, long total, int distinct, double seconds, long readyMs, Map<String, Long> words) {
        Result withWords(Map<String, Long> some) {
            return new Result(lines, total, distinct, seconds, readyMs, some);
        }
    }

    Result count(LineSource text) throws IOException {
        long startNs = System.nanoTime();
        try {
            app.start();
            append(text);
            awaitCounted();
            double seconds = (System.nanoTime() - startNs) / 1e9;
            return result(seconds);
        } finally {
            app.close();
        }
    }

    /** Appends all lines, one batch per partition in turn. Returns when all of them are durable. */
    private void append(LineSource text) throws IOException {
        List<CompletableFuture<Long>> futures = new ArrayList<>();
        BatchBuilder builder = new BatchBuilder(BATCH_BYTES);
        builder.begin(ByteBuffer.allocate(BATCH_BYTES));
        int[] batches = {0};
        while (!text.isExhausted()) {
            text.poll(
                    (bytes, from, length) -> {
                        if (!builder.hasCapacityFor(0, length)) {
                            futures.add(send(builder, batches[0]++));
                        }
                        builder.append(System.currentTimeMillis(), null, ByteBuffer.wrap(bytes, from, length));
                        lines++;
                    },
                    BATCH_BYTES);
        }
        if (!builder.isEmpty()) {
            futures.add(send(builder, batches[0]));
        }
        futures.forEach(CompletableFuture::join);
    }

    private CompletableFuture<Long> send(BatchBuilder builder, int batch) {
        CompletableFuture<Long> future = client.appendAsync(WordCount.LINES, batch % PARTITIONS, builder.build());
        builder.begin(ByteBuffer.allocate(BATCH_BYTES));
        return future;
    }

    /** Waits until the application has committed the end offsets of its input. */
    private void awaitCounted() {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            long end = client.endOffset(WordCount.LINES, partition);
            if (end > 0) {
                ends.put(new TopicPartition(WordCount.LINES, partition), end);
            }
        }
        // An empty text has no offsets to wait for, but the store can be queried only when the application runs.
        while (app.state() != State.RUNNING
                || !client.groupOffsets()
                        .committed(APPLICATION)
                        .join()
                        .entrySet()
                        .containsAll(ends.entrySet())) {
            if (app.state() == State.ERROR) {
                throw new IllegalStateException("The word count has stopped", app.failure());
            }
            LockSupport.parkNanos(CHECK_INTERVAL_NS);
        }
    }

    private Result result(double seconds) {
        Map<String, Long> words = new HashMap<>();
        ReadOnlyKeyValueStore<String, Long> counts = app.store(WordCount.STORE);
        counts.forEach(words::put);
        long total = words.values().stream().mapToLong(Long::longValue).sum();
        return new Result(lines, total, words.size(), seconds, readyMs, words);
    }
}
