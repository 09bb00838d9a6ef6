package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.watermark.WatermarkInput;
import io.splashdam.streams.kstream.Watermarks;
import java.util.function.BooleanSupplier;

/** The watermark of a source partition: its latest timestamp less the bound. Pure. Owned by the stream thread. */
final class PartitionWatermark implements WatermarkInput {
    private final Watermarks config;
    private long latestMs = NONE;

    /** When records were last read, by the wall clock. */
    private long lastReadMs;

    private final long startMs;

    /** When the last of the known records arrived, as far as that was before {@link #startMs}. */
    private long arrivedMs;

    /** When the last record of an earlier run arrived, or {@link #startMs}. */
    private long stoppedMs;

    /** How far the wall clock has advanced the time of the idle partition. */
    private long passedMs;

    /** The time up to which the partition has followed other partitions or its writers. */
    private long followedMs = NONE;

    /** The greatest watermark that the wall clock has caused, also in earlier runs. */
    private long byClockMs = NONE;

    private boolean isIdle;
    private boolean isOwnTopic;
    private boolean isLimited;

    PartitionWatermark(Watermarks config, long nowMs) {
        this.config = config;
        this.lastReadMs = nowMs;
        this.startMs = nowMs;
        this.arrivedMs = nowMs;
        this.stoppedMs = nowMs;
    }

    /** A partition that tasks write becomes idle by itself if it has neither records nor their progress. */
    void setOwnTopic(boolean isOn) {
        isOwnTopic = isOn;
    }

    /** Continues from the latest timestamp of an earlier run, and from its {@link #arrivedMs}, which may be {@link #NONE}. */
    void resume(long timestampMs, long committedArrivalMs) {
        latestMs = Math.max(latestMs, timestampMs);
        stoppedMs = committedArrivalMs == NONE ? startMs : Math.min(startMs, committedArrivalMs);
        arrivedMs = stoppedMs;
    }

    /** Called before {@link #onRead}. Only a record that was written during a stop has arrived before it is read. */
    void onArrival(long logTimestampMs, long nowMs) {
        boolean isOfStop = stoppedMs <= logTimestampMs && logTimestampMs < startMs;
        arrivedMs = Math.max(arrivedMs, isOfStop ? logTimestampMs : nowMs);
    }

    /** Returns what a commit has to keep, so that the time of a stop counts. It is {@link #NONE} if time does not follow the wall clock. */
    long arrivedMs() {
        return config.isByWallClock() && latestMs != NONE ? arrivedMs : NONE;
    }

    /** Called when a record has been read. */
    void onRead(long timestampMs, long nowMs) {
        latestMs = Math.max(latestMs, timestampMs);
        lastReadMs = nowMs;
        passedMs = 0;
        isIdle = false;
    }

    /** Called while the input has no limit. The time of an earlier limit does not count as silence. */
    void endLimit(long nowMs) {
        if (isLimited) {
            isLimited = false;
            onRead(NONE, nowMs);
        }
    }

    /**
     * Lets the wall clock pass.
     *
     * @param isAtEnd is asked before the partition becomes idle. One with unread records is slow, not idle
     * @param isLive true if the input has all records that have arrived during a stop, so that the time of that stop counts
     */
    void onWallClock(long nowMs, BooleanSupplier isAtEnd, boolean isLive) {
        long unusedMs =
                isOwnTopic && latestMs == NONE && followedMs == NONE ? IdleOperator.IDLE_AFTER_MS : Long.MAX_VALUE;
        long quietMs = nowMs - (isLive && arrivedMs < startMs ? arrivedMs : lastReadMs);
        isIdle = isIdle || (quietMs >= Math.min(unusedMs, config.idleAfterMs()) && isAtEnd.getAsBoolean());
        passedMs = isIdle && config.isByWallClock() ? Math.max(0, quietMs) : 0;
        keepByClock(passedMs > 0 ? watermarkMs() : NONE);
    }

    void keepByClock(long watermarkMs) {
        byClockMs = Math.max(byClockMs, watermarkMs);
    }

    /** Returns what a commit has to keep, so that a replay closes the same windows. */
    long byClockMs() {
        return byClockMs;
    }

    /** Called after {@link #onLimit} with the {@link #byClockMs} of the run that is replayed. It applies when all records have been read. */
    void repeatClock(long watermarkMs) {
        if (isIdle && config.isByWallClock()) {
            follow(watermarkMs);
            keepByClock(watermarkMs);
        }
    }

    /**
     * Replaces {@link #onWallClock} while the input has a limit. A partition that can become idle does so as soon as it has reached
     * the limit, so that the results do not depend on the duration of the run.
     */
    void onLimit(BooleanSupplier isAtLimit) {
        isLimited = true;
        isIdle = config.idleAfterMs() != Watermarks.NEVER && !isOwnTopic && isAtLimit.getAsBoolean();
        passedMs = 0;
    }

    /** Advances to the watermark of the writers, or to that of all partitions if this one is idle. */
    void follow(long watermarkMs) {
        followedMs = Math.max(followedMs, watermarkMs);
    }

    boolean isByWallClock() {
        return config.isByWallClock();
    }

    long latestMs() {
        return latestMs;
    }

    long lastReadMs() {
        return lastReadMs;
    }

    @Override
    public long watermarkMs() {
        return Math.max(followedMs, latestMs == NONE ? NONE : latestMs - config.outOfOrdernessMs() + passedMs);
    }

    @Override
    public boolean isIdle() {
        return isIdle;
    }
}
