package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.DecisionBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the changes that a request makes to a group: the records to append, and a copy of
 * the group to which they are already applied. The group itself does not change, so a draft can be discarded.
 *
 * <p>Used for one request only.
 */
public abstract class Draft<G extends EpochGroup> {
    private final List<CoordinatorRecord> records = new ArrayList<>();
    private final G original;
    private G group;
    private int sizeBytes;

    /** Starts a draft without changes. The original group is never modified. */
    protected Draft(G original) {
        this.original = original;
        this.group = original;
    }

    /** Returns a copy of a group that can be changed independently. */
    protected abstract G copy(G source);

    /** Applies a record to a copy. */
    protected abstract void replay(CoordinatorRecord record, G into);

    /** Returns the group with the changes. */
    public G group() {
        return group;
    }

    /** Returns the group without the changes. */
    public G original() {
        return original;
    }

    /** Adds a record and applies it to the draft's copy of the group. */
    public void append(CoordinatorRecord record) {
        if (group == original) {
            group = copy(original);
        }
        replay(record, group);
        appendOther(record);
    }

    /** Adds several records and applies them in order. */
    public void append(List<CoordinatorRecord> several) {
        several.forEach(this::append);
    }

    /** Adds the last record without applying it to the copy, which is not used any more. */
    public void appendLast(CoordinatorRecord record) {
        appendOther(record);
    }

    /** Adds a record that does not belong to the protocol of this group. */
    public void appendOther(CoordinatorRecord record) {
        records.add(record);
        sizeBytes += record.sizeBytes();
    }

    /** Returns the size in bytes of the records in a batch. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** Adds the records to the decision of the request. */
    public void commitTo(DecisionBuilder decisionBuilder) {
        records.forEach(decisionBuilder::append);
    }
}
