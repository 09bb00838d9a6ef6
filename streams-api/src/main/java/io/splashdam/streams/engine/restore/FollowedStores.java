package io.splashdam.streams.engine.restore;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.InputPosition;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.task.TaskPosition;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.processor.TaskId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Lets queries read the stores of standby tasks and of tasks that are being restored. Thread-safe.
 *
 * <p>Changelogs do not contain input offsets. The position of a standby is therefore sampled: the committed offsets are
 * read first, and then the end offsets of the changelogs. A store that has reached such an end offset reflects these
 * committed offsets. Sampling begins with the first query that needs the position of a task.
 */
public final class FollowedStores {
    private final Map<TaskId, Followed> tasks = new ConcurrentHashMap<>();

    /**
     * Holds offsets that belong together.
     *
     * @param inputs the offsets of the last records that were committed
     * @param changelogEnds the later end offsets of the changelogs, by store
     */
    private record Sample(Map<TopicPartition, Long> inputs, Map<String, Long> changelogEnds) {
        static final Sample NONE = new Sample(Map.of(), Map.of());

        boolean isReached(StateStores stores, String store) {
            return Math.max(0, stores.position(store)) >= changelogEnds.getOrDefault(store, Long.MAX_VALUE);
        }
    }

    /** Holds the stores of a task. The lock of the stores guards {@code isRemoved}. */
    private static final class Followed {
        final StateStores stores;
        boolean isRemoved;
        volatile boolean isPositionNeeded;
        volatile List<Sample> latestFirst = List.of(Sample.NONE);

        Followed(StateStores stores) {
            this.stores = stores;
        }
    }

    private record SampledPosition(int partition, Followed task, String store) implements InputPosition {
        @Override
        public Map<String, Map<Integer, Long>> offsets(boolean isCommitted) {
            task.isPositionNeeded = true;
            return TaskPosition.byTopic(task.latestFirst.stream()
                    .filter(sample -> sample.isReached(task.stores, store))
                    .findFirst()
                    .orElse(Sample.NONE)
                    .inputs());
        }
    }

    void add(TaskId task, StateStores stores) {
        tasks.put(task, new Followed(stores));
    }

    /** Ends all queries on the stores of a task. Must be called before the stores are used or closed. */
    public void remove(TaskId task) {
        Followed removed = tasks.remove(task);
        if (removed != null) {
            synchronized (removed.stores) {
                removed.isRemoved = true;
            }
        }
    }

    /** Takes a sample if one is needed and the previous one has been reached. Called by the thread that restores the task. */
    void samplePosition(TaskId task, Collection<TopicPartition> inputs, LogClient logClient, EngineConfig config) {
        Followed followed = tasks.get(task);
        if (followed == null || !followed.isPositionNeeded) {
            return;
        }
        Sample previous = followed.latestFirst.get(0);
        if (!previous.changelogEnds().keySet().stream().allMatch(store -> previous.isReached(followed.stores, store))) {
            return;
        }
        Map<TopicPartition, Long> last = new HashMap<>();
        logClient.latestCommittedOffsets(config.applicationId()).forEach((input, next) -> {
            if (next > 0 && inputs.contains(input)) {
                last.put(input, next - 1);
            }
        });
        Map<TopicPartition, String> logged = new HashMap<>();
        followed.stores.all().stream()
                .filter(store -> store.spec().isLogged())
                .forEach(store -> logged.put(
                        new TopicPartition(config.changelogTopic(store.spec()), task.partition()), store.name()));
        Map<String, Long> ends = new HashMap<>();
        logClient.logEndOffsets(logged.keySet()).forEach((changelog, end) -> ends.put(logged.get(changelog), end));
        followed.latestFirst = List.of(new Sample(last, ends), previous);
    }

    /** Returns the tasks whose stores can be read. */
    public Set<TaskId> tasks() {
        return Set.copyOf(tasks.keySet());
    }

    /**
     * Runs a query on the caller's thread.
     *
     * @throws InvalidStateStoreException if the task has started or has left this instance
     */
    public <R> R read(TaskId task, String store, Function<RawStore, R> query) {
        Followed followed = tasks.get(task);
        if (followed != null) {
            synchronized (followed.stores) {
                if (!followed.isRemoved) {
                    return followed.stores.readRestored(store, restored -> {
                        restored.setInputPosition(new SampledPosition(task.partition(), followed, store));
                        return query.apply(restored);
                    });
                }
            }
        }
        throw new InvalidStateStoreException("Task " + task + " with store " + store
                + " is no longer a standby or being restored; repeat the query");
    }
}
