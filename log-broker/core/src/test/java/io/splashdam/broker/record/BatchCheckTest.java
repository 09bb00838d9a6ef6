package io.splashdam.broker.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.record.BatchCheckResult.Rejected;
import io.splashdam.broker.record.BatchCheckResult.Valid;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BatchCheckTest {
    private static final long NOW_MS = 1_700_000_000_000L;

    private final BatchCheck check = new BatchCheck();

    @Test
    void severalBatchesAreAcceptedIfTheRulesAllowThem() {
        ByteBuffer two = join(batch(Compression.NONE, NOW_MS, NOW_MS - 5), batch(Compression.LZ4, NOW_MS + 3));
        assertThat(check.check(two, BatchRules.defaults().forRequest(true, false, true), NOW_MS))
                .isEqualTo(new Valid(2, 3, NOW_MS + 3));
        assertRefused(two, BatchRules.defaults(), ErrorCode.INVALID_RECORD);
    }

    @Test
    void anEmptyBufferIsRejected() {
        assertRefused(ByteBuffer.allocate(0), BatchRules.defaults(), ErrorCode.INVALID_RECORD);
    }

    @Test
    void onlyTheBytesBetweenPositionAndLimitAreChecked() {
        ByteBuffer batch = batch(Compression.NONE, NOW_MS);
        ByteBuffer frame = ByteBuffer.allocate(batch.remaining() + 20);
        frame.position(7).put(batch).limit(frame.position()).position(7);
        assertThat(check.check(frame, BatchRules.defaults(), NOW_MS)).isEqualTo(new Valid(1, 1, NOW_MS));
        assertThat(frame.position()).isEqualTo(7);
    }

    @Test
    void transactionalRecordsNeedATransactionalId() {
        BatchBuilder builder = new BatchBuilder().producer(1, (short) 0, 0).transactional(true);
        builder.begin(ByteBuffer.allocate(128));
        builder.append(NOW_MS, null, new byte[1]);
        ByteBuffer batch = builder.build();
        assertRefused(batch, BatchRules.defaults(), ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(check.check(batch, BatchRules.defaults().forRequest(true, true, false), NOW_MS))
                .isInstanceOf(Valid.class);
    }

    @Test
    void controlBatchesOfClientsAreRejected() {
        ByteBuffer marker = new EndTransactionMarker(true, 3).toBatch(1, (short) 0, NOW_MS);
        Rejected rejected = assertRefused(marker, BatchRules.defaults(), ErrorCode.INVALID_RECORD);
        assertThat(rejected.message()).contains("control batch");
    }

    @Test
    void anAppendLargerThanASegmentIsRefused() {
        BatchRules rules =
                new BatchRules(1000, 80, false, false, Long.MAX_VALUE, Long.MAX_VALUE, true, false, false, 1000);
        BatchBuilder builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(128));
        builder.append(NOW_MS, null, new byte[100]);
        assertRefused(builder.build(), rules, ErrorCode.RECORD_LIST_TOO_LARGE);
    }

    @Test
    void aTopicThatAllowsZeroBytesRefusesAll() {
        BatchRules rules =
                new BatchRules(0, 1000, false, false, Long.MAX_VALUE, Long.MAX_VALUE, true, false, false, 1000);
        assertRefused(batch(Compression.NONE, NOW_MS), rules, ErrorCode.MESSAGE_TOO_LARGE);
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void timestampsOutOfRangeAreRefused(Compression compression) {
        BatchRules rules = rules(false, false);
        assertRefused(batch(compression, NOW_MS, NOW_MS + 2000), rules, ErrorCode.INVALID_TIMESTAMP);
        assertRefused(batch(compression, NOW_MS - 2000, NOW_MS), rules, ErrorCode.INVALID_TIMESTAMP);
        assertThat(check.check(batch(compression, NOW_MS - 900, NOW_MS + 900), rules, NOW_MS))
                .isInstanceOf(Valid.class);
    }

    /**
     * Kafka appends some of these batches, for example with trailing bytes or unordered offset deltas. Consumers then
     * fail to read them.
     */
    @ParameterizedTest
    @EnumSource(Compression.class)
    void recordsThatCannotBeReadAreRefusedUnderEachCodec(Compression compression) {
        for (BatchDamage damage : BatchDamage.values()) {
            BatchCheckResult verdict = check.check(damage.batch(compression, NOW_MS), BatchRules.defaults(), NOW_MS);
            assertThat(verdict).as("%s", damage).isInstanceOf(Rejected.class);
            assertThat(((Rejected) verdict).error()).as("%s", damage).isEqualTo(ErrorCode.INVALID_RECORD);
        }
    }

    @Test
    void timestampsAreNotCheckedUnderLogAppendTime() {
        assertThat(check.check(batch(Compression.NONE, 5), rules(false, true), NOW_MS))
                .isInstanceOf(Valid.class);
    }

    @Test
    void noTimestampIsNeitherTooOldNorTooNew() {
        assertThat(check.check(batch(Compression.NONE, -1), rules(false, false), NOW_MS))
                .isInstanceOf(Valid.class);
    }

    @Test
    void aProducerMustNotClaimLogAppendTime() {
        ByteBuffer batch = batch(Compression.NONE, NOW_MS);
        new BatchView().wrap(batch, 0).stampLogAppendTime(NOW_MS);
        assertRefused(batch, BatchRules.defaults(), ErrorCode.INVALID_TIMESTAMP);
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void compactedTopicsRefuseRecordsWithoutAKey(Compression compression) {
        Rejected rejected =
                assertRefused(batch(compression, NOW_MS, NOW_MS), rules(true, false), ErrorCode.INVALID_RECORD);
        assertThat(rejected.recordErrors()).hasSize(2);
        assertThat(rejected.recordErrors().get(1).index()).isEqualTo(1);
    }

    @Test
    void aWrongMaximumTimestampIsCorrected() {
        ByteBuffer batch = batch(Compression.NONE, NOW_MS - 20, NOW_MS - 10);
        BatchView view = new BatchView().wrap(batch, 0);
        view.correctMaxTimestamp(NOW_MS);
        assertThat(check.check(batch, BatchRules.defaults(), NOW_MS)).isEqualTo(new Valid(1, 2, NOW_MS - 10));
        assertThat(view.maxTimestamp()).isEqualTo(NOW_MS - 10);
        assertThat(view.isValid()).isTrue();
    }

    @Test
    void aDecompressionBombIsRejected() {
        BatchBuilder builder = new BatchBuilder().compression(Compression.GZIP);
        builder.begin(ByteBuffer.allocate(128));
        builder.append(NOW_MS, null, new byte[10_000_000]);
        BatchRules rules = new BatchRules(
                1 << 20, 1 << 30, false, false, Long.MAX_VALUE, Long.MAX_VALUE, true, false, false, 1 << 20);
        assertRefused(builder.build(), rules, ErrorCode.MESSAGE_TOO_LARGE);
    }

    private Rejected assertRefused(ByteBuffer batches, BatchRules rules, ErrorCode error) {
        BatchCheckResult verdict = check.check(batches, rules, NOW_MS);
        assertThat(verdict).isInstanceOf(Rejected.class);
        assertThat(((Rejected) verdict).error()).isEqualTo(error);
        return (Rejected) verdict;
    }

    private static BatchRules rules(boolean isCompacted, boolean isLogAppendTime) {
        return new BatchRules(1 << 20, 1 << 30, isCompacted, isLogAppendTime, 1000, 1000, true, false, false, 1 << 20);
    }

    private static ByteBuffer batch(Compression compression, long... timestampsMs) {
        BatchBuilder builder = new BatchBuilder().compression(compression);
        builder.begin(ByteBuffer.allocate(128));
        for (long timestampMs : timestampsMs) {
            builder.append(timestampMs, null, new byte[10]);
        }
        return builder.build();
    }

    private static ByteBuffer join(ByteBuffer first, ByteBuffer second) {
        return ByteBuffer.allocate(first.remaining() + second.remaining())
                .put(first)
                .put(second)
                .flip();
    }
}
