package io.splashdam.streams.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchDamage;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.serde.StandardCodecs;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class BatchDecoderTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final List<String> expected = new ArrayList<>();
    private final ByteBuffer log = ByteBuffer.allocate(1 << 20);
    private long nextOffset;

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private void write(Compression compression, boolean isControl, int records, Random random) {
        BatchBuilder builder =
                new BatchBuilder(1 << 20).compression(compression).control(isControl);
        builder.begin(ByteBuffer.allocate(256));
        for (int i = 0; i < records; i++) {
            String key = random.nextInt(4) == 0 ? null : "k" + random.nextInt(100);
            String value = random.nextInt(4) == 0 ? null : "v" + random.nextInt(100);
            List<RecordHeader> headers =
                    random.nextInt(5) == 0 ? List.of(new RecordHeader("h", bytes("x" + i))) : List.of();
            builder.append(nextOffset + i, bytes(key), bytes(value), headers);
            if (!isControl) {
                expected.add((nextOffset + i) + ":" + key + "=" + value + headers.size());
            }
        }
        ByteBuffer batch = builder.build();
        new BatchView().wrap(batch, 0).assignOffset(nextOffset, 0);
        log.put(batch);
        nextOffset += records;
    }

    private List<String> decode(BatchDecoder decoder) {
        decoder.setBatches(log.duplicate().flip(), nextOffset);
        List<String> found = new ArrayList<>();
        long position = -1;
        for (SourceBatch batch = decoder.next(); batch != null; batch = decoder.next()) {
            RecordBatch records = batch.records();

            for (int row = 0; row < records.count(); row++) {
                found.add((batch.baseOffset() + records.origin(row)) + ":"
                        + records.keys()
                                .wrap(row, StandardCodecs.STRING, Field.reusable())
                                .get() + "="
                        + records.values()
                                .wrap(row, StandardCodecs.STRING, Field.reusable())
                                .get()
                        + records.headers(row).size());
                assertThat(records.timestampMs(row)).isEqualTo(batch.baseOffset() + records.origin(row));
            }
            assertThat(batch.nextOffset()).isGreaterThan(position);
            position = batch.nextOffset();
        }
        assertThat(position).isEqualTo(nextOffset);
        return found;
    }

    /** Repeat one: {@code mvn -pl streams-api -am test -Dtest=BatchDecoderTest}; the seed is in the test's name. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void everyRecordOfEveryBatchComesOnceWhateverItsCodec(long seed) {
        Random random = new Random(seed);
        Compression[] codecs = Compression.values();
        for (int i = 0; i < 12; i++) {
            boolean isControl = random.nextInt(5) == 0;
            Compression codec =
                    isControl || random.nextBoolean() ? Compression.NONE : codecs[random.nextInt(codecs.length)];
            write(codec, isControl, isControl ? 1 : 1 + random.nextInt(300), random);
        }
        assertThat(decode(new BatchDecoder(PARTITION, 0))).isEqualTo(expected);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void batchesThatAreDecodedAheadComeInTheirOrderAlsoAfterASeek(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 60; i++) {
            boolean isControl = random.nextInt(10) == 0;
            Compression codec = isControl || random.nextInt(6) == 0 ? Compression.NONE : Compression.ZSTD;
            write(codec, isControl, isControl ? 1 : 1 + random.nextInt(300), random);
        }
        var decoder = new BatchDecoder(PARTITION, 0);
        decoder.decodeAhead(new AheadDecoder(PARTITION, () -> StandardCodecs.STRING, () -> 1));
        decoder.setBatches(log.duplicate().flip(), nextOffset);
        for (int left = random.nextInt(20); left > 0; left--) {
            decoder.next();
        }
        decoder.seek(0);

        assertThat(decode(decoder)).isEqualTo(expected);
    }

    @Test
    void everyKindOfLineHeaderSurvivesTheCopiesOfABatch() {
        List<List<String>> headers = List.of(
                List.of("_sdl=a.csv:2*"),
                List.of("_sdl=m/a.csv:3"),
                List.of(),
                List.of("_sdl=m/"),
                List.of("_sdl=a.csv:5", "h=x"),
                List.of("_sdl=a.csv:6"));
        BatchBuilder builder = new BatchBuilder();
        builder.begin(log);
        headers.forEach(ofRecord -> builder.append(
                0,
                bytes("k"),
                bytes("v"),
                ofRecord.stream()
                        .map(text -> new RecordHeader(text.split("=", -1)[0], bytes(text.split("=", -1)[1])))
                        .toList()));
        var decoder = new BatchDecoder(PARTITION, 0);
        decoder.setBatches(builder.build(), headers.size());
        var whole = new SourceBatch();
        whole.copyFrom(decoder.next(), 0);
        var rowByRow = SourceBatch.from(PARTITION, 0, 0);
        for (int row = 0; row < headers.size(); row++) {
            rowByRow.add(whole, row);
        }

        for (int row = 0; row < headers.size(); row++) {
            assertThat(rowByRow.records().headers(row))
                    .extracting(header -> header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8))
                    .isEqualTo(headers.get(row));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "ZSTD"})
    void positionsAndTheirWritersSurviveTheCopiesOfABatch(Compression compression) {
        Header other = new org.apache.kafka.common.header.internals.RecordHeader("h", bytes("x"));
        // The varints of the writers 200 and 264 differ only in their second byte.
        List<List<Header>> headers = List.of(
                positioned(List.of(), 200, 0),
                positioned(List.of(), 200, 1),
                positioned(List.of(), 264, 2),
                positioned(List.of(other), 200, 3),
                List.of(SnapshotHeader.of(5, false)),
                List.of(),
                List.of(),
                positioned(List.of(), 264, 7),
                List.of());
        BatchBuilder builder = new BatchBuilder().compression(compression);
        builder.begin(log);
        headers.forEach(ofRecord -> builder.append(
                0,
                bytes(null),
                bytes(null),
                ofRecord.stream()
                        .map(header -> new RecordHeader(header.key(), header.value()))
                        .toList()));
        var decoder = new BatchDecoder(PARTITION, 0);
        decoder.setBatches(builder.build(), headers.size());
        SourceBatch decoded = decoder.next();
        var whole = new SourceBatch();
        whole.copyFrom(decoded, 0);
        var rowByRow = SourceBatch.from(PARTITION, 0, 0);
        IntStream.range(0, headers.size()).forEach(row -> rowByRow.add(whole, row));

        for (RecordBatch records : List.of(decoded.records(), whole.records(), rowByRow.records())) {
            for (int row = 0; row < headers.size(); row++) {
                var ofRow = new TimedPosition(new Position());
                var ofHeaders = new TimedPosition(new Position());
                assertThat(records.headers(row)).isEqualTo(headers.get(row));
                assertThat(records.readPosition(row, 0, ofRow))
                        .isEqualTo(PositionHeader.read(headers.get(row), 0, ofHeaders));
                assertThat(ofRow.position()).isEqualByComparingTo(ofHeaders.position());
            }
            assertThat(IntStream.range(0, headers.size()).filter(records::hasOtherHeaders))
                    .containsExactly(3, 4);
            assertThat(IntStream.range(1, headers.size()).filter(records::continuesWriter))
                    .containsExactly(1, 6);
        }
    }

    private static List<Header> positioned(List<Header> others, long writer, long offset) {
        var position = new TimedPosition(new Position().set(1_000, 1, offset));
        return PositionHeader.add(others, writer, position, new ByteSink(0));
    }

    @Test
    void recordsBeforeThePositionAreLeftOut() {
        write(Compression.NONE, false, 10, new Random(1));
        write(Compression.GZIP, false, 10, new Random(2));
        assertThat(decode(new BatchDecoder(PARTITION, 13))).isEqualTo(expected.subList(13, 20));
    }

    @Test
    void manyRecordsOfOneCommitBecomeSeveralBatches() {
        PartitionOutput output = new PartitionOutput(new OutputCompression());
        for (int round = 0; round < 2; round++) {
            byte[] value = new byte[1000];
            for (int i = 0; i < 2_000; i++) {
                byte[] key = bytes("key-" + i);
                Row row = Row.reusable();
                row.key().wrapBytes(key);
                row.value().wrapBytes(i % 3 == 0 ? null : value);
                output.append(row.reuse(i, List.of(), null));
            }
            assertThat(output.records()).isEqualTo(2_000);
            ByteBuffer batches = output.finish();
            int records = 0;
            int count = 0;
            BatchView view = new BatchView();
            for (int at = 0; at < batches.limit(); at += view.sizeBytes()) {
                assertThat(view.wrap(batches, at).isValid()).isTrue();
                records += view.count();
                count++;
            }
            assertThat(records).isEqualTo(2_000);
            assertThat(count).isGreaterThan(1);
            output.clear();
            assertThat(output.isEmpty()).isTrue();
        }
    }

    /** The broker rejects such batches, but Apache Kafka may have accepted them. */
    @ParameterizedTest
    @EnumSource(Compression.class)
    void recordsThatCannotBeReadAreSkipped(Compression compression) {
        for (BatchDamage damage : BatchDamage.values()) {
            ByteBuffer batch = damage.batch(compression, 1_000);
            BatchView view = new BatchView().wrap(batch, 0);
            view.assignOffset(nextOffset, 0);
            nextOffset = view.nextOffset();
            log.put(batch);
        }
        write(Compression.NONE, false, 1, new Random(1));
        BatchDecoder decoder = new BatchDecoder(PARTITION, 0);
        decoder.setBatches(log.duplicate().flip(), nextOffset);
        long lastRead = -1;
        for (SourceBatch batch = decoder.next(); batch != null; batch = decoder.next()) {
            int count = batch.records().count();
            lastRead =
                    count == 0 ? lastRead : batch.baseOffset() + batch.records().origin(count - 1);
        }
        assertThat(lastRead).isEqualTo(nextOffset - 1);
    }
}
