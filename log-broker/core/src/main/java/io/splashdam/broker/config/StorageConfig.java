package io.splashdam.broker.config;

/**
 * Holds the configuration of the data directory.
 *
 * @param journalBytes {@code journal.bytes}
 * @param retentionCheckIntervalMs {@code log.retention.check.interval.ms}
 * @param producerIdExpirationMs {@code producer.id.expiration.ms}
 */
public record StorageConfig(long journalBytes, long retentionCheckIntervalMs, long producerIdExpirationMs) {
    static StorageConfig of(Settings settings) {
        return new StorageConfig(
                settings.int64(BrokerSettings.JOURNAL_BYTES),
                settings.int64(BrokerSettings.RETENTION_CHECK_INTERVAL_MS),
                settings.int64(BrokerSettings.PRODUCER_ID_EXPIRATION_MS));
    }
}
