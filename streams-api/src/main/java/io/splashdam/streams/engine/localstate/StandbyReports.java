package io.splashdam.streams.engine.localstate;

import io.splashdam.state.changelog.RestorePlan;
import io.splashdam.state.changelog.RestoreProgress;
import io.splashdam.streams.processor.StandbyUpdateListener;
import io.splashdam.streams.processor.StandbyUpdateListener.SuspendReason;
import io.splashdam.streams.processor.TaskId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the updates of standby stores to the application's listener. Thread-safe. */
public final class StandbyReports {
    private static final Logger log = LoggerFactory.getLogger(StandbyReports.class);

    private final @Nullable StandbyUpdateListener listener;
    private final Map<StorePositions.TaskStore, Report> following = new ConcurrentHashMap<>();

    public StandbyReports(@Nullable StandbyUpdateListener listener) {
        this.listener = listener;
    }

    /** Returns the receiver of a store's next update. */
    RestoreProgress of(StorePositions.TaskStore taskStore, TopicPartition changelog) {
        StandbyUpdateListener target = listener;
        return target == null
                ? RestoreProgress.NONE
                : following.computeIfAbsent(taskStore, any -> new Report(target, taskStore, changelog));
    }

    /** Reports the end of the updates, if the task was a standby. */
    void suspend(TaskId task, SuspendReason reason) {
        for (StorePositions.TaskStore taskStore : following.keySet()) {
            Report report = taskStore.task().equals(task) ? following.remove(taskStore) : null;
            if (report != null) {
                report.suspend(reason);
            }
        }
    }

    /** Owned by the thread that has locked the task. */
    private static final class Report implements RestoreProgress {
        private final StandbyUpdateListener listener;
        private final StorePositions.TaskStore taskStore;
        private final TopicPartition changelog;
        private boolean hasStarted;
        private long nextOffset;
        private long endOffset;
        private long reportedRecords;

        Report(StandbyUpdateListener listener, StorePositions.TaskStore taskStore, TopicPartition changelog) {
            this.listener = listener;
            this.taskStore = taskStore;
            this.changelog = changelog;
        }

        @Override
        public void onPlanned(RestorePlan plan) {
            nextOffset = StorePositions.from(plan);
            endOffset = plan.to();
            reportedRecords = 0;
            if (!hasStarted) {
                hasStarted = true;
                listener.onUpdateStart(changelog, taskStore.store(), nextOffset);
            }
        }

        @Override
        public void onRestored(long next, long recordsSoFar) {
            nextOffset = next;
            if (recordsSoFar > reportedRecords) {
                listener.onBatchLoaded(
                        changelog,
                        taskStore.store(),
                        taskStore.task(),
                        next - 1,
                        recordsSoFar - reportedRecords,
                        endOffset);
            }
            reportedRecords = recordsSoFar;
        }

        void suspend(SuspendReason reason) {
            try {
                listener.onUpdateSuspended(changelog, taskStore.store(), nextOffset - 1, endOffset, reason);
            } catch (RuntimeException e) {
                // The stores of the task must still be released.
                log.error("The standby update listener has failed for {}", changelog, e);
            }
        }
    }
}
