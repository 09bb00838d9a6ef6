package io.splashdam.streams.engine.query;

import io.splashdam.streams.StoreQueryParameters;
import io.splashdam.streams.engine.app.AppThreads;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.stores.QuerySettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.errors.InvalidStateStorePartitionException;
import io.splashdam.streams.errors.StreamsRebalancingException;
import io.splashdam.streams.errors.UnknownStateStoreException;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.query.FailureReason;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;
import io.splashdam.streams.query.StateQueryRequest;
import io.splashdam.streams.query.StateQueryResult;
import io.splashdam.streams.state.QueryableStoreType;
import io.splashdam.streams.state.internals.StateStoreProvider;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;

/** Runs the interactive queries of {@code KafkaStreams} on one store. Thread-safe. */
public final class StoreQueries {
    private final LocalStorePartitions partitions;
    private final IsolationLevel defaultLevel;

    /**
     * Prepares queries on a store of an application that has been started.
     *
     * @param settings the settings of the application
     */
    public StoreQueries(AppThreads app, String store, Codec<?> keys, Codec<?> values, Map<String, ?> settings) {
        this.partitions = new LocalStorePartitions(app, store, keys, values);
        this.defaultLevel = QuerySettings.defaultLevel(settings);
    }

    /** Throws an {@link UnknownStateStoreException} if a topology does not have a store. */
    public static void expectStore(ProcessorTopology topology, String store) {
        if (topology.storeSpec(store).isEmpty()) {
            throw new UnknownStateStoreException(
                    "There is no store " + store + " in the topology; its stores are " + topology.storeNames());
        }
    }

    /** Returns a view that finds the partitions anew for each call. */
    public <T> T view(StoreQueryParameters<T> wanted) {
        return wanted.queryableStoreType().create(new Provider(wanted), wanted.storeName());
    }

    /** Runs a query on the requested partitions. */
    public <R> StateQueryResult<R> run(StateQueryRequest<R> request) {
        StateQueryResult<R> results = new StateQueryResult<>();
        if (partitions.global() != null) {
            results.setGlobalResult(QueryResult.forFailure(
                    FailureReason.UNKNOWN_QUERY_TYPE,
                    "Global stores do not support KafkaStreams.query; use KafkaStreams.store"));
        }
        for (LocalStorePartitions.Partition partition : partitions.all()) {
            if (request.isAllPartitions() || request.getPartitions().contains(partition.number())) {
                results.addResult(partition.number(), run(request, partition));
            }
        }
        for (int number : request.isAllPartitions() ? Set.<Integer>of() : request.getPartitions()) {
            results.getPartitionResults()
                    .computeIfAbsent(
                            number,
                            any -> QueryResult.forFailure(
                                    FailureReason.NOT_PRESENT, "Partition " + number + " is not in this instance"));
        }
        return results;
    }

    private <R> QueryResult<R> run(StateQueryRequest<R> request, LocalStorePartitions.Partition partition) {
        if (request.isRequireActive() && !partition.isActive()) {
            return QueryResult.forFailure(
                    FailureReason.NOT_ACTIVE,
                    "Partition " + partition.number()
                            + " is a standby or is being restored; repeat the query, or leave out requireActive()");
        }
        PositionBound bound = request.isRequireActive() ? PositionBound.unbounded() : request.getPositionBound();
        QueryConfig config = new QueryConfig(
                request.executionInfoEnabled(), request.isolationLevel().orElse(defaultLevel));
        try {
            return partition.view().query(request.getQuery(), bound, config);
        } catch (InvalidStateStoreException e) {
            return QueryResult.forFailure(FailureReason.NOT_PRESENT, String.valueOf(e.getMessage()));
        }
    }

    private final class Provider implements StateStoreProvider {
        private final StoreQueryParameters<?> wanted;

        Provider(StoreQueryParameters<?> wanted) {
            this.wanted = wanted;
        }

        @Override
        public IsolationLevel defaultIsolationLevel() {
            return defaultLevel;
        }

        @Override
        // The type accepts only stores that have its type parameter.
        @SuppressWarnings("unchecked")
        public <T> List<T> stores(String storeName, QueryableStoreType<T> type) {
            StateStore global = partitions.global();
            List<StateStore> found = global != null ? List.of(global) : local();
            for (StateStore store : found) {
                if (!type.accepts(store)) {
                    throw new InvalidStateStoreException("Store " + storeName + " is a "
                            + store.getClass().getName() + ", which "
                            + type.getClass().getName() + " does not accept; choose another QueryableStoreType");
                }
            }
            return (List<T>) found;
        }

        private List<StateStore> local() {
            if (!wanted.staleStoresEnabled() && !partitions.isRunning()) {
                throw new StreamsRebalancingException(
                        "Store " + wanted.storeName()
                                + " is not available while stores are restored or reassigned; repeat the query, or enable stale stores");
            }
            Integer number = wanted.partition();
            List<StateStore> found = partitions.all().stream()
                    .filter(partition -> partition.isActive() || wanted.staleStoresEnabled())
                    .filter(partition -> number == null || partition.number() == number)
                    .map(LocalStorePartitions.Partition::view)
                    .toList();
            if (found.isEmpty()) {
                throw number != null
                        ? new InvalidStateStorePartitionException("This instance has no partition " + number
                                + " of store " + wanted.storeName() + "; find its host with queryMetadataForKey()")
                        : new InvalidStateStoreException("This instance has no partition of store " + wanted.storeName()
                                + "; find its hosts with streamsMetadataForStore()");
            }
            return found;
        }
    }
}
