package io.splashdam.streams.engine.changes;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.input.InputRows;
import io.splashdam.streams.engine.log.RowReceiver;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.TimedPosition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Passes on the rows of a packed repartition topic that have not been processed. Each becomes a record of its own, with
 * its position in a header, so that it can go to any partition.
 *
 * @param commits by partition
 */
record UnreadRows(Map<Integer, InputRows> commits, RowReceiver next) implements RowReceiver {
    @Override
    public void accept(int partition, long offset, Row record) {
        InputRows read = Objects.requireNonNull(commits.get(partition));
        Field value = record.value();
        TimedPosition timedPosition = new TimedPosition(new Position());
        RowBlock block = record.key().isNull() && !value.isNull()
                ? RowBlock.of(value.bytes(), value.at(), value.length())
                : null;
        if (block == null) {
            if (Origin.offsetOfRow(offset, 0)
                    >= read.nextRow(PositionHeader.read(record.headers(), partition, timedPosition))) {
                next.accept(partition, offset, record);
            }
            return;
        }
        long firstRow = read.nextRow(block.writer());
        Row row = Row.reusable();
        timedPosition.clear();
        for (int index = 0; block.nextRow(); index++) {
            List<Header> headers = block.headers().stream()
                    .<Header>map(each -> new RecordHeader(each.key(), each.value()))
                    .toList();
            if (block.kind().hasPositions()) {
                timedPosition.read(block.bytes(), block.timedPositionAt());
                headers = PositionHeader.add(headers, block.writer(), timedPosition, new ByteSink(64));
            }
            if (Origin.offsetOfRow(offset, index) >= firstRow) {
                row.key().wrapBytes(block.bytes(), block.keyAt(), block.keyLength());
                row.value().wrapBytes(block.bytes(), block.valueAt(), block.valueLength());
                next.accept(partition, offset, row.reuse(block.timestampMs(), headers, null));
            }
        }
    }
}
