/**
 * Reads and writes tables of databases through JDBC. The application provides the drivers.
 *
 * <pre>
 *   JdbcSource ─ rows in the order of a growing column ─► records; source offset: the column's value
 *   JdbcTableSource ─ all rows, compared with the last reading ─► changes; source offsets: a digest of each row
 *   JdbcSink:  records ─► rows ┐
 *              next offsets  ──┴─ one database transaction, rejected if a later instance has incremented the epoch
 *   a recalculation: TableOwnership decides; StagedReplacement or DirectReplacement replaces all rows at once
 * </pre>
 *
 * A connection belongs to the thread of its task and is not reused after a failure.
 */
@NullMarked
package io.splashdam.connect.jdbc;

import org.jspecify.annotations.NullMarked;
