package io.splashdam.state.rocksdb;

import io.splashdam.state.DamagedStateException;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StateCursor;
import io.splashdam.state.StateException;
import io.splashdam.state.StateWrite;
import io.splashdam.state.StoreFormat;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.migration.FormerStoreFormats;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Manages the RocksDB database of one task.
 *
 * <p>Owned by the task's thread. Other threads may read entries until it is closed, and call {@link #property} and
 * {@link #flush}. A lock prevents that a flush runs at the same time as {@link #close}.
 */
public final class RocksBackend implements StateBackend {
    private static final String POSITION_PREFIX = "position/";
    private static final String WRITTEN_PREFIX = "written/";
    private static final String FORMAT_PREFIX = "form/";

    /** A position consists of the changelog offset and the time at which the store was in sync with it. */
    private static final int POSITION_BYTES = 2 * Long.BYTES;

    private final Path directory;
    private final List<StoreSpec> specs;
    private final RocksOptions options;
    private final RocksDB database;

    /**
     * The handles of all open column families, including those of stores that the topology no longer has.
     * Its lock keeps them open for {@link #property}, which must not wait for a flush.
     */
    private final List<ColumnFamilyHandle> handles;

    private final ColumnFamilyHandle meta;

    /** The column families of the stores, by index. */
    private final ColumnFamilyHandle[] families;

    /** A handle needs a native call for its id. */
    private final int[] familyIds;

    private final byte[][] positionKeys;
    private final long[] positions;
    private final long[] inSyncMs;

    /** The changelog offset up to which the last write in parts of each store went, or was to go. */
    private final long[] writtenUpTo;

    private final EncodedWrite write;
    private boolean isClosed;

    private RocksBackend(
            Path directory, List<StoreSpec> specs, RocksOptions options, RocksDB database, ColumnFamilies opened)
            throws RocksDBException {
        this.directory = directory;
        this.specs = List.copyOf(specs);
        this.write = new EncodedWrite();
        this.options = options;
        this.database = database;
        this.handles = opened.handles;
        this.meta = opened.handle(ColumnFamilies.META);
        this.families = new ColumnFamilyHandle[specs.size()];
        this.familyIds = new int[specs.size()];
        this.positionKeys = new byte[specs.size()][];
        this.positions = new long[specs.size()];
        this.inSyncMs = new long[specs.size()];
        this.writtenUpTo = new long[specs.size()];
        for (int i = 0; i < families.length; i++) {
            String name = specs.get(i).storedName();
            families[i] = opened.handle(name.getBytes(StandardCharsets.UTF_8));
            familyIds[i] = families[i].getID();
            positionKeys[i] = (POSITION_PREFIX + name).getBytes(StandardCharsets.UTF_8);
            byte[] stored = database.get(meta, positionKeys[i]);
            positions[i] =
                    stored == null ? NO_POSITION : ByteBuffer.wrap(stored).getLong();
            inSyncMs[i] = stored == null || stored.length < POSITION_BYTES
                    ? NO_TIME
                    : ByteBuffer.wrap(stored).getLong(Long.BYTES);
            byte[] written = database.get(meta, writtenKey(i));
            writtenUpTo[i] =
                    written == null ? NO_POSITION : ByteBuffer.wrap(written).getLong();
        }
    }

    private byte[] writtenKey(int store) {
        return (WRITTEN_PREFIX + specs.get(store).storedName()).getBytes(StandardCharsets.UTF_8);
    }

    /** Opens the database like {@link #open(Path, List, List, RocksMemory)}, for stores whose serdes are unknown. */
    public static RocksBackend open(Path directory, List<StoreSpec> specs, RocksMemory memory) {
        return open(directory, specs, specs.stream().map(StoreFormat::of).toList(), memory);
    }

    /**
     * Opens the database of a task, or creates it. Column families of stores that the topology no longer has are kept.
     * If a store's data has another format but its changelog is still valid, the store is emptied and must be
     * restored.
     *
     * @param formats the expected format of each store
     * @throws DamagedStateException if the files are damaged
     * @throws StateException if the directory cannot be used, or if it contains another kind of store with the same
     *     name
     */
    public static RocksBackend open(
            Path directory, List<StoreSpec> specs, List<StoreFormat> formats, RocksMemory memory) {
        return open(directory, specs, formats, memory, null);
    }

    /**
     * Opens the database like {@link #open(Path, List, List, RocksMemory)}, with options of the application.
     *
     * @param tuning called once for each store; null to keep the default options
     */
    public static RocksBackend open(
            Path directory,
            List<StoreSpec> specs,
            List<StoreFormat> formats,
            RocksMemory memory,
            @Nullable Supplier<StoreTuning> tuning) {
        RocksOptions options = new RocksOptions(memory);
        try {
            if (tuning != null) {
                // A companion has no name that the application knows.
                specs.stream()
                        .filter(spec -> !(spec.type() instanceof StoreType.Companion))
                        .forEach(spec -> options.tune(spec.storedName(), tuning.get()));
            }
            Files.createDirectories(directory);
            DatabaseFailure.checkNotDamaged(directory);
            ColumnFamilies families = new ColumnFamilies(directory, specs, options);
            RocksDB database =
                    RocksDB.open(options.database, directory.toString(), families.descriptors(), families.handles);
            return opened(directory, specs, formats, options, database, families);
        } catch (RocksDBException | IOException e) {
            options.close();
            throw DatabaseFailure.whileOpening(directory, e);
        } catch (RuntimeException e) {
            options.close();
            throw e;
        }
    }

    private static RocksBackend opened(
            Path directory,
            List<StoreSpec> specs,
            List<StoreFormat> formats,
            RocksOptions options,
            RocksDB database,
            ColumnFamilies families)
            throws RocksDBException {
        try {
            RocksBackend backend = new RocksBackend(directory, specs, options, database, families);
            backend.checkStoreFormats(formats);
            return backend;
        } catch (RocksDBException | RuntimeException e) {
            families.handles.forEach(ColumnFamilyHandle::close);
            // Otherwise the directory would remain locked.
            database.close();
            throw e;
        }
    }

    /** Checks the formats of the existing stores, and makes those of new ones durable. */
    private void checkStoreFormats(List<StoreFormat> formats) throws RocksDBException {
        boolean hasNewFormats = false;
        for (int i = 0; i < families.length; i++) {
            byte[] key = (FORMAT_PREFIX + specs.get(i).storedName()).getBytes(StandardCharsets.UTF_8);
            byte[] stored = database.get(meta, key);
            byte[] expected = formats.get(i).toText().getBytes(StandardCharsets.UTF_8);
            if (stored != null) {
                checkStoreFormat(i, formats.get(i), StoreFormat.parse(new String(stored, StandardCharsets.UTF_8)));
            }
            if (!Arrays.equals(stored, expected)) {
                database.put(meta, options.write, key, expected);
                hasNewFormats = true;
            }
        }
        if (hasNewFormats) {
            flush();
        }
    }

    private void checkStoreFormat(int store, StoreFormat expected, StoreFormat stored) {
        StoreFormat.Compatibility compatibility = FormerStoreFormats.isReplaced(stored, expected)
                ? StoreFormat.Compatibility.RESTORE_REQUIRED
                : expected.compatibilityWith(stored);
        StoreSpec spec = specs.get(store);
        if (expected.losesSourceTopicOf(stored)
                && (!spec.isLogged() || spec.shape().isExpiring())) {
            throw new StateException("Store " + spec.name() + " in " + directory + " has used topic "
                    + stored.sourceTopic() + " as its changelog, but the topology no longer does, so the store would"
                    + " lose its rows. Set topology.optimization to all or reuse.ktable.source.topics again, or"
                    + " recalculate or reset the application");
        }
        if (compatibility == StoreFormat.Compatibility.RESTORE_REQUIRED && !spec.isLogged()) {
            throw new StateException("Store " + spec.name() + " in " + directory + " has another retention or layout"
                    + " than in the topology, and no changelog from which it could be built again."
                    + " Let the store start empty with another name, or recalculate or reset the application");
        }
        if (compatibility == StoreFormat.Compatibility.INCOMPATIBLE) {
            throw new StateException(
                    "Store " + spec.name() + " in " + directory + " was " + stored.describe()
                            + ", but the topology now has " + expected.describe()
                            + " with this name. Let the store start empty with another name, or recalculate or reset the application");
        }
        if (expected.losesSourceTopicOf(stored)
                && spec.shape().equals(StoreShape.KEY_VALUE)
                && expected.layout() == stored.layout()) {
            // The input may have deleted some of the rows, so they stay for the new changelog
            // (docs/internals/design/topology-changes.md).
            write.position(store, 0, inSyncMs[store]);
            write.apply();
        } else if (compatibility == StoreFormat.Compatibility.RESTORE_REQUIRED) {
            discard(store);
        }
    }

    @Override
    public byte @Nullable [] get(int store, byte[] bytes, int at, int length) {
        try {
            return database.get(families[store], options.read, bytes, at, length);
        } catch (RocksDBException e) {
            throw readFailure(store, e);
        }
    }

    @Override
    public void multiGet(int store, byte[][] keys, byte[] @Nullable [] values, int count) {
        // A lookup of several keys has to repeat the missing ones, so it begins only after a key has been found.
        int next = 0;
        for (boolean isFound = false; next < count && !isFound; next++) {
            values[next] = get(store, keys[next], 0, keys[next].length);
            isFound = values[next] != null;
        }
        if (next == count) {
            return;
        }
        try {
            List<byte[]> requested = Arrays.asList(keys).subList(next, count);
            List<byte[]> found = database.multiGetAsList(
                    options.read, Collections.nCopies(count - next, families[store]), requested);
            for (int i = next; i < count; i++) {
                byte[] value = found.get(i - next);
                // RocksDB's Java API also returns null for a key whose block cannot be read.
                values[i] = value != null ? value : database.get(families[store], options.read, keys[i]);
            }
        } catch (RocksDBException e) {
            throw readFailure(store, e);
        }
    }

    @Override
    public StateCursor range(int store, byte @Nullable [] from, byte @Nullable [] to) {
        return RocksCursor.forward(database, families[store], options.read, from, to, e -> readFailure(store, e));
    }

    @Override
    public StateCursor reverseRange(int store, byte @Nullable [] from, byte @Nullable [] to) {
        return RocksCursor.reverse(database, families[store], options.read, from, to, e -> readFailure(store, e));
    }

    @Override
    public long approximateCount(int store) {
        return property(store, "rocksdb.estimate-num-keys");
    }

    @Override
    public long property(int store, String name) {
        synchronized (handles) {
            try {
                return isClosed ? 0 : database.getLongProperty(families[store], name);
            } catch (RocksDBException e) {
                throw new StateException("The property " + name + " cannot be read (" + e.getMessage() + ")", e);
            }
        }
    }

    @Override
    public StateWrite write() {
        return write;
    }

    @Override
    public long position(int store) {
        return positions[store];
    }

    @Override
    public long writtenUpTo(int store) {
        return Math.max(positions[store], writtenUpTo[store]);
    }

    @Override
    public long inSyncMs(int store) {
        return inSyncMs[store];
    }

    /**
     * Deletes the position first and makes this durable, then deletes the entries. After a crash between both steps,
     * the store is restored because it has no position.
     */
    @Override
    public void discard(int store) {
        if (positions[store] == NO_POSITION && isEmpty(store)) {
            return;
        }
        try {
            database.delete(meta, options.write, positionKeys[store]);
            positions[store] = NO_POSITION;
            database.delete(meta, options.write, writtenKey(store));
            writtenUpTo[store] = NO_POSITION;
            flush();
            byte[] name = families[store].getName();
            synchronized (handles) {
                database.dropColumnFamily(families[store]);
                handles.remove(families[store]);
                families[store].close();
                families[store] = database.createColumnFamily(new ColumnFamilyDescriptor(name, options.family(name)));
                familyIds[store] = families[store].getID();
                handles.add(families[store]);
            }
        } catch (RocksDBException e) {
            throw DatabaseFailure.whileWriting(
                    directory, "Emptying store " + specs.get(store).name(), e);
        }
    }

    private boolean isEmpty(int store) {
        try (StateCursor entries = range(store, null, null)) {
            return !entries.next();
        }
    }

    /**
     * Makes all writes durable. Synchronized with {@link #close}, because a background thread may call it and a closed
     * native database must not be accessed.
     */
    @Override
    public synchronized void flush() {
        if (isClosed) {
            return;
        }
        List<ColumnFamilyHandle> all = new ArrayList<>(Arrays.asList(families));
        all.add(meta);
        try {
            database.flush(options.flush, all);
        } catch (RocksDBException e) {
            throw DatabaseFailure.whileWriting(directory, "Writing the stores", e);
        }
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        try {
            flush();
        } finally {
            synchronized (handles) {
                isClosed = true;
            }
            handles.forEach(ColumnFamilyHandle::close);
            database.close();
            options.close();
        }
    }

    private void adaptToLargeStore(int store) {
        try {
            options.adaptToLargeStore(
                    database, families[store], specs.get(store).shape().kind() == StoreShape.Kind.KEY_VALUE);
        } catch (RocksDBException e) {
            throw DatabaseFailure.whileWriting(directory, "Writing the options", e);
        }
    }

    private StateException readFailure(int store, RocksDBException e) {
        return DatabaseFailure.whileReading(
                directory, "Reading store " + specs.get(store).name(), e);
    }

    /** The write of this database, which is reused. */
    private final class EncodedWrite implements StateWrite {
        private final BatchEncoder encoder = new BatchEncoder();
        private final Map<Integer, long[]> moved = new LinkedHashMap<>();

        /** The number of entries that each store has got since the database was opened. */
        private final long[] puts = new long[specs.size()];

        @Override
        public void put(int store, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
            encoder.put(familyIds[store], key, keyAt, keyLength, value, valueAt, valueLength);
            if (++puts[store] == RocksOptions.PUTS_OF_LARGE_STORE) {
                adaptToLargeStore(store);
            }
        }

        @Override
        public void delete(int store, byte[] key, int keyAt, int keyLength) {
            encoder.delete(familyIds[store], key, keyAt, keyLength);
        }

        @Override
        public void deleteRange(int store, byte[] from, byte[] to) {
            encoder.deleteRange(familyIds[store], from, to);
        }

        @Override
        public void position(int store, long nextOffset, long inStep) {
            byte[] key = positionKeys[store];
            byte[] value = ByteBuffer.allocate(POSITION_BYTES)
                    .putLong(nextOffset)
                    .putLong(inStep)
                    .array();
            encoder.put(meta.getID(), key, 0, key.length, value, 0, value.length);
            moved.put(store, new long[] {nextOffset, inStep});
        }

        @Override
        public void writeUpTo(int store, long nextOffset) {
            byte[] key = writtenKey(store);
            byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(nextOffset).array();
            encoder.put(meta.getID(), key, 0, key.length, value, 0, value.length);
            writtenUpTo[store] = nextOffset;
        }

        @Override
        public void apply() {
            if (encoder.isEmpty()) {
                return;
            }
            try (WriteBatch batch = new WriteBatch(encoder.encoded())) {
                database.write(options.write, batch);
            } catch (RocksDBException e) {
                throw DatabaseFailure.whileWriting(directory, "Writing the stores", e);
            } finally {
                encoder.clear();
            }
            moved.forEach((store, to) -> {
                positions[store] = to[0];
                inSyncMs[store] = to[1];
            });
            moved.clear();
        }
    }
}
