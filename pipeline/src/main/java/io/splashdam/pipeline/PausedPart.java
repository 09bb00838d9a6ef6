package io.splashdam.pipeline;

import org.jspecify.annotations.Nullable;

/**
 * Describes a part of a running pipeline that a failure has paused. Immutable.
 *
 * <p>The dead letter of a skipped record is written in the transaction that skips it. Behind a repartitioning, the
 * letter has the new key, and its headers {@code topic}, {@code partition} and {@code offset} name the input record. A
 * line of a file is known by its content, and gets a second dead letter only if it has moved or the first letter has
 * expired. Any other record is known by its offset, so its skip ends if a recalculation writes its topic again.
 *
 * <p>While a temporary failure is retried, functions are called again for the records since the last commit. If a part
 * pauses while the start copies its tables, the other parts wait for it.
 *
 * <p>If a function fails on a row of a table, correct the code instead of skipping the row. The table keeps a skipped row, so the next
 * change of its key can fail too. An aggregate of that table is then wrong until a recalculation.
 *
 * @param name such as {@code app.revenue}, {@code source.orders} or {@code sink.totals}
 * @param cause the message of the failure, with the position of the record
 * @param record names the record that {@link Pipeline#skip} would move to the dead letters; null if the failure has none
 * @param deadLetterTopic receives that record: the part's own dead letter topic, or else {@code ID-dead-letters}
 * @param isRetrying true if the failure seems temporary, so that the part tries again by itself
 */
public record PausedPart(
        String name, String cause, @Nullable String record, String deadLetterTopic, boolean isRetrying) {}
