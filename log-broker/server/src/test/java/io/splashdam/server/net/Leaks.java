package io.splashdam.server.net;

import io.netty.util.ResourceLeakDetector;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Collects the leaks found by Netty's leak detector, so that tests can fail on them. The module's build installs the
 * detector before any buffer is allocated.
 */
public final class Leaks {
    private static final Queue<String> FOUND = new ConcurrentLinkedQueue<>();

    private Leaks() {}

    /** Runs the garbage collector and fails if a buffer was not released. To be called after a test. */
    public static void assertNone() {
        String found = find();
        if (found != null) {
            throw new AssertionError("a buffer was not released: " + found);
        }
    }

    static String find() {
        for (int round = 0; round < 2 && FOUND.isEmpty(); round++) {
            System.gc();
            // The detector only reports leaks when a buffer is allocated.
            Buffers.pool().directBuffer().release();
        }
        return FOUND.poll();
    }

    /** Keeps reported leaks instead of logging them. The module's pom contains the name of this class. */
    public static final class Detector<T> extends ResourceLeakDetector<T> {
        // Netty calls this constructor.
        @SuppressWarnings("deprecation")
        public Detector(Class<T> resource, int samplingInterval) {
            super(resource, samplingInterval);
        }

        @SuppressWarnings("deprecation")
        public Detector(Class<T> resource, int samplingInterval, long maxActive) {
            super(resource, samplingInterval);
        }

        @Override
        protected void reportTracedLeak(String type, String records) {
            FOUND.add(type + records);
        }

        @Override
        protected void reportUntracedLeak(String type) {
            FOUND.add(type);
        }

        @Override
        protected boolean needReport() {
            return true;
        }
    }
}
