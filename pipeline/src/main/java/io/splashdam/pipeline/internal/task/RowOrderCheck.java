package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.connector.RowSink;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.task.RecentRows.Conflict;
import io.splashdam.pipeline.internal.task.RecentRows.Write;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reports the first row of a sink whose value depends on the order in which partitions are read (ADR 183). One task reads
 * all partitions of a sink, so it sees all records of a row. Owned by the thread of that task.
 */
final class RowOrderCheck {
    private static final Logger log = EscapingLogger.of(RowOrderCheck.class);

    /** Is enough for about 50,000 small rows. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int MAX_ROW_CHARS = 200;

    private final String connector;
    private final String system;
    private final Supplier<Withdrawal> rollbacks;
    private final PositionHeader.Writers writers = new PositionHeader.Writers();
    private Map<String, String> topicIds = Map.of();
    private boolean hasSeveralPartitions;
    private @Nullable RecentRows rows;
    private @Nullable Withdrawal knownReturns;
    private volatile @Nullable String finding;

    /** @param rollbacks reads the rollbacks from the log */
    RowOrderCheck(String connector, String system, Supplier<Withdrawal> rollbacks) {
        this.connector = connector;
        this.system = system;
        this.rollbacks = rollbacks;
    }

    /** Forgets the rows, because the partitions may have changed. A finding stays. */
    void onOpen(int partitionCount, Map<String, String> presentTopicIds) {
        hasSeveralPartitions = partitionCount > 1;
        topicIds = presentTopicIds;
        rows = null;
        knownReturns = null;
    }

    /**
     * Checks the records that a sink has written.
     *
     * @param decoded for each of the stored records, what the sink has received
     * @param headers returns the headers of a stored record, including the one that names its writer
     */
    void onWritten(
            Sink sink, List<SinkRecord> stored, List<SinkRecord> decoded, Function<SinkRecord, List<Header>> headers) {
        RowFields fields = sink instanceof RowSink ofRows ? ofRows.rowFields().orElse(null) : null;
        if (fields == null || !hasSeveralPartitions || finding != null) {
            return;
        }
        RecentRows recent = rows != null && rows.fields().equals(fields) ? rows : new RecentRows(fields, MAX_BYTES);
        rows = recent;
        for (int i = 0; i < stored.size(); i++) {
            SinkRecord record = stored.get(i);
            long writer = writers.of(headers.apply(record), record.partition().partition());
            // The key of a rollback's tombstone need not name its row.
            Conflict conflict = Withdrawal.isMarked(record) ? null : recent.add(record, writer, decoded.get(i));
            if (conflict != null && !isCorrected(conflict)) {
                report(conflict);
                return;
            }
        }
    }

    /** Returns true if a rollback has put the records in order, because a sink reads its corrections before later results. */
    private boolean isCorrected(Conflict conflict) {
        if (knownReturns != null && precedesReturn(conflict, knownReturns)) {
            return true;
        }
        // A rollback can also happen while the sink runs.
        knownReturns = rollbacks.get();
        return precedesReturn(conflict, knownReturns);
    }

    private boolean precedesReturn(Conflict conflict, Withdrawal withdrawal) {
        return precedesReturn(conflict.earlier(), withdrawal) || precedesReturn(conflict.later(), withdrawal);
    }

    private boolean precedesReturn(Write write, Withdrawal withdrawal) {
        String topicId = topicIds.getOrDefault(write.partition().topic(), "");
        return write.offset() < withdrawal.end(topicId, write.partition().partition());
    }

    private void report(Conflict conflict) {
        String row = conflict.row();
        finding = "The row " + (row.length() > MAX_ROW_CHARS ? row.substring(0, MAX_ROW_CHARS) + "…" : row) + " of "
                + system + " has got different values from " + position(conflict.earlier()) + " and "
                + position(conflict.later())
                + ", which have no common order, so rows can be stale."
                + " Partition the topic by the key of the row, with selectKey(…).repartition() before to(…). Then use "
                + Remedy.RECALCULATE;
        rows = null;
        log.warn("Connector {}: {}", connector, finding);
    }

    private static String position(Write write) {
        return write.partition() + " offset " + write.offset();
    }

    /** Returns the description of the first conflict, without a final period, or null. Called by any thread. */
    @Nullable
    String finding() {
        return finding;
    }
}
