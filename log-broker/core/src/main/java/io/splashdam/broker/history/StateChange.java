package io.splashdam.broker.history;

import java.util.Locale;

/**
 * An entry of the state-change log. Immutable.
 *
 * @param subject a broker's id, or a partition as {@code TOPIC-NUMBER}
 * @param identity tells subjects with the same name apart: the broker epoch or the topic id
 * @param details pairs {@code KEY=VALUE}, separated by spaces; may be empty
 */
public record StateChange(Kind kind, String subject, String identity, String details) {
    /** What has changed. The order is that of cause and effect within one change of the metadata. */
    public enum Kind {
        BROKER_CHANGED,
        PARTITION_DELETED,
        PARTITION_CREATED,
        PARTITION_CHANGED,
        REPLICA_TRUNCATED;

        private final String text = name().toLowerCase(Locale.ROOT).replace('_', '.');

        /** Returns the name in the log, such as {@code partition.changed}. */
        public String text() {
            return text;
        }
    }
}
