package io.splashdam.streams.engine.metrics;

/**
 * Shows the thread that takes samples whether another thread is in a serde (docs/internals/design/monitoring.md). The
 * codecs for Kafka's standard serdes do not call it, because they are too fast to matter.
 *
 * <p>Each thread writes its own meter, without synchronization; see {@link OperatorMeter}.
 */
public final class SerdeMeter {
    private static final ThreadLocal<SerdeMeter> METERS = ThreadLocal.withInitial(SerdeMeter::new);

    boolean isInSerde;

    private SerdeMeter() {}

    static SerdeMeter ofCurrentThread() {
        return METERS.get();
    }

    /** Called before a serde converts a value. Returns the meter of the calling thread. */
    public static SerdeMeter enter() {
        SerdeMeter meter = ofCurrentThread();
        meter.isInSerde = true;
        return meter;
    }

    /** Called when the serde has returned, or has thrown an exception. */
    public void exit() {
        isInSerde = false;
    }
}
