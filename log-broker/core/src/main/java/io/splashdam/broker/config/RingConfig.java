package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Settings;

/**
 * Holds the limits of the ring, which passes batches to the log.
 *
 * @param maxBytes {@code ring.max.bytes}: the maximum size of all incomplete appends
 * @param slots {@code ring.slots}: the maximum number of batches that wait to be written; a power of two
 */
public record RingConfig(long maxBytes, int slots) {
    /** Checks that the byte limit is positive and that the number of slots is a power of two. */
    public RingConfig {
        if (maxBytes < 1) {
            throw new ConfigException("ring.max.bytes", String.valueOf(maxBytes), "expected at least 1");
        }
        if (Integer.bitCount(slots) != 1 || slots < 2) {
            throw new ConfigException(
                    "ring.slots",
                    String.valueOf(slots),
                    "expected a power of two, such as " + Integer.highestOneBit(Math.max(2, slots)));
        }
    }

    static RingConfig of(Settings settings) {
        return new RingConfig(settings.int64(BrokerSettings.RING_MAX_BYTES), settings.int32(BrokerSettings.RING_SLOTS));
    }
}
