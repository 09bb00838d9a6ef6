package io.splashdam.state.rocksdb;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.BuiltinComparator;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** The native option objects of one database. The {@link RocksBackend} that owns them closes them last. */
final class RocksOptions implements AutoCloseable {
    /** A store with this many writes fills its memtables. */
    static final int PUTS_OF_LARGE_STORE = 250_000;

    private static final long MEMTABLE_BYTES = 16L << 20;
    private static final double BLOOM_BITS_PER_KEY = 10;

    // Each column family takes its filter and its first block from the memory that all memtables share. Larger ones
    // leave no room for entries, so that each write causes a flush. See "Large state" in
    // docs/internals/performance-notes.md.
    private static final double MEMTABLE_BLOOM_RATIO = 0.004;
    private static final long MEMTABLE_BLOCK_BYTES = 64 * 1024;

    /** The small filter passes most keys when a memtable is full. With this one, deduplicating by 100 days of ids takes 14 % less CPU time. */
    private static final double LARGE_MEMTABLE_BLOOM_RATIO = 0.02;

    /**
     * Keys in a random order make each compaction of level 0 rewrite a store of up to 256 MB as a whole. With RocksDB's 4 files, that is most of
     * the work for a few million keys. A lookup passes a further file by its filter. See "Timers" in docs/internals/performance-notes.md.
     */
    private static final int LARGE_LEVEL_0_FILES = 10;

    private static final int BLOCK_BYTES = 8 * 1024;
    private static final int ALL_FILES = -1;
    private static final int MIN_OPEN_FILES = 32;
    private static final int AMPLE_DESCRIPTORS = 65_536;

    DBOptions database;

    final WriteOptions write;
    final ReadOptions read;
    final FlushOptions flush;
    private final BloomFilter bloom;
    private final RocksMemory memory;
    private final ColumnFamilyOptions store;
    private final Map<String, Tuned> tuned = new HashMap<>();

    private record Tuned(StoreTuning tuning, Options given, BloomFilter filter, ColumnFamilyOptions family) {}

    RocksOptions(RocksMemory memory) {
        this.memory = memory;
        bloom = new BloomFilter(BLOOM_BITS_PER_KEY);
        database = new DBOptions()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setAtomicFlush(true)
                .setWriteBufferManager(memory.writeBuffers())
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(1)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0)
                .setMaxBackgroundJobs(2)
                .setMaxOpenFiles(maxOpenFiles());
        store = new ColumnFamilyOptions()
                .setWriteBufferSize(MEMTABLE_BYTES)
                .setArenaBlockSize(MEMTABLE_BLOCK_BYTES)
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_BLOOM_RATIO)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(table(bloom));
        write = new WriteOptions().setDisableWAL(true);
        read = new ReadOptions();
        flush = new FlushOptions().setWaitForFlush(true);
    }

    private BlockBasedTableConfig table(BloomFilter filter) {
        return new BlockBasedTableConfig()
                .setBlockCache(memory.blockCache())
                .setBlockSize(BLOCK_BYTES)
                .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash)
                .setFilterPolicy(filter)
                .setCacheIndexAndFilterBlocks(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
    }

    /**
     * Lets the application change the options of a store. Changes of the options of the database apply to all its
     * stores. Those on which the format and the recovery depend are set back.
     */
    void tune(String name, StoreTuning tuning) {
        // Each store gets a filter of its own, because an application that replaces it may close it.
        BloomFilter filter = new BloomFilter(BLOOM_BITS_PER_KEY);
        Options given = new Options(database, store).setTableFormatConfig(table(filter));
        try {
            tuning.setConfig(name, given);
        } catch (RuntimeException | Error e) {
            given.close();
            filter.close();
            throw e;
        }
        tuned.put(
                name,
                new Tuned(
                        tuning,
                        given,
                        filter,
                        new ColumnFamilyOptions(given).setComparator(BuiltinComparator.BYTEWISE_COMPARATOR)));
        database.close();
        database = new DBOptions(given)
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setErrorIfExists(false)
                .setAtomicFlush(true);
        // With a prefix extractor, an iterator would otherwise end at the end of its prefix.
        read.setTotalOrderSeek(true);
    }

    /**
     * Gives the next memtables of a store a filter that suits a full memtable, unless the application has set its options.
     *
     * @param isKeyValue true to also compact less often. The keys of other stores begin with a time, and ranges of them are read
     */
    void adaptToLargeStore(RocksDB open, ColumnFamilyHandle family, boolean isKeyValue) throws RocksDBException {
        if (tuned.containsKey(new String(family.getName(), StandardCharsets.UTF_8))) {
            return;
        }
        var changed = MutableColumnFamilyOptions.builder().setMemtablePrefixBloomSizeRatio(LARGE_MEMTABLE_BLOOM_RATIO);
        if (isKeyValue) {
            changed.setLevel0FileNumCompactionTrigger(LARGE_LEVEL_0_FILES)
                    .setLevel0SlowdownWritesTrigger(3 * LARGE_LEVEL_0_FILES)
                    .setLevel0StopWritesTrigger(4 * LARGE_LEVEL_0_FILES);
        }
        open.setOptions(family, changed.build());
    }

    /** Returns the options of a column family. */
    ColumnFamilyOptions family(byte[] name) {
        Tuned found = tuned.get(new String(name, StandardCharsets.UTF_8));
        return found == null ? store : found.family();
    }

    /**
     * Returns the maximum number of open files of a database. RocksDB keeps all files open if the process has enough
     * file descriptors. Otherwise each database can use a sixteenth of them.
     */
    private static int maxOpenFiles() {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : ALL_FILES;
        return limit <= 0 || limit >= AMPLE_DESCRIPTORS ? ALL_FILES : (int) Math.max(MIN_OPEN_FILES, limit / 16);
    }

    @Override
    public void close() {
        flush.close();
        read.close();
        write.close();
        database.close();
        store.close();
        bloom.close();
        tuned.forEach((name, each) -> {
            each.family().close();
            each.filter().close();
            try (Options given = each.given()) {
                each.tuning().close(name, given);
            }
        });
    }
}
