package io.splashdam.engine.operator;

import org.jspecify.annotations.Nullable;

/**
 * Numbers the records that were derived from the same input record. The numbers are the same when the input is
 * processed again after a failure.
 *
 * <p>The numbers follow the order in which an operator receives the records. An operator that forwards records in
 * another order therefore has to name the {@linkplain TaskProgress#parentRecord record} from which they were derived.
 *
 * <pre>
 *   offset 7 ─flatMap─► 0, 1, 2
 *            ─mapAsync─► in the order of completion: of 1, of 0, of 2
 *            ─flatMap─► 1-0, 1-1, 0-0, 0-1, 2-0, 2-1
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
public final class DerivedRecordNumbers {
    /** The number of the first derived record, which is often the only one. */
    public static final String FIRST = "0";

    private final TaskProgress taskProgress;
    private @Nullable ParentRecord lastParent;
    private long lastOffset = TaskProgress.NONE;
    private int last;

    /** Creates the numbering for one operator of a task. */
    public DerivedRecordNumbers(TaskProgress taskProgress) {
        this.taskProgress = taskProgress;
    }

    /**
     * Represents the record from which the current records were derived. It has its own number, or an empty string if
     * it is the record that was read from the topic. A new instance is created each time, so that the numbers of the
     * derived records begin at 0 again.
     */
    // Not a record, because instances are compared by identity.
    @SuppressWarnings("ClassCanBeRecord")
    public static final class ParentRecord {
        private final String number;

        /** Creates a parent record with the given number. */
        public ParentRecord(String number) {
            this.number = number;
        }

        /** Returns the number of this record among those with the same input offset. */
        public String number() {
            return number;
        }
    }

    /** Returns the number of the next row among the records with the same input offset. */
    public String next(RecordBatch in, int row) {
        ParentRecord parentRecord = taskProgress.parentRecord();
        long offset = taskProgress.currentBatch() == null ? TaskProgress.NONE : taskProgress.offset(in.origin(row));
        last = offset >= 0 && offset == lastOffset && parentRecord == lastParent ? last + 1 : 0;
        lastParent = parentRecord;
        lastOffset = offset;
        return parentRecord.number().isEmpty() ? Integer.toString(last) : parentRecord.number() + "-" + last;
    }
}
