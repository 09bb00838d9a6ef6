package io.splashdam.streams.engine.monitor;

import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Runs the thread that looks at the tasks of an instance. Its samples give the busy time of operators, and find stuck
 * functions (docs/internals/design/monitoring.md). Thread-safe.
 */
public final class AppMonitor {
    private static final long SAMPLE_INTERVAL_NS = 40_000_000;
    private static final long IDLE_INTERVAL_NS = 250_000_000;

    /** Samples become rare when nothing has been processed for this time. */
    private static final long IDLE_AFTER_NS = 2_000_000_000;

    private final AppMeter meter;
    private final StuckFunctions stuck;
    private final SlowFrames frames;
    private final EmptyJoins joins;
    private final FieldWarnings fields;
    private final Looks looks;
    private final Thread thread;
    private volatile boolean isClosing;

    public AppMonitor(
            String applicationId,
            AppMeter meter,
            StuckFunctions stuck,
            Looks looks,
            Supplier<ProcessorTopology> topology) {
        this.looks = looks;
        this.joins = new EmptyJoins(applicationId, () -> StepTotals.of(topology.get(), meter), System.nanoTime());
        this.fields = new FieldWarnings(applicationId, topology, meter, System.nanoTime());
        this.meter = meter;
        this.stuck = stuck;
        this.frames = new SlowFrames(meter, System.nanoTime());
        this.thread = new Thread(this::run, applicationId + "-monitor");
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    public SlowFrames frames() {
        return frames;
    }

    private void run() {
        long sampledNs = System.nanoTime();
        long checkedNs = sampledNs;
        long busyNs = sampledNs;
        long progress = 0;
        while (!isClosing) {
            boolean isIdle = sampledNs - busyNs > IDLE_AFTER_NS;
            LockSupport.parkNanos(this, isIdle ? IDLE_INTERVAL_NS : sampleIntervalNs());
            long nowNs = System.nanoTime();
            // Work that ends an idle period has on average begun in the middle of the interval.
            if (meter.sample(isIdle ? (nowNs - sampledNs) / 2 : nowNs - sampledNs)) {
                busyNs = nowNs;
                frames.sample(nowNs);
            }
            sampledNs = nowNs;
            if (isIdle || nowNs - checkedNs >= IDLE_INTERVAL_NS) {
                checkedNs = nowNs;
                long before = progress;
                progress = meter.progress();
                busyNs = progress == before ? busyNs : nowNs;
                stuck.check(nowNs);
                joins.check(nowNs, false);
                fields.check(nowNs, false);
                looks.check(nowNs);
            }
        }
        stuck.check(System.nanoTime());
        joins.check(System.nanoTime(), true);
        fields.check(System.nanoTime(), true);
    }

    /** The interval varies, so that the samples do not fall in step with commits or punctuations. */
    private static long sampleIntervalNs() {
        return SAMPLE_INTERVAL_NS / 2 + ThreadLocalRandom.current().nextLong(SAMPLE_INTERVAL_NS);
    }

    /** Stops the thread, and waits for it. */
    public void close() {
        isClosing = true;
        LockSupport.unpark(thread);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
