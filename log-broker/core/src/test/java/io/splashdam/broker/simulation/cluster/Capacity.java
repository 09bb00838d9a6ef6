package io.splashdam.broker.simulation.cluster;

/** Limits the rate of a network interface or a disk. Transfers take their turns in order. There is no limit at first. */
final class Capacity {
    private int bytesPerMs;
    private double busyUntilMs;

    void limit(int newBytesPerMs) {
        bytesPerMs = newBytesPerMs;
    }

    /** Runs a step when the bytes have been transferred; at once if there is no limit. */
    void transfer(SimulatedProcess process, long bytes, Runnable then) {
        if (bytesPerMs == 0 || bytes == 0) {
            then.run();
        } else {
            busyUntilMs = Math.max(busyUntilMs, process.nowMs()) + (double) bytes / bytesPerMs;
            process.after((long) busyUntilMs - process.nowMs(), then::run);
        }
    }
}
