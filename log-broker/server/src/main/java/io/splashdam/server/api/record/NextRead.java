package io.splashdam.server.api.record;

import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;

/**
 * Describes the read with which a consumer will continue to catch up. Kafka's consumer sends its next fetch only when it has
 * processed the last one, so it would wait while the records are verified (docs/internals/design/damage.md).
 */
record NextRead(Partition partition, long offset, int maxBytes, IsolationLevel isolation) {
    void verify() {
        try {
            if (!partition.isClosed()) {
                partition.log().verifyAhead(offset, maxBytes, partition.readableEnd(isolation));
            }
        } catch (IOException e) {
            // The log has noted any damage, and the fetch itself reports the failure.
        }
    }
}
