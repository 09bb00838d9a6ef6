package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Settings;

/**
 * Holds the configuration of the data directory.
 *
 * @param journalBytes {@code journal.bytes}
 * @param retentionCheckIntervalMs {@code log.retention.check.interval.ms}
 * @param producerIdExpirationMs {@code producer.id.expiration.ms}
 * @param scrubBytesPerSecond {@code log.scrub.bytes.per.second}
 * @param scrubIntervalMs {@code log.scrub.interval.ms}
 * @param setAsideRetentionMs {@code log.set.aside.retention.ms}
 */
public record StorageConfig(
        long journalBytes,
        long retentionCheckIntervalMs,
        long producerIdExpirationMs,
        long scrubBytesPerSecond,
        long scrubIntervalMs,
        long setAsideRetentionMs) {
    static StorageConfig of(Settings settings) {
        return new StorageConfig(
                settings.int64(BrokerSettings.JOURNAL_BYTES),
                settings.int64(BrokerSettings.RETENTION_CHECK_INTERVAL_MS),
                settings.int64(BrokerSettings.PRODUCER_ID_EXPIRATION_MS),
                settings.int64(BrokerSettings.SCRUB_BYTES_PER_SECOND),
                settings.int64(BrokerSettings.SCRUB_INTERVAL_MS),
                settings.int64(BrokerSettings.SET_ASIDE_RETENTION_MS));
    }
}
