package io.splashdam.server.wire;

import io.splashdam.broker.supervision.LargeAllocations;

/**
 * Estimates the heap that one request needs, with its part of the response, while it is decoded. A field of one byte can
 * become several objects, so the size of a frame says little. Used by one thread.
 */
final class HeapEstimate {
    /** The objects that represent any request in flight. */
    private static final int BASE_BYTES = 1 << 10;

    private static final int PARTITION_BYTES = 256;

    private final long maxBytes;
    private long bytes = BASE_BYTES;

    HeapEstimate(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    long bytes() {
        return bytes;
    }

    /** Adds bytes, and ends the decoding if they exceed the limit. */
    void add(long more, String what) {
        requireRoom(more, what);
        LargeAllocations.beforeGrowth(bytes + more);
        bytes += more;
    }

    /** Adds a topic of Produce or Fetch. Its name may be repeated in an error for each partition. */
    void addPartitions(RequestedTopic topic, int count) {
        String name = topic.name();
        add((count + 1L) * Math.max(PARTITION_BYTES, name == null ? 0 : name.length()), "partitions");
    }

    void requireRoom(long more, String what) {
        if (bytes + more > maxBytes) {
            throw new MalformedRequestException("it has too many or too large " + what
                    + "; send smaller requests, or give the broker more heap (-Xmx)");
        }
    }
}
