package io.splashdam.broker.cluster;

import java.util.Map;

/**
 * Defines the topic in which applications announce themselves (docs/internals/order.md#separate-applications), as far as brokers
 * and applications must agree on it (docs/internals/design/security.md). A key is the id of an application, which may
 * be followed by a slash and more text.
 */
public final class ApplicationsTopic {
    public static final String NAME = "__splashdam_applications";

    /** The partition with the inputs, outputs and tasks of each application. */
    public static final int SUMMARIES = 0;

    /** The partition that shows which applications run. */
    public static final int RENEWALS = 1;

    public static final int PARTITIONS = 2;
    public static final Map<String, String> SETTINGS = Map.of("cleanup.policy", "compact", "segment.bytes", "1048576");

    /** The maximum size of a batch after decompression. Every application has to read each batch. */
    public static final int MAX_BATCH_BYTES = 2 << 20;

    private ApplicationsTopic() {}

    /** Returns the id of the application that a key belongs to. An id contains no slash. */
    public static String applicationOf(String key) {
        int slash = key.indexOf('/');
        return slash < 0 ? key : key.substring(0, slash);
    }
}
