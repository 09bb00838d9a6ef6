package io.splashdam.streams.engine.restore;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.state.changelog.ChangelogRestore;
import io.splashdam.state.changelog.RestoreProgress;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.processor.TaskId;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores stores on a thread of its own, so that running tasks are not delayed. The stores of newly assigned tasks are
 * restored until the tasks can start. The stores of standby tasks follow their changelogs permanently.
 *
 * <pre>
 *   want(task)    ─► open ─► wait for open transactions on its changelogs ─► committed offsets ─► replay ─► ready()
 *   follow(tasks) ─► open ─► replay, repeatedly ─► want(task): only the latest changes have to be replayed
 * </pre>
 *
 * <p>The order is important. When no transaction is open on the changelogs any more, they contain everything that was
 * committed together with the offsets. A former member that was fenced can add nothing to either.
 *
 * <p>The thread of this object owns the stores until {@link #ready} returns them. The lock guards the requested and the
 * restored tasks.
 */
public final class StateUpdater implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StateUpdater.class);
    private static final long RETRY_INTERVAL_MS = 50;
    private static final long STANDBY_INTERVAL_MS = 200;

    /**
     * If a transaction is open for longer than this on a changelog of an assigned task, its producer is considered
     * dead.
     */
    private static final long ABANDONED_AFTER_MS = 400;

    private final EngineConfig config;
    private final LogClient logClient;
    private final StoreOpener opener;
    private final TaskStores taskStores;
    private final StartOffsets startOffsets;
    private final GroupLayout layout;
    private final long flushIntervalMs;
    private final InstantSource clock;
    private final Thread thread;
    private final Set<TaskId> activeTasks = new LinkedHashSet<>();
    private final Set<TaskId> standbys = new LinkedHashSet<>();
    private final Queue<RestoredTask> ready = new ArrayDeque<>();
    /** Owned by the restoring thread. */
    private final Map<TaskId, OpenStores> held = new TreeMap<>();
    /** The time since which a changelog of the task has had an open transaction. Owned by the restoring thread. */
    private final Map<TaskId, Long> openTransactionSinceMs = new HashMap<>();

    private Runnable wakeup = () -> {};
    private @Nullable Throwable failure;
    private boolean isClosing;
    private long flushedMs;

    /** The open stores of a task. A standby task also has open changelog readers. */
    private record OpenStores(@Nullable StateStores stores, Map<String, ChangelogReader> readers) {
        void closeReaders() {
            readers.values().forEach(ChangelogReader::close);
            readers.clear();
        }
    }

    /**
     * Creates the state updater without starting its thread.
     *
     * @param flushIntervalMs how often the stores of standby tasks are flushed to disk
     */
    public StateUpdater(
            String name,
            ProcessorTopology topology,
            TaskPlan taskPlan,
            EngineConfig config,
            LogClient logClient,
            StoreOpener opener,
            GroupLayout layout,
            long flushIntervalMs,
            InstantSource clock) {
        this.config = config;
        this.logClient = logClient;
        this.opener = opener;
        this.taskStores = new TaskStores(topology, taskPlan, config, logClient, opener);
        this.startOffsets = new StartOffsets(topology, taskPlan, config, logClient);
        this.layout = layout;
        this.flushIntervalMs = flushIntervalMs;
        this.clock = clock;
        this.thread = new Thread(this::run, name);
    }

    /**
     * Starts the thread.
     *
     * @param whenReady called when {@link #ready} has a task to return
     */
    public void start(Runnable whenReady) {
        wakeup = whenReady;
        thread.start();
    }

    /** Requests to restore a task that is to run here. */
    public synchronized void restoreActive(TaskId task) {
        activeTasks.add(task);
        notifyAll();
    }

    /** Removes a task that is no longer to run here. Its stores are closed soon, unless it is a standby task. */
    public synchronized void remove(TaskId task) {
        activeTasks.remove(task);
        ready.removeIf(each -> {
            if (each.id().equals(task)) {
                closeStores(task, each.stores());
                return true;
            }
            return false;
        });
        notifyAll();
    }

    /** Sets the standby tasks. Their stores follow the changelogs. */
    public synchronized void updateStandbys(Set<TaskId> tasks) {
        if (!standbys.equals(tasks)) {
            standbys.clear();
            standbys.addAll(tasks);
            notifyAll();
        }
    }

    /**
     * Returns a task that can start, or null if there is none. Throws the exception with which the restoring thread has
     * failed.
     */
    public @Nullable RestoredTask ready() {
        synchronized (this) {
            throwIfFailed();
            return ready.poll();
        }
    }

    /** Returns the tasks that {@link #ready} would return, without taking them. */
    public synchronized List<RestoredTask> peekReady() {
        throwIfFailed();
        return List.copyOf(ready);
    }

    /** Throws the exception with which the restoring thread has failed, if any. */
    public synchronized void throwIfFailed() {
        if (failure instanceof Error error) {
            throw error;
        } else if (failure instanceof RuntimeException exception) {
            throw exception;
        }
    }

    private void run() {
        try {
            layout.tasks().stream().map(layout::subTopology).distinct().forEach(taskStores::createChangelogs);
            while (!isClosing()) {
                long waitMs = step();
                if (waitMs > 0) {
                    await(waitMs);
                }
            }
        } catch (Exception | Error e) {
            synchronized (this) {
                failure = e;
            }
            wakeup.run();
        } finally {
            for (TaskId task : List.copyOf(held.keySet())) {
                release(task);
            }
        }
    }

    private synchronized boolean isClosing() {
        return isClosing;
    }

    private synchronized void await(long ms) {
        try {
            if (!isClosing) {
                wait(ms);
            }
        } catch (InterruptedException e) {
            // The thread is interrupted only when the JVM shuts down.
            isClosing = true;
        }
    }

    private long step() {
        Set<TaskId> toRun;
        Set<TaskId> toFollow;
        synchronized (this) {
            toRun = new LinkedHashSet<>(activeTasks);
            toFollow = new LinkedHashSet<>(standbys);
        }
        toFollow.removeAll(toRun);
        for (TaskId task : List.copyOf(held.keySet())) {
            if (!toRun.contains(task) && !toFollow.contains(task)) {
                release(task);
            }
        }
        boolean isAllRun = restore(toRun);
        updateStandbys(new ArrayList<>(toFollow));
        return isAllRun ? STANDBY_INTERVAL_MS : RETRY_INTERVAL_MS;
    }

    /** Opens the stores of a task. Returns null if another thread of this process still uses them. */
    private @Nullable OpenStores held(TaskId task) {
        OpenStores present = held.get(task);
        if (present == null && opener.tryLock(task)) {
            StateStores stores;
            try {
                stores = taskStores.open(
                        layout.subTopology(task),
                        task.partition(),
                        taskStores.cacheSize(layout.stateful().size()));
            } catch (RuntimeException e) {
                opener.release(task);
                throw e;
            }
            present = new OpenStores(stores, new HashMap<>());
            held.put(task, present);
            if (stores != null) {
                opener.followed().add(task, stores);
            }
        }
        return present;
    }

    private void release(TaskId task) {
        OpenStores removed = held.remove(task);
        if (removed != null) {
            removed.closeReaders();
            closeStores(task, removed.stores());
        }
    }

    private void closeStores(TaskId task, @Nullable StateStores stores) {
        if (stores != null) {
            opener.followed().remove(task);
            long position = TaskStores.position(stores);
            stores.close();
            opener.onPositionStored(task, position);
        }
        opener.release(task);
    }

    /** Restores the tasks. Returns true if all of them can start. */
    private boolean restore(Set<TaskId> tasks) {
        Set<TaskId> open = new LinkedHashSet<>();
        tasks.forEach(task -> {
            if (isToRun(task) && held(task) != null) {
                open.add(task);
            }
        });
        Set<TaskId> settled = withoutOpenTransactions(open);
        if (!settled.isEmpty()) {
            Map<TaskId, Map<TopicPartition, Long>> committed = committed(settled);
            settled = withoutOpenTransactions(committed.keySet());
            settled.stream()
                    .filter(this::isToRun)
                    .forEach(task -> restore(task, committed.getOrDefault(task, Map.of())));
        }
        return settled.size() == tasks.size();
    }

    /**
     * Returns the committed offsets of the tasks' inputs. A task is missing in the result while an open transaction may
     * change its offsets.
     */
    private Map<TaskId, Map<TopicPartition, Long>> committed(Set<TaskId> tasks) {
        Set<TopicPartition> inputs = new HashSet<>();
        tasks.forEach(task -> inputs.addAll(layout.inputs(task)));
        Map<TopicPartition, OptionalLong> stable = logClient.stableOffsets(config.applicationId(), inputs);
        Map<TaskId, Map<TopicPartition, Long>> committed = new LinkedHashMap<>();
        for (TaskId task : tasks) {
            if (stable.keySet().containsAll(layout.inputs(task))) {
                Map<TopicPartition, Long> of = new HashMap<>();
                for (TopicPartition input : layout.inputs(task)) {
                    OptionalLong offset = stable.getOrDefault(input, OptionalLong.empty());
                    offset.ifPresent(found -> of.put(input, found));
                }
                committed.put(task, of);
            }
        }
        return committed;
    }

    /**
     * Returns the tasks whose changelogs have no open transaction. Aborts transactions that were left open by former
     * members.
     */
    private Set<TaskId> withoutOpenTransactions(Set<TaskId> tasks) {
        if (tasks.isEmpty() || config.guarantee() != ProcessingGuarantee.EXACTLY_ONCE) {
            return tasks;
        }
        Map<TaskId, List<TopicPartition>> changelogs = new HashMap<>();
        Set<TopicPartition> all = new HashSet<>();
        for (TaskId task : tasks) {
            List<TopicPartition> of = layout.subTopology(task).stores().stream()
                    .filter(StoreSpec::hasOwnChangelog)
                    .map(store -> new TopicPartition(config.changelogTopic(store), task.partition()))
                    .toList();
            changelogs.put(task, of);
            all.addAll(of);
        }
        Set<TopicPartition> open = all.isEmpty() ? Set.of() : logClient.inOpenTransactions(all);
        Set<TaskId> settled = new LinkedHashSet<>();
        Set<TopicPartition> abandoned = new HashSet<>();
        long nowMs = clock.millis();
        changelogs.forEach((task, of) -> {
            if (of.stream().noneMatch(open::contains)) {
                openTransactionSinceMs.remove(task);
                settled.add(task);
            } else if (nowMs - openTransactionSinceMs.computeIfAbsent(task, any -> nowMs) >= ABANDONED_AFTER_MS) {
                of.stream().filter(open::contains).forEach(abandoned::add);
                openTransactionSinceMs.remove(task);
            }
        });
        if (!abandoned.isEmpty()) {
            log.info(
                    "{}: aborting transactions that former members of the group have left open on {}",
                    thread.getName(),
                    abandoned);
            logClient.abortOpenTransactions(abandoned);
        }
        return settled;
    }

    private void restore(TaskId task, Map<TopicPartition, Long> committed) {
        OpenStores of = held.get(task);
        if (of == null) {
            throw new IllegalStateException("Expected the stores of " + task + " to be here, but they are not");
        }
        of.closeReaders();
        SubTopology subTopology = layout.subTopology(task);
        StateStores stores = of.stores();
        long beginMs = clock.millis();
        long replayed = 0;
        if (stores != null) {
            try {
                replayed = taskStores.restore(
                        subTopology, task.partition(), stores, clock.millis(), () -> committed, () -> !isToRun(task));
            } catch (SuspendableRestore.Suspended e) {
                opener.onRestoreSuspended(task, e.store, e.records);
                return;
            }
            if (committed.isEmpty()) {
                startOffsets.checkCommitted(layout.topics(), subTopology, stores);
            }
        }
        RestoredTask restored = new RestoredTask(
                task, stores, replayed, startOffsets.of(layout.inputs(task), committed, clock.millis()), committed);
        log.info("{}: restored the stores of task {} in {} ms", thread.getName(), task, clock.millis() - beginMs);
        synchronized (this) {
            if (!activeTasks.remove(task)) {
                // The task was dropped meanwhile. The next step closes its stores.
                return;
            }
            held.remove(task);
            ready.add(restored);
        }
        wakeup.run();
    }

    private void updateStandbys(List<TaskId> tasks) {
        for (TaskId task : tasks) {
            OpenStores of = held(task);
            StateStores stores = of == null ? null : of.stores();
            if (of != null && stores != null) {
                opener.followed().samplePosition(task, layout.inputs(task), logClient, config);
                for (String store : TaskStores.logged(layout.subTopology(task))) {
                    updateStandbys(task, store, of, stores);
                }
            }
        }
        long nowMs = clock.millis();
        if (nowMs - flushedMs >= flushIntervalMs) {
            flushedMs = nowMs;
            held.forEach((task, each) -> {
                if (each.stores() != null) {
                    each.stores().flush();
                    opener.onPositionStored(task, TaskStores.position(each.stores()));
                }
            });
        }
    }

    private void updateStandbys(TaskId task, String store, OpenStores of, StateStores stores) {
        ChangelogReader reader = of.readers().get(store);
        if (reader == null) {
            taskStores.guard(stores, store, task.partition(), clock.millis());
        }
        if (reader == null || !reader.refresh()) {
            if (reader != null) {
                reader.close();
            }
            reader = taskStores.standbyReader(stores.store(store).spec(), task.partition());
            of.readers().put(store, reader);
        }
        if (stores.writtenUpTo(store) > reader.endOffset()) {
            // The markers of the task's last commit here may still be on their way. If the changelog has really lost
            // records,
            // the store is rebuilt.
            TopicPartition changelog =
                    new TopicPartition(config.changelogTopic(stores.store(store).spec()), task.partition());
            if (stores.writtenUpTo(store)
                    <= logClient.logEndOffsets(Set.of(changelog)).getOrDefault(changelog, 0L)) {
                return;
            }
        }
        RestoreProgress progress = new SuspendableRestore(
                store,
                opener.onStandbyUpdate(task, store),
                () -> !isToFollowNow(task),
                taskStores.check(stores, store, task.partition(), clock.millis()));
        try {
            opener.onStandbyUpdated(task, store, ChangelogRestore.run(stores, store, reader, clock.millis(), progress));
        } catch (SuspendableRestore.Suspended e) {
            log.debug("{}: the update of standby {} is suspended", thread.getName(), task);
        }
    }

    private synchronized boolean isToRun(TaskId task) {
        return !isClosing && activeTasks.contains(task);
    }

    /** A long update of a standby must not delay tasks that are to run. */
    private synchronized boolean isToFollowNow(TaskId task) {
        return !isClosing && activeTasks.isEmpty() && standbys.contains(task);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosing = true;
            notifyAll();
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (RestoredTask restored = ready.poll(); restored != null; restored = ready.poll()) {
            closeStores(restored.id(), restored.stores());
        }
    }
}
