/**
 * Implements {@code JdbcSink}. Depends on {@code jdbc.sql}.
 *
 * <pre>
 *   JdbcSinkWriter:  records ─► rows ┐
 *                    next offsets  ──┴─ one database transaction, rejected if a later instance has incremented the epoch
 *   a recalculation: TableOwnership decides; StagedReplacement or DirectReplacement replaces all rows at once
 * </pre>
 *
 * A connection belongs to the thread of its task and is not reused after a failure.
 */
@NullMarked
package io.splashdam.connect.internal.jdbc.sink;

import org.jspecify.annotations.NullMarked;
