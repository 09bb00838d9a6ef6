package io.splashdam.streams.engine.localstate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.changelog.ChangelogRestore;
import io.splashdam.state.changelog.RestorePlan;
import io.splashdam.state.changelog.RestoreProgress;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.KafkaPartitions;
import io.splashdam.streams.engine.restore.FollowedStores;
import io.splashdam.streams.engine.restore.HeapStores;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.stores.ConfigSetters;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.processor.StandbyUpdateListener;
import io.splashdam.streams.processor.StateRestoreListener;
import io.splashdam.streams.processor.TaskId;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the state stores of an application and reports the progress of their restoration. Thread-safe. */
public final class AppStores implements StoreOpener {
    private static final Logger log = LoggerFactory.getLogger(AppStores.class);

    private final AppSettings config;
    private final StateDirectory directory;
    private final TaskDatabases databases;
    private final StateRestoreListener restoreListener;
    private final StandbyReports standbys;
    private final Supplier<@Nullable GlobalStores> globals;
    private final StorePositions positions = new StorePositions();
    private final HeapStores heap = new HeapStores();
    private final FollowedStores followed = new FollowedStores();
    private final Map<TaskId, String> restoring = new ConcurrentHashMap<>();
    private volatile Fills fills = Fills.NONE;

    /** @param globals returns null if the topology has no global stores */
    public AppStores(
            AppSettings config,
            StateDirectory directory,
            TaskDatabases databases,
            StateRestoreListener restoreListener,
            StandbyReports standbys,
            Supplier<@Nullable GlobalStores> globals) {
        this.config = config;
        this.directory = directory;
        this.databases = databases;
        this.restoreListener = restoreListener;
        this.standbys = standbys;
        this.globals = globals;
    }

    @Override
    public StateBackend open(TaskId task, List<StoreSpec> specs) {
        return databases.open(task, specs);
    }

    @Override
    public boolean allowsOtherThreads() {
        return ConfigSetters.of(config.given()) == null;
    }

    @Override
    public HeapStores heap() {
        return heap;
    }

    @Override
    public Path directory(TaskId task) {
        return directory.task(task);
    }

    @Override
    public boolean isInMemoryByDefault() {
        return config.hasStoresInMemory();
    }

    @Override
    public @Nullable SharedStore shared(String store) {
        GlobalStores all = globals.get();
        return all == null ? null : all.store(store);
    }

    @Override
    public void awaitGlobalStores() {
        GlobalStores all = globals.get();
        if (all != null) {
            all.awaitFilled();
        }
    }

    @Override
    public RestoreProgress onRestoreStart(TaskId task, String store) {
        restoring.put(task, store);
        standbys.suspend(task, StandbyUpdateListener.SuspendReason.PROMOTED);
        return positions.tracking(
                new StorePositions.TaskStore(task, store),
                changelog(task, store),
                new RestoreReport(store, changelog(task, store), restoreListener, InstantSource.system()));
    }

    @Override
    public void onRestored(TaskId task, String store, ChangelogRestore.Outcome outcome) {
        restoring.remove(task);
        positions.reached(new StorePositions.TaskStore(task, store), changelog(task, store), outcome.plan());
        if (!(outcome.plan() instanceof RestorePlan.Complete)) {
            restoreListener.onRestoreEnd(KafkaPartitions.of(changelog(task, store)), store, outcome.records());
        }
        if (outcome.records() > 0) {
            log.info(
                    "Application {}, task {}: store {} is up to date after restoring {} records",
                    config.applicationId(),
                    task,
                    store,
                    outcome.records());
        }
    }

    @Override
    public void onRestoreSuspended(TaskId task, String store, long records) {
        restoring.remove(task);
        restoreListener.onRestoreSuspended(KafkaPartitions.of(changelog(task, store)), store, records);
    }

    @Override
    public RestoreProgress onStandbyUpdate(TaskId task, String store) {
        StorePositions.TaskStore taskStore = new StorePositions.TaskStore(task, store);
        TopicPartition changelog = changelog(task, store);
        return positions.tracking(taskStore, changelog, standbys.of(taskStore, KafkaPartitions.of(changelog)));
    }

    @Override
    public void onStandbyUpdated(TaskId task, String store, ChangelogRestore.Outcome outcome) {
        positions.reached(new StorePositions.TaskStore(task, store), changelog(task, store), outcome.plan());
        if (outcome.plan() instanceof RestorePlan.Full full && full.to() > full.from()) {
            log.info("Standby {}, store {}: restored from the beginning: {}", task, store, full.reason());
        } else if (outcome.records() > 0) {
            log.debug("Standby {}, store {}: restored {} records", task, store, outcome.records());
        }
    }

    @Override
    public void onPositionStored(TaskId task, long position) {
        directory.writePosition(task, position);
    }

    @Override
    public Map<String, String> changelogSettings() {
        return config.topicSettings();
    }

    @Override
    public FollowedStores followed() {
        return followed;
    }

    @Override
    public boolean tryLock(TaskId task) {
        return directory.tryLock(task);
    }

    @Override
    public void release(TaskId task) {
        standbys.suspend(task, StandbyUpdateListener.SuspendReason.MIGRATED);
        positions.released(task);
        restoring.remove(task);
        directory.release(task);
    }

    /** Returns the stores that are being restored now, by their active tasks. */
    public Map<TaskId, String> restoring() {
        return Map.copyOf(restoring);
    }

    /** Returns the changelog positions of the open stores. May be called by any thread. */
    public StorePositions positions() {
        return positions;
    }

    private TopicPartition changelog(TaskId task, String store) {
        return databases.changelog(task, store);
    }

    /** Applies to the engines that are created afterwards. */
    public void setFills(Fills recorded) {
        fills = recorded;
    }

    @Override
    public Fills fills() {
        return fills;
    }
}
