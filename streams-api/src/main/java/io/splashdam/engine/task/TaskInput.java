package io.splashdam.engine.task;

import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.Punctuations;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import org.jspecify.annotations.Nullable;

/**
 * Passes records into a task. The task gets whole batches, or one record at a time if its operators need exact stream
 * time.
 *
 * <p>Owned by the task's thread.
 */
public final class TaskInput {
    private final Output output;
    private final TaskProgress taskProgress;
    private final Punctuations punctuations;
    private final String topic;
    private final int partition;
    private final boolean isOneAtATime;
    private final @Nullable EagerDeserializer deserializer;
    private final boolean isGuarded;
    private final RecordBatch single = new RecordBatch();
    private long partitionTimeMs = TaskProgress.NONE;

    /**
     * @param deserializer deserializes all records first; null if a record is deserialized only when an operator needs
     *     it
     * @param isGuarded true if exception handlers receive the source record of a failed row
     */
    TaskInput(
            Output output,
            TaskProgress taskProgress,
            Punctuations punctuations,
            String topic,
            int partition,
            boolean isOneAtATime,
            @Nullable EagerDeserializer deserializer,
            boolean isGuarded) {
        this.deserializer = deserializer;
        this.isGuarded = isGuarded;
        this.topic = topic;
        this.partition = partition;
        this.output = output;
        this.taskProgress = taskProgress;
        this.punctuations = punctuations;
        this.isOneAtATime = isOneAtATime;
    }

    /** Accepts records that another task has sent through an in-memory partition. These records have no offset. */
    void acceptRepartitioned(RecordBatch batch) {
        taskProgress.beginBatch(topic, partition, TaskProgress.NONE);
        if (!isGuarded) {
            accept(batch);
            return;
        }
        // Several rows may have the same origin, because the upstream task may have made them from one record.
        int[] origins = batch.resetOrigins();
        try {
            accept(batch);
        } catch (OperatorFailure e) {
            throw e.origin() < 0 ? e : e.at(origins[e.origin()]);
        }
    }

    /**
     * Accepts records that were read from a topic.
     *
     * @throws io.splashdam.engine.operator.OperatorFailure if an operator, or the user's code in it, throws an exception
     */
    void accept(RecordBatch read) {
        RecordBatch batch = deserializer == null ? read : deserializer.readable(read);
        taskProgress.currentBatch(read);
        try {
            forward(batch);
        } finally {
            taskProgress.currentBatch(null);
        }
    }

    /** Returns the largest timestamp of the records so far, or {@link TaskProgress#NONE}. */
    long partitionTimeMs() {
        return partitionTimeMs;
    }

    void resume(long committedTimeMs) {
        partitionTimeMs = committedTimeMs;
    }

    private void forward(RecordBatch batch) {
        partitionTimeMs = Math.max(partitionTimeMs, batch.maxTimestampMs());
        if (!isOneAtATime) {
            output.forward(batch);
            return;
        }
        for (int row = 0; row < batch.count(); row++) {
            single.viewRow(batch, row);
            taskProgress.advanceStreamTime(batch.timestampMs(row));
            output.forward(single);
            if (!taskProgress.usesWatermarks()) {
                punctuations.runByStreamTime(taskProgress.streamTimeMs());
            }
        }
    }
}
