package io.splashdam.state.rocksdb;

import io.splashdam.state.StateCursor;
import io.splashdam.state.StateException;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Iterates over the keys from {@code from} (inclusive) to {@code to} (exclusive) in either direction. A null bound
 * leaves that end open. Owned by the task's thread. The caller must close it.
 */
final class RocksCursor implements StateCursor {
    private final RocksIterator iterator;
    private final boolean isReverse;

    private final ReadOptions options;

    /** The bound at which the iteration ends. RocksDB checks it, because it would otherwise pass all tombstones behind it to find one more key. */
    private final @Nullable Slice end;

    private final Function<RocksDBException, StateException> failure;
    private boolean isAtFirst = true;
    private byte[] key = {};

    private RocksCursor(
            RocksDB database,
            ColumnFamilyHandle family,
            ReadOptions common,
            boolean isReverse,
            byte @Nullable [] end,
            Function<RocksDBException, StateException> failure) {
        this.isReverse = isReverse;
        this.options = new ReadOptions(common);
        this.end = end == null ? null : new Slice(end, 0);
        if (this.end != null && isReverse) {
            options.setIterateLowerBound(this.end);
        } else if (this.end != null) {
            options.setIterateUpperBound(this.end);
        }
        this.iterator = database.newIterator(family, options);
        this.failure = failure;
    }

    static RocksCursor forward(
            RocksDB database,
            ColumnFamilyHandle family,
            ReadOptions common,
            byte @Nullable [] from,
            byte @Nullable [] to,
            Function<RocksDBException, StateException> failure) {
        RocksCursor cursor = new RocksCursor(database, family, common, false, to, failure);
        RocksIterator iterator = cursor.iterator;
        if (from == null) {
            iterator.seekToFirst();
        } else {
            iterator.seek(from);
        }
        return cursor;
    }

    static RocksCursor reverse(
            RocksDB database,
            ColumnFamilyHandle family,
            ReadOptions common,
            byte @Nullable [] from,
            byte @Nullable [] to,
            Function<RocksDBException, StateException> failure) {
        RocksCursor cursor = new RocksCursor(database, family, common, true, from, failure);
        RocksIterator iterator = cursor.iterator;
        if (to == null) {
            iterator.seekToLast();
        } else {
            iterator.seekForPrev(to);
            if (iterator.isValid() && Arrays.equals(iterator.key(), to)) {
                iterator.prev();
            }
        }
        return cursor;
    }

    @Override
    public boolean next() {
        if (isAtFirst) {
            isAtFirst = false;
        } else if (iterator.isValid()) {
            advance();
        }
        if (!iterator.isValid()) {
            expectEnd();
            return false;
        }
        key = iterator.key();
        return true;
    }

    private void advance() {
        if (isReverse) {
            iterator.prev();
        } else {
            iterator.next();
        }
    }

    /** Checks whether the iterator has reached the end. It also becomes invalid at a block that cannot be read. */
    private void expectEnd() {
        try {
            iterator.status();
        } catch (RocksDBException e) {
            throw failure.apply(e);
        }
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public byte[] value() {
        return iterator.value();
    }

    @Override
    public void close() {
        iterator.close();
        options.close();
        if (end != null) {
            end.close();
        }
    }
}
