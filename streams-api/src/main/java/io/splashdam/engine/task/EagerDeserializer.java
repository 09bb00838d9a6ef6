package io.splashdam.engine.task;

import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.operator.UnreadableRecord;
import java.util.BitSet;

/**
 * Deserializes all records that enter a task, so that serdes receive their headers, and unreadable records are
 * skipped before an operator receives them.
 *
 * <p>Owned by the task's thread.
 */
final class EagerDeserializer {
    private final OperatorContext source;
    private final FailurePolicy policy;
    private final TaskProgress taskProgress;
    private final boolean isValueCopied;
    private final BitSet unreadable = new BitSet();
    private final RecordBatch good = new RecordBatch();

    /** @param isValueCopied false if the values were not copied and are never read */
    EagerDeserializer(OperatorContext source, FailurePolicy policy, TaskProgress taskProgress, boolean isValueCopied) {
        this.source = source;
        this.policy = policy;
        this.taskProgress = taskProgress;
        this.isValueCopied = isValueCopied;
    }

    /**
     * Returns the rows of {@code in} that can be deserialized.
     *
     * @throws io.splashdam.engine.operator.OperatorFailure if the application is to stop because of an unreadable record
     */
    RecordBatch readable(RecordBatch in) {
        unreadable.clear();
        for (int row = 0; row < in.count(); row++) {
            try {
                in.deserialize(row, isValueCopied);
            } catch (UnreadableRecord e) {
                taskProgress.currentBatch(in);
                policy.handleUnreadable(source, in, row, e);
                unreadable.set(row);
            }
        }
        if (unreadable.isEmpty()) {
            return in;
        }
        good.viewMatching(in, row -> !unreadable.get(row));
        return good;
    }
}
