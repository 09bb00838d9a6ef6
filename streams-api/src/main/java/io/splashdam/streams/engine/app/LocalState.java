package io.splashdam.streams.engine.app;

import io.splashdam.state.StoreType;
import io.splashdam.streams.engine.localstate.KeptTotals;
import io.splashdam.streams.engine.localstate.StateDirectory;
import io.splashdam.streams.engine.localstate.StoreFlushes;
import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the state directory of an instance: locks it, flushes its stores, and deletes outdated and unused stores.
 *
 * <p>Guarded by the application's lock, like its {@link AppThreads}.
 */
final class LocalState {
    private final InstanceContext context;
    private final AppSettings config;
    private final LogClient logClient;
    private @Nullable StateDirectory directory;
    private @Nullable StoreFlushes storeFlushes;

    /** Identifies the log and the last reset. */
    private String origin = "";

    LocalState(InstanceContext context) {
        this.context = context;
        this.config = context.settings();
        this.logClient = context.logClient();
    }

    /** Locks the directory; see {@link AppThreads#open}. */
    void lock(ProcessorTopology topology) {
        // As in Kafka Streams, the members of a group may share state.dir if they keep nothing on disk.
        boolean isShareable = context.exchange().hasTopics()
                && logClient.hasGroups()
                && Stream.concat(topology.subTopologies().stream(), topology.globals().stream())
                        .flatMap(subTopology -> subTopology.stores().stream())
                        .allMatch(store -> store.type() == StoreType.BuiltIn.IN_MEMORY);
        directory = isShareable
                ? StateDirectory.openFirstUnused(config.stateDirectory(logClient), config.applicationId())
                : StateDirectory.open(config.stateDirectory(logClient), config.applicationId());
    }

    /** Returns the directory. May be called by any thread after {@link #lock}. */
    StateDirectory directory() {
        return Objects.requireNonNull(directory);
    }

    /** Deletes stores that are from another log or older than a reset. Fails if a reset has not finished. */
    void deleteOutdatedStores() {
        String generation = ResetMarker.generation(logClient, config.applicationId());
        origin = logClient.logId() + generation;
        directory().deleteStoresOfOtherLog(origin);
    }

    /** Reads the totals of the earlier runs. Must follow {@link #deleteOutdatedStores}. */
    KeptTotals readTotals(ProcessorTopology topology) {
        List<String> nodes = topology.subTopologies().stream()
                .flatMap(each -> each.nodes().stream())
                .map(TopologyNode::name)
                .sorted()
                .toList();
        return new KeptTotals(directory(), GroupVersion.of(origin + nodes).digest());
    }

    /** Starts to flush the stores periodically, and to delete unused ones. Only the first call has an effect. */
    void startFlushes(
            ProcessorTopology topology,
            List<StreamThread> threads,
            @Nullable GlobalStores globals,
            boolean isInGroup,
            BooleanSupplier isBounded,
            BooleanSupplier isRunning) {
        if (storeFlushes != null) {
            return;
        }
        StoreFlushes flushes =
                new StoreFlushes(config.applicationId(), threads, config.number("state.flush.interval.ms"), isBounded);
        if (globals != null) {
            flushes.alsoFlush(globals);
        }
        // Only the members of a group lock their tasks. During a rebalance, any task may come back.
        Set<Integer> unlocked = Stream.concat(
                        topology.globals().stream(), isInGroup ? Stream.empty() : topology.subTopologies().stream())
                .map(SubTopology::id)
                .collect(Collectors.toSet());
        flushes.alsoDeleteUnused(
                directory(),
                task -> unlocked.contains(task.subtopology()) || !isRunning.getAsBoolean(),
                config.number("state.cleanup.delay.ms"));
        storeFlushes = flushes;
    }

    /** Stops the flushes, and unlocks the directory. */
    void close() {
        if (storeFlushes != null) {
            storeFlushes.close();
        }
        if (directory != null) {
            directory.close();
        }
    }
}
