package io.splashdam.streams.engine.query;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.app.AppThreads;
import io.splashdam.streams.engine.metrics.ThreadState;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.stores.StoreViews;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.TaskId;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the partitions of a store that this instance has at the moment. Thread-safe. */
final class LocalStorePartitions {
    private final AppThreads app;
    private final Codec<?> keys;
    private final Codec<?> values;
    private final StoreSpec spec;
    private final int subTopology;

    /**
     * Holds a partition.
     *
     * @param isActive false for a standby, and while the store is restored or its thread waits for other stores
     * @param view a read-only view that any thread may use
     */
    record Partition(int number, boolean isActive, StateStore view) {}

    LocalStorePartitions(AppThreads app, String store, Codec<?> keys, Codec<?> values) {
        this.app = app;
        this.keys = keys;
        this.values = values;
        this.spec = app.topology().storeSpec(store).orElseThrow();
        this.subTopology = app.topology().subTopologies().stream()
                .filter(subTopology -> subTopology.stores().contains(spec))
                .mapToInt(SubTopology::id)
                .findFirst()
                .orElse(-1);
    }

    /** Returns the view of a global store, or null for other stores. */
    @Nullable
    StateStore global() {
        return subTopology < 0 ? view(new Global()) : null;
    }

    /** Returns true if all threads have restored the stores of their active tasks. */
    boolean isRunning() {
        app.threads().forEach(StreamThread::awaitReplanning);
        // There are no threads until the application has reached its cluster.
        return !app.threads().isEmpty()
                && app.threads().stream()
                        .allMatch(thread -> thread.state() == ThreadState.RUNNING || thread.hasEnded());
    }

    /** Returns the partitions in the order of their numbers. */
    Collection<Partition> all() {
        app.threads().forEach(StreamThread::awaitReplanning);
        Map<Integer, Partition> found = new TreeMap<>();
        // A store without a changelog has nothing to restore.
        for (TaskId task : spec.isLogged() ? app.followedStores().tasks() : Set.<TaskId>of()) {
            if (task.subtopology() == subTopology) {
                found.put(task.partition(), new Partition(task.partition(), false, view(new Followed(task))));
            }
        }
        for (StreamThread thread : app.threads()) {
            for (TaskId task : thread.hasEnded() ? Set.<TaskId>of() : thread.taskIds()) {
                int number = task.partition();
                RawStore store = task.subtopology() == subTopology ? thread.store(spec.name(), number) : null;
                if (store != null) {
                    SharedStore active = new ActivePartition(thread, store, number, app.partitionCount(subTopology));
                    found.put(number, new Partition(number, thread.state() == ThreadState.RUNNING, view(active)));
                }
            }
        }
        return found.values();
    }

    private StateStore view(SharedStore partition) {
        return StoreViews.ofShared(
                spec,
                partition,
                keys,
                values,
                app.topology().storeSerdes(spec.name()).windowSize());
    }

    private final class Global implements SharedStore {
        @Override
        public <R> R read(Function<RawStore, R> query) {
            SharedStore shared = app.globalStore(spec.name());
            if (shared == null) {
                throw new InvalidStateStoreException("Global store " + spec.name() + " is not open yet");
            }
            return shared.read(query);
        }
    }

    private final class Followed implements SharedStore {
        private final TaskId task;

        Followed(TaskId task) {
            this.task = task;
        }

        @Override
        public <R> R read(Function<RawStore, R> query) {
            return app.followedStores().read(task, spec.name(), query);
        }
    }
}
