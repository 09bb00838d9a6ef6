package io.splashdam.streams;

import io.splashdam.streams.engine.stores.typed.CopiedEntries;
import io.splashdam.streams.processor.BatchingStateRestoreCallback;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StateStoreContext;
import io.splashdam.streams.state.KeyValueBytesStoreSupplier;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.KeyValueStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Bytes;

/**
 * A persistent store of an application, which keeps its entries in one file and reports the calls of its life cycle. If
 * it manages its offsets, it writes the file at each commit. Otherwise it writes the file when it is closed, including
 * uncommitted changes.
 */
final class FileStore implements KeyValueStore<Bytes, byte[]> {
    /** If this is among the events, the next call of {@code init} removes it and fails. */
    static final String FAIL_IN_INIT = "fail in init";

    private static final HexFormat HEX = HexFormat.of();

    private final Description description;
    private final NavigableMap<Bytes, byte[]> entries = new ConcurrentSkipListMap<>();
    private Path file;
    private long offset = -1;

    record Description(String name, List<String> events, boolean managesOffsets) implements KeyValueBytesStoreSupplier {
        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return new FileStore(this);
        }

        @Override
        public String metricsScope() {
            return "file";
        }
    }

    private FileStore(Description description) {
        this.description = description;
    }

    /** Returns the number of entries in the file of the store "counts" of the application "app". */
    static int committedEntries(Path stateDir) throws IOException {
        Path file = stateDir.resolve("app/0_0.stores/counts/entries");
        return Files.exists(file) ? Files.readAllLines(file).size() - 1 : 0;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        file = context.stateDir().toPath().resolve("entries");
        try {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of("-1");
            offset = Long.parseLong(lines.get(0));
            lines.stream()
                    .skip(1)
                    .map(line -> line.split(" ", -1))
                    .forEach(pair -> put(Bytes.wrap(HEX.parseHex(pair[0])), HEX.parseHex(pair[1])));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        description.events().add("init with " + entries.size());
        BatchingStateRestoreCallback restore = records -> {
            description.events().add("restore " + records.size());
            records.forEach(record -> put(Bytes.wrap(record.key), record.value));
        };
        context.register(root, restore, () -> description.events().add("callback"));
        if (description.events().remove(FAIL_IN_INIT)) {
            throw new IllegalStateException("a failure for the test");
        }
    }

    private void write() {
        List<String> lines = new ArrayList<>(List.of(Long.toString(offset)));
        entries.forEach((key, value) -> lines.add(HEX.formatHex(key.get()) + " " + HEX.formatHex(value)));
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        description.events().add("commit " + changelogOffsets);
        if (description.managesOffsets()) {
            changelogOffsets.values().forEach(last -> offset = last);
            write();
        }
    }

    @Override
    public void close() {
        description.events().add("close");
        if (!description.managesOffsets()) {
            write();
        }
        file = null;
    }

    @Override
    public Long committedOffset(TopicPartition partition) {
        return offset < 0 ? null : offset;
    }

    @Override
    @Deprecated
    public boolean managesOffsets() {
        return description.managesOffsets();
    }

    @Override
    public String name() {
        return description.name();
    }

    @Override
    public boolean persistent() {
        return true;
    }

    @Override
    public boolean isOpen() {
        return file != null;
    }

    @Override
    public byte[] get(Bytes key) {
        return entries.get(key);
    }

    @Override
    public void put(Bytes key, byte[] value) {
        entries.compute(key, (any, old) -> value);
    }

    @Override
    public byte[] putIfAbsent(Bytes key, byte[] value) {
        return entries.putIfAbsent(key, value);
    }

    @Override
    public void putAll(List<KeyValue<Bytes, byte[]>> added) {
        added.forEach(entry -> put(entry.key, entry.value));
    }

    @Override
    public byte[] delete(Bytes key) {
        return entries.remove(key);
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> range(Bytes from, Bytes to) {
        return new CopiedEntries<>(entries.entrySet().stream()
                .filter(entry -> (from == null || from.compareTo(entry.getKey()) <= 0)
                        && (to == null || to.compareTo(entry.getKey()) >= 0))
                .map(entry -> KeyValue.pair(entry.getKey(), entry.getValue()))
                .toList());
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        return range(null, null);
    }

    @Override
    public long approximateNumEntries() {
        return entries.size();
    }
}
