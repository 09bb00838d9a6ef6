package io.splashdam.perf.load;

import io.splashdam.shell.measure.Meter;
import io.splashdam.shell.measure.Pace;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Steps through the records that one producer sends, and waits until each is due. Several producers take the records
 * of a plan in turn, so they share its rate and its count. Owned by the producer's thread.
 */
public final class Schedule {
    /**
     * Above this rate of one producer, precise waits would spin for most of the time and take a core from the broker.
     * The thread then parks, and sends what has become due in the meantime. This adds up to 0.1 ms to the latencies.
     */
    private static final double MAX_PRECISE_PER_SECOND = 5_000;

    private final LoadPlan plan;
    private final Meter meter;
    private final Pace pace;
    private final int producers;
    private long index;
    private long dueNs;
    private long nowNs;

    /** Sends the records of one producer. */
    public interface Producer {
        /** Sends all records of the schedule, and returns when they are completed. */
        void sendAll(Schedule schedule) throws Exception;
    }

    /** Creates the schedule of a single producer, which starts now. */
    public Schedule(LoadPlan plan, Meter meter) {
        this(plan, meter, System.nanoTime(), 0, 1);
    }

    private Schedule(LoadPlan plan, Meter meter, long startNs, int producer, int producers) {
        this.plan = plan;
        this.meter = meter;
        this.pace = new Pace(startNs, plan.ratePerSecond());
        this.producers = producers;
        this.index = producer - producers;
    }

    /** Runs each producer in a thread of its own, and waits for all. Their failures are reported to the meter. */
    public static void run(LoadPlan plan, Meter meter, List<? extends Producer> producers) throws InterruptedException {
        long startNs = System.nanoTime();
        List<Thread> threads = new ArrayList<>();
        for (Producer producer : producers) {
            var schedule = new Schedule(plan, meter, startNs, threads.size(), producers.size());
            threads.add(new Thread(() -> schedule.runWith(producer), "perf-producer-" + threads.size()));
        }
        threads.forEach(Thread::start);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            meter.onFailed(e);
            threads.forEach(Thread::interrupt);
            throw e;
        }
    }

    private void runWith(Producer producer) {
        try {
            producer.sendAll(this);
        } catch (Exception | Error e) {
            meter.onFailed(e);
        }
    }

    /** Moves to the next record and waits until it is due. Returns false at the end of the plan, or after a failure. */
    public boolean awaitNext() {
        nowNs = System.nanoTime();
        long nextDueNs = pace.dueNs(index + producers, nowNs);
        if (meter.hasFailed() || plan.isFinished(index + producers, Math.max(nowNs, nextDueNs) - pace.startNs())) {
            return false;
        }
        while (nextDueNs > nowNs) {
            if (plan.ratePerSecond() / producers > MAX_PRECISE_PER_SECOND) {
                LockSupport.parkNanos(nextDueNs - nowNs);
            } else {
                PreciseWait.until(nextDueNs);
            }
            nowNs = System.nanoTime();
        }
        return nextIfDue();
    }

    /** Moves to the next record if it was already due when {@link #awaitNext} returned. Does not read the clock. */
    public boolean nextIfDue() {
        long nextDueNs = pace.dueNs(index + producers, nowNs);
        if (nextDueNs > nowNs || index + producers >= plan.records()) {
            return false;
        }
        index += producers;
        dueNs = nextDueNs;
        return true;
    }

    /** Moves back by one record, so that the current one is also the next. */
    public void repeat() {
        index -= producers;
    }

    /** Returns the index of the current record among those of all producers. */
    public long index() {
        return index;
    }

    /** Returns when the current record was due, as a value of {@code System.nanoTime()}. */
    public long dueNs() {
        return dueNs;
    }

    /** Returns when the next record is due. Without a rate, this is the time of the current one. */
    public long nextDueNs() {
        return pace.dueNs(index + producers, nowNs);
    }

    /** Returns the meter of the run. */
    public Meter meter() {
        return meter;
    }
}
