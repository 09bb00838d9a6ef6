package io.splashdam.streams.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PartitionOutputTest {
    private static final int VALUE_BYTES = 1_000;

    private final OutputCompression compression = new OutputCompression();
    private final PartitionOutput output = new PartitionOutput(compression);

    @Test
    void aSmallBatchIsNotCompressed() {
        append(3, value -> {});

        assertThat(codecs()).containsExactly(Compression.NONE);
    }

    @Test
    void largeBatchesAreCompressedButCountWithTheirFullSize() {
        append(500, value -> {});

        assertThat(output.bytes()).isGreaterThan(500 * VALUE_BYTES);
        assertThat(codecs()).hasSizeGreaterThan(1).containsOnly(Compression.ZSTD);
    }

    @Test
    void aReaderGetsTheFullSize() {
        append(50, value -> {});
        var decoder = new BatchDecoder(new TopicPartition("out", 0), 0);

        decoder.setBatches(output.finish(), 50);

        SourceBatch batch = decoder.next();
        assertThat(batch.records().count()).isEqualTo(50);
        assertThat(batch.bytes()).isGreaterThanOrEqualTo(50 * VALUE_BYTES);
    }

    @Test
    void compressionPausesIfItDoesNotPay() {
        append(300, new Random(1)::nextBytes);

        assertThat(codecs()).containsExactly(Compression.ZSTD, Compression.NONE, Compression.NONE);
    }

    @Test
    void batchesKeepTheirOrderIfOnlySomeAreCompressed() {
        append(3_000, _ -> {});
        append(500, new Random(1)::nextBytes);
        append(6_000, _ -> {});
        var decoder = new BatchDecoder(new TopicPartition("out", 0), 0);
        ByteBuffer batches = output.finish();
        BatchView view = new BatchView();
        long offset = 0;
        for (int at = 0; at < batches.limit(); at += view.sizeBytes()) {
            view.wrap(batches, at).assignOffset(offset, 0);
            offset = view.nextOffset();
        }
        decoder.setBatches(batches, offset);

        List<Long> timestamps = new ArrayList<>();
        for (SourceBatch batch = decoder.next(); batch != null; batch = decoder.next()) {
            for (int row = 0; row < batch.count(); row++) {
                timestamps.add(batch.timestampMs(row));
            }
        }
        assertThat(timestamps)
                .isEqualTo(LongStream.of(3_000, 500, 6_000)
                        .flatMap(count -> LongStream.range(0, count))
                        .boxed()
                        .toList());
    }

    @Test
    void theBatchesOfAnAbortedCommitDoNotReachTheNextOne() {
        append(3_000, _ -> {});
        compression.clear();
        output.clear();
        append(200, _ -> {});

        assertThat(codecs()).hasSize(2);
    }

    @Test
    void theSettingOfTheTopicDecides() {
        compression.follow("uncompressed");
        append(50, value -> {});

        assertThat(codecs()).containsExactly(Compression.NONE);
    }

    private void append(int count, Consumer<byte[]> fill) {
        Row row = Row.reusable();
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[VALUE_BYTES];
            fill.accept(value);
            row.key().wrapBytes(value, 0, 1);
            row.value().wrapBytes(value, 0, value.length);
            output.append(row.reuse(i, List.of(), null));
        }
    }

    private List<Compression> codecs() {
        List<Compression> codecs = new ArrayList<>();
        ByteBuffer batches = output.finish();
        BatchView view = new BatchView();
        for (int at = 0; at < batches.limit(); at += view.sizeBytes()) {
            codecs.add(Compression.of(view.wrap(batches, at).compressionId()));
        }
        return codecs;
    }
}
