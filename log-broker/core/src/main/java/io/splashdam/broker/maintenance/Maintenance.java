package io.splashdam.broker.maintenance;

import io.splashdam.broker.log.journal.WriteOutage;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.AppendTask;
import io.splashdam.broker.ring.Ring;
import java.io.IOException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Runs the periodic maintenance of all partitions: deletes old segments by retention, rolls segments by time and
 * removes expired producer ids. The work is done on the append thread.
 */
public final class Maintenance {
    private static final long EARLY_EXPIRY_INTERVAL_MS = 30_000;

    private final Partitions partitions;
    private final Ring ring;
    private final WriteOutage writeOutage;
    private final ExpiryClock clock;
    private final LongSupplier producerExpirationMs;

    /** The partitions of the last round that still wait for the append thread. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private final AtomicInteger unfinishedExpiries = new AtomicInteger();

    public Maintenance(
            Partitions partitions,
            Ring ring,
            WriteOutage writeOutage,
            ExpiryClock clock,
            LongSupplier producerExpirationMs) {
        this.clock = clock;
        this.writeOutage = writeOutage;
        this.partitions = partitions;
        this.ring = ring;
        this.producerExpirationMs = producerExpirationMs;
    }

    public void every(long intervalMs, ScheduledExecutorService timer) {
        timer.scheduleWithFixedDelay(this::run, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(
                this::expireProducersEarly, EARLY_EXPIRY_INTERVAL_MS, EARLY_EXPIRY_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    public void run() {
        clock.check();
        startRound(unfinished, partition -> true, partition -> maintain(partition, Long.MAX_VALUE));
    }

    /** Maintains one partition, but deletes no record from {@code keptFrom} on. */
    void runBelow(Partition partition, long keptFrom) {
        ring.runAndWait(wallMs -> {
            if (!partition.isClosed() && !partition.log().isFailed()) {
                maintain(partition, keptFrom);
            }
        });
    }

    private void expireProducersEarly() {
        startRound(
                unfinishedExpiries,
                partition -> partition.writer().hasProducers(),
                partition -> partition
                        .log()
                        .appender()
                        .expireProducersEarly(clock.read().nowMs()));
    }

    private void startRound(AtomicInteger waiting, Predicate<Partition> isDue, Consumer<Partition> work) {
        if (waiting.get() > 0) {
            return;
        }
        for (Partition partition : partitions.all()) {
            if (!isDue.test(partition)) {
                continue;
            }
            waiting.incrementAndGet();
            AppendTask task = wallMs -> {
                waiting.decrementAndGet();
                if (!partition.isClosed() && !partition.log().isFailed()) {
                    work.accept(partition);
                }
            };
            // A full ring would otherwise reject the same partitions in each round.
            if (!ring.tryRun(task)) {
                ring.run(task);
            }
        }
    }

    private void maintain(Partition partition, long keptFrom) {
        long nowMs = clock.earliestMs();
        try {
            // First, because a failure of the retention must not keep producers from expiring.
            partition.writer().expireProducers(nowMs, producerExpirationMs.getAsLong());
            partition
                    .log()
                    .retention()
                    .maintain(nowMs, Math.min(keptFrom, partition.highWatermark()), partition.isLeader());
        } catch (IOException e) {
            // The next round retries.
            writeOutage.begin("retention of " + partition, e);
        }
    }
}
