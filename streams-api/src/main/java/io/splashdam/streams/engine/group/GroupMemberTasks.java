package io.splashdam.streams.engine.group;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.restore.RestoredTask;
import io.splashdam.streams.engine.restore.StateUpdater;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.runtime.ShutdownRequest;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.runtime.ThreadTasks;
import io.splashdam.streams.processor.TaskId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the tasks of a group member, which change with each rebalance.
 *
 * <pre>
 *   assigned ─► StateUpdater (its own thread): restore stores ─► ready ─► engine, partitions assigned
 *   revoked  ─► commit ─► close stores, then the rebalance continues          other tasks keep running
 *   lost     ─► everything since the last commit is processed again
 * </pre>
 *
 * <p>While the member has all tasks, another engine can bypass the repartition topics. Its tasks start and stop together.
 *
 * <p>Owned by a stream thread.
 */
public final class GroupMemberTasks implements ThreadTasks, GroupMember.Listener {
    private static final Logger log = LoggerFactory.getLogger(GroupMemberTasks.class);

    private final String name;
    private final MemberEngines engines;
    private final GroupMember member;
    private final GroupLayout layout;
    private final StoreOpener opener;
    private final StateUpdater stateUpdater;
    private final BooleanSupplier isOutdated;
    private final Set<TaskId> assigned = new HashSet<>();
    private final Set<TaskId> restoring = new HashSet<>();
    /** The tasks whose locks this thread must release. It includes those that have failed to start or to close. */
    private final Set<TaskId> locked = new HashSet<>();

    private TaskEngine engine;
    private boolean isBypassing;
    private boolean needsOtherEngine;
    private boolean hasJoined;

    /** What is known about the committed offsets of the tasks that have yet to start. */
    private Start start = Start.UNKNOWN;

    private enum Start {
        UNKNOWN,
        BYPASSING,
        WITH_TOPICS
    }

    /** True after the first assignment by the group. */
    private boolean isMember;

    /** True if an assignment has arrived that has not been reported as a rebalance yet. */
    private boolean hasRebalanced;

    private boolean isShutdownRequested;
    private @Nullable String lost;

    /**
     * Creates the task set of a member that has no assignment yet.
     *
     * @param stateUpdater must not be started yet
     * @param isOutdated implements {@link #isOutdated}
     */
    public GroupMemberTasks(
            String name,
            MemberEngines engines,
            GroupMember member,
            GroupLayout layout,
            StoreOpener opener,
            StateUpdater stateUpdater,
            BooleanSupplier isOutdated) {
        this.isOutdated = isOutdated;
        this.name = name;
        this.engines = engines;
        // Most applications have one instance, which then needs no second engine.
        this.isBypassing = engines.mayBypass();
        this.engine = engines.create(isBypassing);
        this.member = member;
        this.layout = layout;
        this.opener = opener;
        this.stateUpdater = stateUpdater;
    }

    @Override
    public TaskEngine engine() {
        return engine;
    }

    @Override
    public RecordSource source() {
        return member;
    }

    @Override
    public void start() {
        engine.open();
        if (!hasJoined) {
            hasJoined = true;
            stateUpdater.start(member::wakeup);
            member.join(layout.topics(), this);
        }
    }

    @Override
    public boolean startReadyTasks() {
        if (isShutdownRequested) {
            throw commitAndStop();
        }
        if (lost != null) {
            throw new CommitFailure(lost, null);
        }
        if (mayBypass() && restoring.equals(assigned) && start != Start.WITH_TOPICS) {
            startTogether();
        } else if (isBypassing) {
            needsOtherEngine |= !restoring.isEmpty();
        } else {
            startEach();
            if (mayBypass() && restoring.isEmpty() && isCaughtUp()) {
                start = Start.BYPASSING;
                needsOtherEngine = true;
            }
        }
        // As in Kafka Streams, a state listener sees a rebalance even if this member has no task to restore.
        boolean isSettled = isMember && restoring.isEmpty() && !hasRebalanced;
        hasRebalanced = false;
        return isSettled;
    }

    private boolean mayBypass() {
        // A pattern that matches no topic has no tasks.
        return engines.mayBypass()
                && !assigned.isEmpty()
                && assigned.size() == layout.tasks().size();
    }

