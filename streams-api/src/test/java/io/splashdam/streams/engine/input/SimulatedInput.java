package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.log.SourceBatch;
import java.lang.reflect.Field;
import java.time.InstantSource;

/** Gives the simulation access to the clocks and queues of a thread's input. */
public final class SimulatedInput {
    private SimulatedInput() {}

    /**
     * Disables the two limits of a time slice that measure real time, so that a seed repeats. Limits in bytes still end time slices.
     *
     * @param whileBlocked lets services answer while the thread waits for them
     */
    public static void ignoreRealTime(
            TimeSlice timeSlice, RecordDispatcher dispatcher, InstantSource clock, Runnable whileBlocked) {
        try {
            field(TimeSlice.class, "signal").set(timeSlice, new SimulatedSignal(clock, whileBlocked));
            field(Alarm.class, "isTimerRunning")
                    .set(field(TimeSlice.class, "alarm").get(timeSlice), true);
            Object runner = field(RecordDispatcher.class, "runner").get(dispatcher);
            field(WorkLimit.class, "budgetNs")
                    .set(field(SliceRunner.class, "exchangeLimit").get(runner), Long.MAX_VALUE);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Expected the fields that limit a turn", e);
        }
    }

    public static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /**
     * Checks the queues that merge several writers. Beyond their limit, each writer may have its share of the limit,
     * one more batch, and an unpacked block of it.
     */
    public static void expectBoundedQueues(RecordDispatcher dispatcher, long limitBytes, long maxBatchBytes) {
        for (RecordQueue queue : dispatcher.queues().values()) {
            long batchBytes = maxBatchBytes + RecordQueue.sizeBytes(new SourceBatch());
            long maxBytes = 2 * limitBytes + 2 * (queue.lanes().size() + 1) * batchBytes;
            if (queue.isSplit() && queue.sizeBytes() > maxBytes) {
                throw new AssertionError("Expected at most " + maxBytes + " bytes in the queue of " + queue.partition()
                        + ", but found " + queue.sizeBytes());
            }
        }
    }

    /** Has the simulated time, and the time for which the thread has been blocked. */
    private static final class SimulatedSignal extends WakeupSignal {
        private static final long STEP_MS = 50;
        private final InstantSource clock;
        private final Runnable whileBlocked;
        private long blockedMs;

        SimulatedSignal(InstantSource clock, Runnable whileBlocked) {
            this.clock = clock;
            this.whileBlocked = whileBlocked;
        }

        @Override
        long nowMs() {
            return clock.millis() + blockedMs;
        }

        @Override
        void await(long untilMs) {
            blockedMs += STEP_MS;
            whileBlocked.run();
        }
    }
}
