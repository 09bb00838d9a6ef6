package io.splashdam.broker.maintenance;

import io.splashdam.broker.compaction.Expiry;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.partition.Partition;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the time to everything that deletes by age, so that a wrong wall clock deletes nothing early
 * (docs/internals/design/cluster.md). It compares the wall clock with the time that has passed since the start, and in
 * a cluster with the clocks of other brokers. If they disagree, data expires by the earlier time and is stamped with
 * the later one. Thread-safe.
 *
 * <p>A clock is described by its origin: its reading minus that of this node's monotonic clock.
 */
public final class ExpiryClock implements MetricSource {
    private static final Logger log = LoggerFactory.getLogger(ExpiryClock.class);
    private static final long TOLERANCE_MS = 60_000;

    private final InstantSource wall;
    private final LongSupplier monotonicMs;
    private final long startedMs;
    private volatile Origins origins;
    private volatile boolean isConfirmed;
    private boolean isReported;

    /** The two medians of the known clocks. They only differ if their number is even. */
    private record Origins(long lowMs, long highMs) {}

    /** @param isConfirmed false if nothing may expire before {@link #confirm} */
    public ExpiryClock(InstantSource wall, LongSupplier monotonicMs, boolean isConfirmed) {
        this.wall = wall;
        this.monotonicMs = monotonicMs;
        this.isConfirmed = isConfirmed;
        startedMs = monotonicMs.getAsLong();
        long ownMs = originOf(wall.millis());
        origins = new Origins(ownMs, ownMs);
    }

    /** Returns the origin of a clock that shows this time now. */
    long originOf(long readingMs) {
        return readingMs - monotonicMs.getAsLong();
    }

    /** Takes the origins of the clocks of other brokers. There are none if no broker can tell its time. */
    synchronized void confirm(Collection<Long> othersMs) {
        if (!othersMs.isEmpty()) {
            List<Long> all = new ArrayList<>(othersMs);
            all.add(originOf(wall.millis()));
            Collections.sort(all);
            origins = new Origins(all.get((all.size() - 1) / 2), all.get(all.size() / 2));
        }
        isConfirmed = true;
    }

    boolean isConfirmed() {
        return isConfirmed;
    }

    /** Returns the earliest that the current time can be, or 0 if that is not known yet. */
    public long earliestMs() {
        return read().earliestWallMs();
    }

    public ClockReading read() {
        // Read first, because the origins are set before it.
        boolean isKnown = isConfirmed;
        Origins known = origins;
        long nowMs = monotonicMs.getAsLong();
        long wallMs = wall.millis();
        long lowMs = nowMs + known.lowMs();
        long highMs = nowMs + known.highMs();
        long earliestMs = wallMs - lowMs > TOLERANCE_MS ? lowMs : wallMs;
        return new ClockReading(nowMs, highMs - wallMs > TOLERANCE_MS ? highMs : wallMs, isKnown ? earliestMs : 0);
    }

    /** Returns the rule for a cleaning that starts now. */
    public Expiry expiry(Partition partition, long unreadFrom) {
        ClockReading now = read();
        return new Expiry(
                now.earliestWallMs(),
                now.wallMs(),
                partition.deletionsKeptFrom(),
                unreadFrom,
                partition.isFullyReplicated());
    }

    /** Accepts small corrections of the wall clock, and reports large ones. Called periodically. */
    synchronized void check() {
        if (!isConfirmed && monotonicMs.getAsLong() - startedMs < TOLERANCE_MS) {
            // The other brokers may still be starting.
            return;
        }
        long offsetMs = offsetMs();
        boolean isSuspect = Math.abs(offsetMs) > TOLERANCE_MS || !isConfirmed;
        if (!isSuspect) {
            long ownMs = originOf(wall.millis());
            origins = new Origins(ownMs, ownMs);
        } else if (!isReported) {
            log.warn(EventLine.of("clock.suspect")
                    .with("offset.ms", offsetMs)
                    .with(
                            "reason",
                            isConfirmed
                                    ? "the system time has jumped or differs from that of other brokers, so data expires by"
                                            + " the earlier time; correct the clocks, or restart a single node whose time is right"
                                    : "no other broker has confirmed the system time, so nothing expires; start another broker")
                    .toString());
        }
        isReported = isSuspect;
    }

    /** Returns how far the wall clock is ahead of the more distant median. */
    private long offsetMs() {
        Origins known = origins;
        long ownMs = originOf(wall.millis());
        return ownMs - known.lowMs() > known.highMs() - ownMs ? ownMs - known.lowMs() : ownMs - known.highMs();
    }

    @Override
    public void writeTo(MetricPage page) {
        page.gauge(
                        "splashdam_clock_offset_seconds",
                        "How far the system time is ahead of that of other brokers, or has jumped on a single node.")
                .add(offsetMs() / 1000.0);
    }
}