    /** Waits until all tasks are restored, because only then are their offsets final. */
    private void startTogether() {
        List<RestoredTask> ready = stateUpdater.peekReady();
        if (ready.size() < assigned.size()) {
            return;
        }
        if (start == Start.UNKNOWN) {
            Map<TopicPartition, Long> committed = new HashMap<>();
            ready.forEach(task -> committed.putAll(task.committed()));
            start = engines.check().continuesBypass(committed) ? Start.BYPASSING : Start.WITH_TOPICS;
        }
        needsOtherEngine = isBypassing != (start == Start.BYPASSING);
        if (isBypassing && !needsOtherEngine) {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            for (RestoredTask task : ready) {
                take(Objects.requireNonNull(stateUpdater.ready()));
                offsets.putAll(task.offsets());
            }
            engine.addAll(ready);
            offsets.keySet().removeAll(layout.repartitions());
            offsets.forEach(member::assign);
            log.info(
                    "{}: all tasks are running, and pass repartitioned records in memory, from offsets {}",
                    name,
                    offsets);
        }
    }

    private void startEach() {
        for (RestoredTask ready = stateUpdater.ready(); ready != null; ready = stateUpdater.ready()) {
            take(ready);
            engine.add(layout.subTopology(ready.id()), ready);
            ready.offsets().forEach(member::assign);
            log.info("{}: task {} is running, from offsets {}", name, ready.id(), ready.offsets());
        }
    }

    private void take(RestoredTask ready) {
        locked.add(ready.id());
        opener.followed().remove(ready.id());
        restoring.remove(ready.id());
    }

    /** Asks the log only if the consumer knows of no further input. */
    private boolean isCaughtUp() {
        if (!canCommit() || !engine.isAtRest() || member.hasBacklog()) {
            return false;
        }
        // Changed stores are committed before the engine is closed. That commit can send rows, so it has to precede the
        // check.
        engine.commitIfNeeded();
        return engine.isAtRest() && engines.check().isCaughtUp(engine.inputOffsets()::committed);
    }

    @Override
    public boolean needsOtherEngine() {
        return needsOtherEngine;
    }

    @Override
    public void replaceEngine() {
        member.suspend(assigned);
        engine.close();
        locked.forEach(opener::release);
        locked.clear();
        isBypassing = !isBypassing;
        needsOtherEngine = false;

        engine = engines.create(isBypassing);
        assigned.stream().filter(restoring::add).forEach(stateUpdater::restoreActive);
    }

    private ShutdownRequest commitAndStop() {
        ShutdownRequest request = new ShutdownRequest();
        try {
            if (canCommit() && engine.hasUncommitted()) {
                engine.commit();
            }
        } catch (RuntimeException e) {
            request.addSuppressed(e);
        }
        return request;
    }

    @Override
    public void onAssigned(Set<TaskId> tasks) {
        hasRebalanced = isMember;
        isMember = true;
        if (!tasks.isEmpty()) {
            log.info("{}: assigned tasks {}", name, tasks);
        }
        assigned.addAll(tasks);

        restoring.addAll(tasks);
        tasks.forEach(stateUpdater::restoreActive);
    }

    @Override
    public void onRevoked(Set<TaskId> tasks) {
        log.info("{}: revoked tasks {}", name, tasks);
        Set<TaskId> running = new HashSet<>(engine.running().ids());
        running.retainAll(tasks);
        assigned.removeAll(tasks);
        start = Start.UNKNOWN;
        if (!running.isEmpty() && isBypassing) {
            engine.commitIfNeeded();
            member.suspend(assigned);
            needsOtherEngine = true;
        } else if (!running.isEmpty()) {
            engine.commitIfNeeded();
            for (TaskId task : running) {
                engine.remove(task);
                locked.remove(task);
                opener.release(task);
            }
        }
        for (TaskId task : tasks) {
            restoring.remove(task);
            stateUpdater.remove(task);
        }
    }

    @Override
    public void onLost() {
        lost = "the group has removed " + name
                + ", because it did not respond within session.timeout.ms or max.poll.interval.ms";
    }

    @Override
    public void onStandbyTasks(Set<TaskId> tasks) {
        stateUpdater.updateStandbys(tasks);
    }

    @Override
    public void onShutdownRequested() {
        isShutdownRequested = true;
    }

    @Override
    public void requestShutdown() {
        member.requestShutdown();
    }

    @Override
    public boolean canCommit() {
        // The member may have been removed and have joined again during the same poll.
        return lost == null && member.canCommit();
    }

    @Override
    public boolean isOutdated() {
        return isOutdated.getAsBoolean();
    }

    @Override
    public void remain() {
        member.remain();
    }

    @Override
    public void leave() {
        member.leave();
    }

    @Override
    public void close() {
        locked.forEach(opener::release);
        locked.clear();
        stateUpdater.close();
    }
}
