package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.metrics.DropCounts;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.order.Outliers;
import io.splashdam.streams.engine.order.ReplayTimes;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.source.Snapshot;
import io.splashdam.streams.engine.time.ApplicationClock;
import io.splashdam.streams.engine.time.Arrivals;
import io.splashdam.streams.engine.time.PartitionClock;
import io.splashdam.streams.engine.time.ReadingTime;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Holds what the {@linkplain RecordQueue queues} of a thread share. Without a source, as in a test driver, only the
 * records that have been added are ordered, and no timestamp is in the future.
 *
 * <p>Owned by the stream thread.
 */
public final class InputContext implements PartitionClock.WallClock {
    private static final Logger log = EscapingLogger.of(InputContext.class);
    private static final int MAX_SPARE_BATCHES = 8;
    private static final int MIN_SPARE_BYTES = 64 << 10;
    private static final int MAX_SPARE_BYTES = 1 << 20;
    private static final long REPORT_INTERVAL_MS = 10_000;

    /** Large batches that have been processed, whose memory is used again. */
    private final Deque<SourceBatch> spare = new ArrayDeque<>();

    private final Set<String> reportedTopics = new HashSet<>();
    private final Map<String, Long> reportedAheadMs = new HashMap<>();
    private final Map<String, Long> warnedAheadMs = new HashMap<>();
    private final Map<String, Arrivals> arrivals = new HashMap<>();
    private final ReadingTime reading = new ReadingTime(InputWait.SHORT_MS);
    private final InputLags lags;
    private final DropCounts drops;
    private final ReplayTimes replayTimes;
    private final ApplicationClock applicationClock;
    private final long maxTaskIdleMs;
    private final long maxAheadMs;
    private final long graceMs;
    private final boolean usesTime;
    private final boolean limitsWaits;
    private @Nullable RecordSource source;
    private long nowMs;
    private @Nullable Snapshot latestSnapshot;
    private long nextRound = 1;
    private long futureRecords;
    private long reportedMs = -REPORT_INTERVAL_MS;

    /**
     * @param graceMs the longest grace period of the application, and so the disorder that it expects
     * @param usesTime false if no record can be late, or be joined with a row of another time
     */
    public InputContext(EngineConfig config, long graceMs, boolean usesTime) {
        this.graceMs = graceMs;
        this.usesTime = usesTime;
        this.limitsWaits = config.maxOrderWaitMs() >= 0;
        this.drops = config.metrics().drops();
        this.replayTimes = config.replayTimes();
        this.applicationClock = config.applicationClock();
        this.lags = config.metrics().meter().lags();
        this.maxTaskIdleMs = config.maxTaskIdleMs();

        this.maxAheadMs = config.maxTimestampAheadMs();
    }

    /** Must be called before the first queue is created. */
    void attach(RecordSource attached) {
        source = attached;
    }

    public InputLags lags() {
        return lags;
    }

    ApplicationClock applicationClock() {
        return applicationClock;
    }

    @Override
    public long earlierWatermarkMs(TopicPartition input) {
        return applicationClock.earlierWatermarkMs(input);
    }

    @Override
    public boolean isLive() {
        return applicationClock.input() == ApplicationClock.Input.LIVE;
    }

    boolean awaitsReplayTimes() {
        return replayTimes.isAwaited();
    }

    /** Returns the range that gives a record its time in a replay, or null. */
    ReplayTimes.@Nullable Range replayRange(SourceBatch batch, int index) {
        return replayTimes.isSet()
                ? replayTimes.find(
                        batch.partition(), batch.offset(index), batch.records().timestampMs(index))
                : null;
    }

    void setTime(long wallClockMs) {
        nowMs = wallClockMs;
        if (source != null) {
            reading.onPoll(wallClockMs);
        }
    }

