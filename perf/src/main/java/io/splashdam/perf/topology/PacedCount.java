package io.splashdam.perf.topology;

import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.PreciseWait;
import io.splashdam.perf.topology.OutputDigest.Summary;
import io.splashdam.perf.workload.Inputs;
import io.splashdam.perf.workload.Job;
import io.splashdam.perf.workload.Workload;
import io.splashdam.perf.workload.WorkloadJob;
import io.splashdam.shell.measure.Pace;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.HdrHistogram.Histogram;

/**
 * Sends records at a steady rate through a count by key. Each record has its own key, and therefore its own result.
 *
 * @param warmUpRecords the number of records before the measured ones
 */
public record PacedCount(double ratePerSecond, long warmUpRecords, long measuredRecords) {
    private static final long MAX_US = 120_000_000;
    private static final byte[] VALUE = {'v'};

    /** Returns an empty histogram for the latencies in microseconds. */
    public static Histogram newHistogram() {
        return new Histogram(MAX_US, 3);
    }

    Job job() {
        return new WorkloadJob(Workload.COUNT, records(), 0);
    }

    private long records() {
        return warmUpRecords + measuredRecords;
    }

    Summary expected() {
        var digest = new OutputDigest(false);
        byte[] one = ByteBuffer.allocate(Long.BYTES).putLong(1).array();
        for (long index = 0; index < records(); index++) {
            digest.add(Inputs.key(index), one);
        }
        return digest.summary();
    }

    /** Sends the records on another thread, and reads their results. Records the latencies in microseconds. */
    void measure(TopicAccess.Writer writer, ApplicationRun run, Histogram us) throws LoadFailure {
        var pace = new Pace(System.nanoTime(), ratePerSecond);
        var isStopped = new AtomicBoolean();
        CompletableFuture<Void> sender = CompletableFuture.runAsync(
                () -> send(writer, pace, isStopped), task -> new Thread(task, "perf-sender").start());
        try {
            while (!run.isCorrect() && !sender.isCompletedExceptionally()) {
                run.poll((key, value) -> {
                    long index = Inputs.numberOf(key, 0, key.length);
                    if (index >= warmUpRecords) {
                        us.recordValue(Math.min(MAX_US, (System.nanoTime() - pace.dueNs(index, 0)) / 1000));
                    }
                });
            }
        } finally {
            isStopped.set(true);
            sender.join();
        }
    }

    private void send(TopicAccess.Writer writer, Pace pace, AtomicBoolean isStopped) {
        for (long index = 0; index < records() && !isStopped.get(); index++) {
            if (pace.dueNs(index, 0) > System.nanoTime()) {
                writer.sendOpenBatches();
                PreciseWait.until(pace.dueNs(index, 0));
            }
            writer.append(0, System.currentTimeMillis(), Inputs.key(index), VALUE);
        }
        writer.sendOpenBatches();
    }
}
