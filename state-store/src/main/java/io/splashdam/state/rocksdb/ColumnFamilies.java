package io.splashdam.state.rocksdb;

import io.splashdam.state.StoreSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The column families of a database: the existing ones, those of the topology's stores, the default one and {@link
 * #META}.
 *
 * <p>Owned by the thread that opens the database.
 */
final class ColumnFamilies {
    /** The column family for metadata of the stores, such as their positions and formats. */
    static final byte[] META = "__meta".getBytes(StandardCharsets.UTF_8);

    private final Map<String, ColumnFamilyDescriptor> byName = new LinkedHashMap<>();

    /** RocksDB adds the handles when it opens the database. */
    final List<ColumnFamilyHandle> handles = new ArrayList<>();

    ColumnFamilies(Path directory, List<StoreSpec> specs, RocksOptions options) throws RocksDBException {
        add(RocksDB.DEFAULT_COLUMN_FAMILY, options);
        add(META, options);
        try (Options listing = new Options()) {
            for (byte[] name : RocksDB.listColumnFamilies(listing, directory.toString())) {
                add(name, options);
            }
        }
        for (StoreSpec spec : specs) {
            add(spec.storedName().getBytes(StandardCharsets.UTF_8), options);
        }
    }

    private void add(byte[] name, RocksOptions options) {
        byName.putIfAbsent(
                new String(name, StandardCharsets.UTF_8), new ColumnFamilyDescriptor(name, options.family(name)));
    }

    List<ColumnFamilyDescriptor> descriptors() {
        return List.copyOf(byName.values());
    }

    ColumnFamilyHandle handle(byte[] name) throws RocksDBException {
        for (ColumnFamilyHandle handle : handles) {
            if (Arrays.equals(handle.getName(), name)) {
                return handle;
            }
        }
        throw new IllegalStateException(
                "Expected column family " + new String(name, StandardCharsets.UTF_8) + " to be open, but it is not");
    }
}