    @Override
    public long readUpToMs(String topic) {
        long copiedMs = applicationClock.isBounded() ? nowMs : applicationClock.copiedMs(List.of(topic));
        return Math.min(reading.readUpToMs(nowMs), copiedMs);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public boolean isStopped() {
        return source != null && source.hasInputLimit();
    }

    long limitHeldMs(String topic) {
        return source == null ? HeldTimes.NOTHING : source.limitHeldMs(topic);
    }

    @Override
    public boolean isFuture(long timestampMs) {
        return timestampMs - nowMs > maxAheadMs && source != null;
    }

    /** Logs a record whose timestamp {@link #isFuture}, and the number of those since the last one that was logged. */
    @Override
    public void reportFuture(TopicPartition partition, long offset, long timestampMs) {
        futureRecords++;
        if (Math.abs(nowMs - reportedMs) >= REPORT_INTERVAL_MS) {
            reportedMs = nowMs;
            log.warn(
                    "The record at offset {} of {} has the timestamp {}, which is more than timestamp.ahead.max.ms={} ahead of"
                            + " the clock. It is processed, but advances no time. Such records so far: {}",
                    offset,
                    partition,
                    Instant.ofEpochMilli(timestampMs),
                    maxAheadMs,
                    futureRecords);
        }
    }

    /** See {@link Outliers#isIsolated}. */
    boolean isIsolated(long timeMs, long neighbourMs) {
        return Outliers.isIsolated(timeMs, neighbourMs, nowMs) && source != null;
    }

    /** Logs a record that has advanced the logical time far beyond the records after it. */
    void reportOutlier(TopicPartition partition, long offset, long timestampMs, long aheadMs, boolean isSerious) {
        if (!usesTime) {
            return;
        }
        boolean isWarning =
                aheadMs > graceMs && (isSerious || drops.all().stream().anyMatch(each -> each.cause() == Cause.LATE));
        Map<String, Long> reported = isWarning ? warnedAheadMs : reportedAheadMs;
        // Input that is slightly out of order has such records in each partition.
        if (aheadMs < 2 * reported.getOrDefault(partition.topic(), 0L)) {
            return;
        }
        reported.put(partition.topic(), aheadMs);
        String text = String.format(
                Locale.ROOT,
                "The record at topic %s, partition %d, offset %d has the timestamp %s, which is %d s ahead of the records"
                        + " after it, so these can be late. If that timestamp is wrong, correct it in the input,"
                        + " or with an extractor before the first repartitioning",
                partition.topic(),
                partition.partition(),
                offset,
                Instant.ofEpochMilli(timestampMs),
                aheadMs / 1_000);
        if (isWarning) {
            log.warn("{}", text);
        } else {
            log.info("{}", text);
        }
    }

    void reportMissingPositions(String repartitionTopic) {
        if (reportedTopics.add(repartitionTopic)) {
            log.warn(
                    "Topic {} has records without positions, which can become late. Either an earlier topology has"
                            + " written them, or an interceptor removes the header splashdam.position",
                    repartitionTopic);
        }
    }

    /** Returns true if a partition has no records left in the log. This may take a while. */
    boolean isAtEnd(TopicPartition partition) {
        return source == null || source.isAtEnd(partition);
    }

    /** Returns false if no record ever waits for a partition. */
    public boolean mayWait() {
        return source != null && maxTaskIdleMs >= 0;
    }

    /** Returns how long records wait for a partition that has been read to its end (KIP-695). */
    long maxIdleMs() {
        return source == null ? 0 : maxTaskIdleMs;
    }

    boolean knowsCurrentEnds() {
        return source == null || source.knowsCurrentEnds();
    }

    /** An ordered task waits for open transactions too. If the source does not know the current ends, a round finds them. */
    boolean isReadToEnd(TopicPartition partition, boolean isOrdered) {
        return source == null
                || maxTaskIdleMs < 0
                || (isOrdered && knowsCurrentEnds() ? source.isAtEnd(partition) : source.isReadToEnd(partition));
    }

    void onSnapshot(Snapshot snapshot) {
        // A partition that is behind can still name an earlier snapshot.
        if (latestSnapshot == null
                || !latestSnapshot.origin().equals(snapshot.origin())
                || latestSnapshot.number() < snapshot.number()) {
            latestSnapshot = snapshot;
        }
    }

    /** Returns the snapshot that an ordered input has named last, or null. */
    public @Nullable Snapshot latestSnapshot() {
        return latestSnapshot;
    }

    boolean canSeek() {
        return source != null;
    }

    void seek(TopicPartition partition, long offset) {
        if (source == null) {
            throw new IllegalStateException("Expected a source that reads " + partition + " again, but there is none");
        }
        source.seek(partition, offset);
    }

    /** Returns the first round that covers the records that are read now. */
    long nextRound() {
        return nextRound;
    }

    /** Returns the number of a round that begins now. */
    long beginRound() {

        return nextRound++;
    }

    /** Returns the same object for all partitions of a topic. */
    Arrivals arrivals(String topic, InputWait wait) {
        return arrivals.computeIfAbsent(topic, any -> new Arrivals(wait, nowMs));
    }

    Collection<Arrivals> arrivals() {
        return arrivals.values();
    }

    /** Returns true if records overtake a slow writer after {@code processing.order.max.wait.ms}. */
    boolean limitsWaits() {
        return limitsWaits;
    }

    /** Returns a copy that stays valid when the source reuses a batch. */
    SourceBatch copy(SourceBatch batch, long round) {
        SourceBatch copy = isReusable(batch) && !spare.isEmpty() ? spare.pop() : new SourceBatch();
        copy.copyFrom(batch, round);
        return copy;
    }

    void recycle(SourceBatch batch) {
        if (spare.size() < MAX_SPARE_BATCHES && isReusable(batch)) {
            spare.push(batch);
        }
    }

    private static boolean isReusable(SourceBatch batch) {
        return batch.records().isFull() || (batch.bytes() >= MIN_SPARE_BYTES && batch.bytes() <= MAX_SPARE_BYTES);
    }
}
