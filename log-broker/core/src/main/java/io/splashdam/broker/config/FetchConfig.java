package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Settings;

/**
 * Holds the limits of fetch requests.
 *
 * @param maxBytes {@code fetch.max.bytes}: the maximum size of the records in a response
 * @param sendfileMinBytes {@code fetch.sendfile.min.bytes}: fewer records of a partition are copied
 * @param sessionCacheSlots {@code max.incremental.fetch.session.cache.slots}: the maximum number of fetch sessions; 0
 *     disables them
 */
public record FetchConfig(int maxBytes, int sendfileMinBytes, int sessionCacheSlots) {
    static FetchConfig of(Settings settings) {
        return new FetchConfig(
                settings.int32(BrokerSettings.FETCH_MAX_BYTES),
                settings.int32(BrokerSettings.FETCH_SENDFILE_MIN_BYTES),
                settings.int32(BrokerSettings.FETCH_SESSION_SLOTS));
    }
}
