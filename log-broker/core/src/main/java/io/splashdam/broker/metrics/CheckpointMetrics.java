package io.splashdam.broker.metrics;

import io.splashdam.broker.log.journal.CheckpointListener;
import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.Histogram;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * Provides metrics about the checkpoint, which forces segments to disk in the background. Updated by the checkpoint
 * thread only; read by any thread.
 */
public final class CheckpointMetrics implements CheckpointListener, MetricSource {
    private final InstantSource clock;
    private final LongSupplier nanoClock;
    private final Histogram forceTimes = new Histogram();
    private final Counter written = new Counter();
    private long startedNs;
    private volatile long writtenMs;

    /** Creates the metrics. Until the first checkpoint is written, its age is measured from now. */
    public CheckpointMetrics(InstantSource clock, LongSupplier nanoClock) {
        this.clock = clock;
        this.nanoClock = nanoClock;
        this.writtenMs = clock.millis();
    }

    @Override
    public void onForce() {
        startedNs = nanoClock.getAsLong();
    }

    @Override
    public void onForced() {
        forceTimes.record(nanoClock.getAsLong() - startedNs);
    }

    @Override
    public void onWritten(long nowMs) {
        written.increment();
        writtenMs = clock.millis();
    }

    @Override
    public void writeTo(MetricPage page) {
        page.histogram(
                        "kafka_log_logflushstats_logflushrateandtimems",
                        "Time to force the segments of one partition to disk in the background, in ms"
                                + " (LogFlushRateAndTimeMs).")
                .addMs(forceTimes);
        page.counter("splashdam_checkpoint_writes_total", "Checkpoints written.")
                .add(written.value());
        page.gauge(
                        "splashdam_checkpoint_age_seconds",
                        "Seconds since the last checkpoint, or since the start; grows while there are no writes.")
                .add((clock.millis() - writtenMs) / 1000.0);
    }
}
