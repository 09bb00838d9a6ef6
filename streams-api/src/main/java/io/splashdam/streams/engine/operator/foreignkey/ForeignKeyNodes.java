package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.OperatorKind;

/**
 * Creates the last operator of a join in the layout of Kafka Streams, and tells the planner the other nodes of that join.
 *
 * @param send the node of the {@link SubscriptionSender}
 * @param answer the node of the {@link SubscriptionJoin}
 * @param change the node of the {@link ForeignTableJoin}
 * @param hasWindows true if the right table has windows
 */
public record ForeignKeyNodes(
        ForeignKeyJoin join,
        TableView left,
        TableView right,
        boolean hasWindows,
        boolean hasLeftWindows,
        String send,
        String answer,
        String change)
        implements OperatorFactory {
    /** Sends a message to the partition of its left row. */
    public static final RowPartitioner TO_LEFT_ROW = (topic, row, partitions) -> {
        Object value = row.value().get();
        if (value instanceof ResultMessage message) {
            return new int[] {message.partition()};
        }
        return value instanceof SubscriptionResponse response ? new int[] {response.primaryPartition()} : null;
    };

    @Override
    public Operator create(OperatorContext context) {
        return new ResponseJoin(context, join, left);
    }

    @Override
    public OperatorKind kind() {
        return OperatorKind.TABLE_JOIN;
    }
}
