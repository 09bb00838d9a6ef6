package io.splashdam.broker.config;

import java.util.List;
import java.util.Map;

/** Provides the configuration that {@code splashdam broker} has by default, whatever the heap of the test is. */
public final class DefaultHeap {
    /** What the JVM reports for {@code -Xmx160m}. */
    private static final long HEAP_BYTES = 162_201_600;

    private DefaultHeap() {}

    /** Returns the configuration for the default heap, divided by a number that makes a test shorter. */
    public static BrokerConfig dividedBy(int divisor) {
        return dividedBy(divisor, Map.of());
    }

    /** Returns the same with further settings. */
    public static BrokerConfig dividedBy(int divisor, Map<String, String> settings) {
        return BrokerConfig.of(settings, Map.of(), List.of(), new Machine(2, HEAP_BYTES / divisor));
    }
}
