/**
 * Implements {@code JdbcSource} and {@code JdbcTableSource}. Depends on {@code jdbc.sql} and {@code table}.
 *
 * <pre>
 *   JdbcSourceReader ─ rows in the order of a growing column ─► records; source offset: the column's value
 *   JdbcTableReader ─ all rows, compared with the last reading ─► changes; source offsets: a digest of each row
 * </pre>
 *
 * {@code ComparedRows} gives {@code JdbcSource} the second reader if its topic is read as a table.
 * A connection belongs to the thread of its task and is not reused after a failure.
 */
@NullMarked
package io.splashdam.connect.internal.jdbc.source;

import org.jspecify.annotations.NullMarked;
