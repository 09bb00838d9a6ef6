package io.splashdam.streams.engine.exchange;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.task.Outputs;
import org.jspecify.annotations.Nullable;

/**
 * Writes each row of a repartition topic as a record of its own, for clients that the application intercepts
 * (docs/internals/order.md#exchanges). As for blocks, the task chooses the partition, and the producer does not.
 */
final class UnpackedTopic implements Outputs.TopicOutput {
    private final Outputs.TopicOutput topic;
    private final long writer;
    private final @Nullable TimedPosition timedPosition;
    private final ByteSink buffer = new ByteSink(0);

    /** @param timedPosition is read for each row; null if rows have no positions */
    UnpackedTopic(Outputs.TopicOutput topic, long writer, @Nullable TimedPosition timedPosition) {
        this.topic = topic;
        this.writer = writer;
        this.timedPosition = timedPosition;
    }

    @Override
    public int partitionCount() {
        return topic.partitionCount();
    }

    @Override
    public boolean mayRefuseLater() {
        return topic.mayRefuseLater();
    }

    @Override
    public @Nullable RuntimeException refusal(Row serialized) {
        return topic.refusal(positioned(serialized));
    }

    @Override
    public void append(int partition, Row serialized) {
        topic.append(partition, positioned(serialized));
    }

    @Override
    public void append(int partition, Row serialized, RefusalHandler handler) {
        topic.append(partition, positioned(serialized), handler);
    }

    private Row positioned(Row row) {
        return timedPosition == null
                ? row
                : row.withHeaders(PositionHeader.add(row.headers(), writer, timedPosition, buffer));
    }
}
