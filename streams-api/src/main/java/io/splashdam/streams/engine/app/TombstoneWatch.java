package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.changes.MissedTombstones;
import io.splashdam.streams.engine.changes.MissedTombstones.OnLoss;
import io.splashdam.streams.engine.localstate.AppStores;
import io.splashdam.streams.engine.log.Fills;
import java.util.Map;

/**
 * Looks for {@link MissedTombstones} whenever an instance begins to read, or continues after a pause
 * (docs/internals/design/retention.md). Thread-safe.
 *
 * @param ofStart the steps that fill the new stores of this start
 */
record TombstoneWatch(InstanceContext context, TopicWatch topics, AppStores stores, Fills ofStart) {
    /** Called before the threads are created. */
    void start() {
        stores.setFills(present().addComparisons(ofStart));
        topics.setRareTask(
                () -> present().recordReadTimes(), context.clock().millis() + MissedTombstones.MIN_RECORD_INTERVAL_MS);
    }

    /** Returns true if tables have to be compared, which only the tasks of a new engine do. */
    // The steps are a new object if comparisons are due.
    @SuppressWarnings("ReferenceEquality")
    boolean checkAgain() {
        Fills all = present().addComparisons(ofStart);
        if (all == ofStart) {
            return false;
        }
        stores.setFills(all);
        return true;
    }

    private MissedTombstones present() {
        TopicWatch.Plan plan = topics.plan();
        Map<Integer, Integer> taskCounts = plan.tasks().partitions();
        return new MissedTombstones(
                context.applicationId(),
                plan.topology(),
                context.logClient(),
                id -> taskCounts.getOrDefault(id, 0),
                onLoss(),
                context.clock().millis());
    }

    private OnLoss onLoss() {
        if (context.pipeline().get() != null) {
            return OnLoss.LEAVE_TO_PIPELINE;
        }
        return context.settings().text("state.changes").equals("warn") ? OnLoss.WARN : OnLoss.FAIL;
    }
}
