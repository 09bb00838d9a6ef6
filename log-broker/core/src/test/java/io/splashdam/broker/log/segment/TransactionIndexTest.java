package io.splashdam.broker.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.WrittenBatches;
import io.splashdam.broker.log.directory.LogFixture;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random transactions, checkpoints, rolled segments and crashes: readers get exactly the transactions that were
 * aborted.
 */
class TransactionIndexTest {
    /** The first offset of each open transaction by producer id. */
    private final TreeMap<Long, Long> open = new TreeMap<>();

    private final List<AbortedTransaction> aborted = new ArrayList<>();
    private final int[] sequences = new int[5];

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void abortedTransactionsAreListedAfterAnySequenceOfSteps(long seed) throws IOException {
        Random random = new Random(seed);
        LogConfig config = seed % 2 == 0 ? LogFixture.FSYNC : LogFixture.OS;
        MemoryDisk disk = new MemoryDisk();
        LogFixture logFixture = new LogFixture(disk, config);
        for (int step = 0; step < 400; step++) {
            int what = random.nextInt(40);
            if (what == 0) {
                logFixture.kill();
                logFixture = new LogFixture(disk, config);
            } else if (what == 1) {
                logFixture.directory.close();
                logFixture = new LogFixture(disk, config);
            } else if (what < 5) {
                logFixture.directory.checkpointer().checkpointNow();
            } else {
                append(logFixture, random);
            }
            if (step % 20 == 0) {
                check(logFixture, random);
            }
        }
        check(logFixture, random);
        logFixture.directory.close();
    }

    private void append(LogFixture logFixture, Random random) throws IOException {
        long producer = random.nextInt(sequences.length);
        boolean isEnd = open.containsKey(producer) && random.nextInt(3) == 0;
        boolean isAbort = isEnd && random.nextBoolean();
        ByteBuffer batch = isEnd
                ? new EndTransactionMarker(!isAbort, 0).toBatch(producer, (short) 0, 1_000)
                : data(producer, random);
        logFixture.log.appender().stage(batch, 3, 1_000);
        WrittenBatches writtenBatches =
                logFixture.commit(logFixture.log.appender().writeStaged(1_000));
        if (!isEnd) {
            open.putIfAbsent(producer, writtenBatches.baseOffset());
            return;
        }
        long first = open.remove(producer);
        long stable = open.values().stream().mapToLong(Long::longValue).min().orElse(writtenBatches.nextOffset());
        assertThat(writtenBatches.firstOpenTransactionOffset())
                .isEqualTo(open.isEmpty() ? ProducerStates.NO_OFFSET : stable);
        if (isAbort) {
            aborted.add(new AbortedTransaction(producer, first, writtenBatches.baseOffset(), stable));
        }
    }

    private ByteBuffer data(long producer, Random random) {
        int count = 1 + random.nextInt(5);
        BatchBuilder builder = new BatchBuilder()
                .producer(producer, (short) 0, sequences[(int) producer])
                .transactional(true);
        sequences[(int) producer] += count;
        builder.begin(ByteBuffer.allocate(BatchView.HEADER_BYTES + 1024));
        for (int i = 0; i < count; i++) {
            builder.append(1_000, new byte[8], new byte[random.nextInt(100)]);
        }
        return builder.build();
    }

    private void check(LogFixture logFixture, Random random) throws IOException {
        long end = logFixture.log.endOffset();
        for (long from = logFixture.log.startOffset(); from < end; from += 1 + random.nextInt(40)) {
            LogSlice slice = logFixture.log.read(from, 200 + random.nextInt(3_000), end, true);
            try {
                long first = slice.firstBatchOffset();
                long last = lastOffset(slice);
                List<AbortedTransaction> told = slice.abortedTransactions();
                assertThat(told)
                        .containsAll(aborted.stream()
                                .filter(each -> each.lastOffset() >= first && each.firstOffset() <= last)
                                .toList());
                assertThat(aborted).containsAll(told);
            } finally {
                slice.release();
            }
        }
    }

    private static long lastOffset(LogSlice slice) throws IOException {
        ByteBuffer bytes = slice.read();
        BatchView view = new BatchView();
        long last = -1;
        for (int at = 0; at < bytes.limit(); at += view.sizeBytes()) {
            last = view.wrap(bytes, at).lastOffset();
        }
        return last;
    }
}
