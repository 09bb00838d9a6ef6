package io.splashdam.perf.load;

import io.splashdam.shell.measure.Meter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Measures end-to-end latency. The first eight bytes of each record contain the time at which it was due. The measuring
 * thread sends the records; any other thread may report that one has arrived.
 */
public final class DueTimes {
    private static final long ARRIVAL_TIMEOUT_S = 15;

    private final LoadPlan loadPlan;
    private final Meter meter;
    private final boolean isOneInFlight;
    private final Semaphore arrivals = new Semaphore(0);
    private long sent;
    private long seen;

    /**
     * Creates the measurement.
     *
     * @param isOneInFlight true sends the next record when the previous one has arrived, and ignores the plan's rate
     */
    public DueTimes(LoadPlan loadPlan, Meter meter, boolean isOneInFlight) {
        this.loadPlan = loadPlan;
        this.meter = meter;
        this.isOneInFlight = isOneInFlight;
    }

    /** Sends one record. */
    public interface Sender {
        /** Sends the record with the given index, which was scheduled for {@code dueNs}. */
        void send(long index, long dueNs);
    }

    /** Sends all records of the plan, each when it is due. */
    public void sendAll(Sender sender) throws LoadFailure, InterruptedException {
        var schedule = new Schedule(isOneInFlight ? loadPlan.atRate(0) : loadPlan, meter);
        while (schedule.awaitNext()) {
            sender.send(schedule.index(), schedule.dueNs());
            sent++;
            if (isOneInFlight) {
                awaitAll();
            }
        }
    }

    /**
     * Waits until all sent records have arrived.
     *
     * @throws LoadFailure if none arrives for 15 s
     */
    public void awaitAll() throws LoadFailure, InterruptedException {
        while (seen < sent && !meter.hasFailed()) {
            if (!arrivals.tryAcquire(ARRIVAL_TIMEOUT_S, TimeUnit.SECONDS)) {
                throw new LoadFailure(
                        (sent - seen) + " of " + sent + " records did not arrive", new TimeoutException());
            }
            seen += 1 + arrivals.drainPermits();
        }
    }

    /** Reports that a record has arrived. Called by any thread. */
    public void onArrived(long dueNs, int valueBytes) {
        meter.onCompleted(1, valueBytes, System.nanoTime() - dueNs);
        arrivals.release();
    }

    /** Returns a copy of the value whose first eight bytes are the given time. A shorter value is extended. */
    public static byte[] withDueNs(byte[] value, long dueNs) {
        byte[] stamped = Arrays.copyOf(value, Math.max(value.length, Long.BYTES));
        ByteBuffer.wrap(stamped).putLong(0, dueNs);
        return stamped;
    }

    /** Returns the time from the first eight bytes of a value. */
    public static long readDueNs(byte[] value) {
        return ByteBuffer.wrap(value).getLong(0);
    }
}
