package io.splashdam.pipeline;

import org.jspecify.annotations.Nullable;

/**
 * Describes a part of a running pipeline that a failure has paused. Immutable.
 *
 * @param name such as {@code app.revenue}, {@code source.orders} or {@code sink.totals}
 * @param cause the message of the failure, with the position of the record
 * @param record names the record that {@link Pipeline#skip} would move to the dead letters; null if the failure has none
 * @param deadLetterTopic receives that record: the part's own dead letter topic, or else {@code ID-dead-letters}
 * @param isRetrying true if the failure seems temporary, so that the part tries again by itself
 */
public record PausedPart(
        String name, String cause, @Nullable String record, String deadLetterTopic, boolean isRetrying) {}
