package io.splashdam.broker.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the scan with the cursor, on valid and damaged records. */
class RecordScanTest {
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final int ROUNDS = 30_000;

    private final RecordScan scan = new RecordScan();
    private final RecordCursor cursor = new RecordCursor();

    private record Summary(long minTimestampDelta, long maxTimestampDelta, boolean lacksKey) {}

    @Test
    void acceptsAllOrdinaryBatchesAndNoneThatTheCursorRejects() {
        long seed = Long.getLong("splashdam.seed", 20261226L);
        Random random = new Random(seed);
        int rejected = 0;
        for (int round = 0; round < ROUNDS; round++) {
            ByteBuffer bytes = batch(random);
            int damages = random.nextInt(3);
            for (int i = 0; i < damages; i++) {
                int value = random.nextBoolean() ? random.nextInt() : random.nextInt(8) - 2;
                bytes.put(random.nextInt(BatchView.HEADER_BYTES, bytes.limit()), (byte) value);
            }
            BatchView batch = new BatchView().wrap(bytes, 0);
            Summary found = scanned(batch);
            Summary expected = walked(batch);
            rejected += expected == null ? 1 : 0;
            if (found != null || damages == 0) {
                assertThat(found)
                        .as("round %s; repeat with -Dtest=RecordScanTest -Dsplashdam.seed=%s", round, seed)
                        .isNotNull()
                        .isEqualTo(expected);
            }
        }
        assertThat(rejected).isGreaterThan(ROUNDS / 10);
    }

    @Test
    void slicesHaveTheRecordsOfTheCursor() {
        long seed = Long.getLong("splashdam.seed", 20261226L);
        Random random = new Random(seed);
        var slices = new RecordSlices();
        int compared = 0;
        for (int round = 0; round < ROUNDS / 3; round++) {
            ByteBuffer bytes = batch(random);
            if (random.nextBoolean()) {
                bytes.put(random.nextInt(BatchView.HEADER_BYTES, bytes.limit()), (byte) (random.nextInt(8) - 2));
            }
            boolean isOrdinary = cursor.open(new BatchView().wrap(bytes, 0)).readAll(slices);
            for (int index = 0; isOrdinary && cursor.next(); index++, compared++) {
                RecordView record = cursor.record();
                assertThat(List.of(
                                slices.timestampMs(index),
                                slices.keyPosition(index),
                                slices.keyBytes(index),
                                slices.valuePosition(index),
                                slices.valueBytes(index),
                                slices.headers(index, RecordScanTest::text)))
                        .as("round %s; repeat with -Dtest=RecordScanTest -Dsplashdam.seed=%s", round, seed)
                        .isEqualTo(List.of(
                                record.timestampMs(),
                                record.keyPosition(),
                                record.keyBytes(),
                                record.valuePosition(),
                                record.valueBytes(),
                                record.headers(RecordScanTest::text)));
            }
        }
        assertThat(compared).isGreaterThan(ROUNDS / 6);
    }

    private static String text(String key, byte @Nullable [] value) {
        return key + Arrays.toString(value);
    }

    @Test
    void aValidBatchWithALargeTimestampDeltaIsLeftToTheCursor() {
        BatchBuilder builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(256));
        builder.append(0, null, new byte[1]);
        builder.append(NOW_MS, null, new byte[1]);
        ByteBuffer bytes = builder.build();
        var rules = new BatchRules(1000, 1000, false, false, Long.MAX_VALUE, 0, true, true, false, 1000);

        assertThat(scanned(new BatchView().wrap(bytes, 0))).isNull();
        assertThat(new BatchCheck().check(bytes, rules, NOW_MS)).isEqualTo(new BatchCheckResult.Valid(1, 2, NOW_MS));
    }

    private @Nullable Summary scanned(BatchView batch) {
        return cursor.open(batch).isAcceptedBy(scan)
                ? new Summary(scan.minTimestampDelta(), scan.maxTimestampDelta(), scan.lacksKey())
                : null;
    }

    private @Nullable Summary walked(BatchView batch) {
        long min = Long.MAX_VALUE;
        long max = Long.MIN_VALUE;
        boolean lacksKey = false;
        RecordView record = cursor.open(batch).record();
        try {
            for (int index = 0; cursor.next(); index++) {
                record.checkHeaders();
                if (record.offset() != index) {
                    return null;
                }
                min = Math.min(min, record.timestampMs() - batch.baseTimestamp());
                max = Math.max(max, record.timestampMs() - batch.baseTimestamp());
                lacksKey |= !record.hasKey();
            }
        } catch (MalformedBatchException e) {
            return null;
        }
        return new Summary(min, max, lacksKey);
    }

    private static ByteBuffer batch(Random random) {
        BatchBuilder builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(256));
        for (int left = 1 + random.nextInt(random.nextInt(50) == 0 ? 100 : 3); left > 0; left--) {
            List<RecordHeader> headers = new ArrayList<>();
            while (random.nextInt(3) == 0) {
                headers.add(new RecordHeader("h".repeat(random.nextInt(3)), field(random)));
            }
            long timestampMs = NOW_MS + random.nextInt(1 << random.nextInt(27));
            builder.append(timestampMs, field(random), field(random), headers);
        }
        return builder.build();
    }

    private static byte @Nullable [] field(Random random) {
        return random.nextInt(5) == 0 ? null : new byte[random.nextInt(random.nextInt(100) == 0 ? 20_000 : 4)];
    }
}
