package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.row.JsonRow;
import org.jspecify.annotations.Nullable;

/**
 * The change that a record makes to the table.
 *
 * @param values one per column of the sink, see {@link JsonRow}
 */
// Instances are never compared.
@SuppressWarnings("ArrayRecordComponent")
record RowChange(
        SinkRecord record, RowStatement statement, @Nullable Object[] values) {}
