package io.splashdam.streams.engine.stores.own;

import io.splashdam.state.ExternalStore;
import io.splashdam.state.KeyRange;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.VersionChanges;
import io.splashdam.streams.engine.stores.DirectStore;
import io.splashdam.streams.engine.stores.StoreTypes;
import io.splashdam.streams.engine.stores.typed.TypedStore;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Runs the life cycle of a store of the application in one task, and keeps its position in the changelog. */
final class OwnStore implements ExternalStore, DirectStore {
    private final StoreSpec spec;
    private final StoreEnvironment environment;
    private final OwnStoreFiles files;
    private final TopicPartition changelog;
    private final VersionChanges changes = new VersionChanges();
    private StateStore store;
    private OwnStoreContext context;
    private BytesTable table;
    private long position;
    private long inSyncMs;
    private boolean isClean;

    OwnStore(StoreSpec spec, StoreEnvironment environment) {
        this.spec = spec;
        this.environment = environment;
        this.files = new OwnStoreFiles(environment, spec.storedName());
        this.changelog = new TopicPartition(
                environment.topic().apply(spec.name()), environment.task().partition());
        open();
    }

    private void open() {
        store = spec.type() instanceof StoreTypes.Built built
                ? built.builder().build()
                : ((StoreTypes.Supplied) spec.type()).supplier().get();
        if (!store.name().equals(spec.name())) {
            throw new StreamsException("Expected a store with the name " + spec.name()
                    + " from its builder or supplier, but found " + store.name());
        }
        context = new OwnStoreContext(spec, environment, files, changes, this::position);
        table = new BytesTable(spec, store, context);
        OwnStoreFiles.Checkpoint checkpoint = store.persistent() ? recover() : null;
        position = checkpoint == null ? StateBackend.NO_POSITION : checkpoint.position();
        inSyncMs = checkpoint == null ? StateBackend.NO_TIME : checkpoint.inSyncMs();
        if (checkpoint != null) {
            table.times().putAll(checkpoint.times());
        }
        try {
            init();
        } catch (RuntimeException | Error e) {
            // A store that has been registered may hold locks, which the next attempt needs.
            try {
                context.close();
            } catch (RuntimeException whileClosing) {
                e.addSuppressed(whileClosing);
            }
            throw e;
        }
    }

    private void init() {
        store.init(context, store);
        context.ensureRegistered(store);
        Long committed = isManagingOffsets() ? store.committedOffset(changelog) : null;
        if (committed != null && committed >= 0) {
            position = committed + 1;
        }
    }

    /** Returns the checkpoint of a persistent store, and deletes data that cannot be trusted. */
    private OwnStoreFiles.@Nullable Checkpoint recover() {
        if (environment.recovery() == StoreEnvironment.Recovery.ALWAYS_WIPE) {
            files.wipe();
        }
        OwnStoreFiles.Checkpoint checkpoint = isManagingOffsets() ? null : files.read();
        if (environment.recovery() == StoreEnvironment.Recovery.WIPE && spec.isLogged() && !isManagingOffsets()) {
            if (checkpoint == null) {
                files.wipe();
            } else {
                files.invalidate();
            }
        }
        return checkpoint;
    }

    @SuppressWarnings("deprecation")
    private boolean isManagingOffsets() {
        // The store's offset would not cover the times that are kept outside of it.
        return spec.isLogged() && store.persistent() && store.managesOffsets() && !table.keepsTimes();
    }

    @Override
    public @Nullable StateStore store() {
        return spec.type() instanceof StoreTypes.Built ? store : null;
    }

    @Override
    public <R> QueryResult<R> query(Query<R> query, PositionBound bound, QueryConfig config) {
        return TypedStore.queryBytes(store, query, bound, config);
    }

    @Override
    public void setCaller(Caller caller) {
        context.setCaller(caller);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return table.get(key);
    }

    @Override
    public StateCursor range(KeyRange keys, byte @Nullable [] onlyKey) {
        return table.range(keys, onlyKey);
    }

    @Override
    public long approximateCount() {
        return table.approximateCount();
    }

    @Override
    public void put(byte[] key, byte @Nullable [] value) {
        table.put(key, value);
    }

    @Override
    public VersionChanges changes() {
        return changes;
    }

    @Override
    public void restore(long timestampMs, byte[] key, byte @Nullable [] value) {
        table.restore(timestampMs, key, value);
    }

    @Override
    public void onRestored(long nextOffset, long nowMs) {
        context.finishRestore();
        boolean hasMoved = nextOffset != position;
        position = nextOffset;
        inSyncMs = nowMs;
        if (hasMoved && isManagingOffsets()) {
            flush();
        }
    }

    @Override
    public void onCommitted(long nextOffset, long nowMs) {
        position = nextOffset;
        inSyncMs = nowMs;
        // A store that is wiped after a crash gains nothing from a commit. Kafka Streams omits it too.
        if (environment.recovery() == StoreEnvironment.Recovery.REPLAY || isManagingOffsets()) {
            flush();
        }
    }

    @Override
    public void flush() {
        context.commit(
                spec.isLogged() && store.persistent() && position > 0 ? Map.of(changelog, position - 1) : Map.of());
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public long inSyncMs() {
        return inSyncMs;
    }

    @Override
    public void discard() {
        // Without a position, the store is empty or its data is meant to be kept; see recover.
        if (position != StateBackend.NO_POSITION) {
            context.close();
            if (store.persistent()) {
                files.wipe();
            }
            open();
        }
    }

    @Override
    public void onClosingCleanly() {
        isClean = true;
    }

    @Override
    public void close() {
        context.close();
        if (isClean && store.persistent()) {
            isClean = false;
            files.write(new OwnStoreFiles.Checkpoint(position, inSyncMs, table.times()));
        }
    }
}
