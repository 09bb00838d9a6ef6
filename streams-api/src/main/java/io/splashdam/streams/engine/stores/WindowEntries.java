package io.splashdam.streams.engine.stores;

import io.splashdam.state.ByteSink;
import io.splashdam.state.RawStore;
import io.splashdam.state.StorePage;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import io.splashdam.streams.state.KeyValueIterator;
import io.splashdam.streams.state.WindowStoreIterator;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads stores of windows and sessions page by page, so that nothing is held open meanwhile: of one part, or of several in turn.
 *
 * <p>Each iterator belongs to the thread that made it.
 */
public final class WindowEntries<K, V> {
    private final int parts;
    private final Asked asked;
    private final Codec<K> keySerde;
    private final Codec<V> valueSerde;
    private final long windowSizeMs;
    private final boolean isPrefixKept;

    /** Lets a question be asked of one part where it may be asked. */
    @FunctionalInterface
    public interface Asked {
        <R> R ask(int part, Function<RawStore, R> question);
    }

    /**
     * Of values without their time.
     *
     * @param windowSizeMs negative: sessions
     */
    public WindowEntries(int parts, Asked asked, Codec<K> keySerde, Codec<V> valueSerde, long windowSizeMs) {
        this(parts, asked, keySerde, valueSerde, windowSizeMs, false);
    }

    /** @param isPrefixKept true: the serde reads what lies before a value, too */
    public WindowEntries(
            int parts, Asked asked, Codec<K> keySerde, Codec<V> valueSerde, long windowSizeMs, boolean isPrefixKept) {
        this.isPrefixKept = isPrefixKept;
        this.parts = parts;
        this.asked = asked;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.windowSizeMs = windowSizeMs;
    }

    byte[] bytes(K key) {
        ByteSink sink = new ByteSink(64);
        keySerde.serialize(key, sink);
        return Arrays.copyOf(sink.array(), sink.size());
    }

    private V value(byte[] bytes) {
        return valueSerde.deserialize(bytes, 0, bytes.length);
    }

    /** The value of one window or session, or null. */
    public @Nullable V value(int part, Function<RawStore, byte @Nullable []> question) {
        byte[] found = asked.<byte @Nullable []>ask(part, store -> {
            byte[] stored = question.apply(store);
            return stored == null ? null : Arrays.copyOfRange(stored, prefixBytes(store), stored.length);
        });
        return found == null ? null : value(found);
    }

    /** Entries of keys between two of one part, or of all where {@code part} is negative. */
    public KeyValueIterator<Windowed<K>, V> entries(
            int part, @Nullable K from, @Nullable K to, long fromMs, long toMs) {
        return entries(part, from, to, fromMs, toMs, false);
    }

    /** The same, or from the last to the first within each part. */
    KeyValueIterator<Windowed<K>, V> entries(
            int part, @Nullable K from, @Nullable K to, long fromMs, long toMs, boolean isBackward) {
        StorePage.Query query =
                new StorePage.Query(from == null ? null : bytes(from), to == null ? null : bytes(to), fromMs, toMs);
        return new Walk(query, Math.max(0, part), part < 0 ? parts : part + 1, isBackward);
    }

    /** Returns the sessions of the first part that end between two times, in the order of their ends. All are read at once. */
    KeyValueIterator<Windowed<K>, V> sessionsByEnd(long fromMs, long toMs) {
        Walk walk = new Walk(new StorePage.Query(null, null, fromMs, toMs), 0, 1, false);
        while (walk.part == 0) {
            walk.turn();
        }
        List<StorePage.Entry> sorted = walk.page.stream()
                .filter(entry -> entry.endMs() <= toMs)
                .sorted(Comparator.comparingLong(StorePage.Entry::endMs))
                .toList();
        walk.page.clear();
        walk.page.addAll(sorted);
        return walk;
    }

    private int prefixBytes(RawStore store) {
        return isPrefixKept ? 0 : store.spec().layout().prefixBytes();
    }

    private final class Walk implements KeyValueIterator<Windowed<K>, V> {
        private final StorePage.Query query;
        private final Deque<StorePage.Entry> page = new ArrayDeque<>();
        private final int end;
        private final boolean isBackward;
        private int part;
        private int prefixBytes;
        private byte @Nullable [] from;

        Walk(StorePage.Query query, int part, int end, boolean isBackward) {
            this.isBackward = isBackward;
            this.query = query;
            this.part = part;
            this.end = end;
        }

        @Override
        public boolean hasNext() {
            while (page.isEmpty() && part < end) {
                if (isBackward && query.fromKey() != null && Arrays.equals(query.fromKey(), query.toKey())) {
                    turnAll();
                } else {
                    turn();
                }
            }
            return !page.isEmpty();
        }

        private void turn() {
            byte[] begin = from;
            StorePage read = asked.ask(
                    part,
                    store -> isBackward
                            ? StorePage.readBackward(store, query, begin)
                            : StorePage.read(store, query, begin));
            prefixBytes = isPrefixKept ? 0 : read.prefixBytes();
            page.addAll(read.entries());
            from = read.next();
            if (from == null) {
                part++;
            }
        }

        /** One key's entries are sought from the first on, and there are only as many as the retention leaves. */
        private void turnAll() {
            byte[] begin = null;
            do {
                byte[] next = begin;
                StorePage read = asked.ask(part, store -> StorePage.read(store, query, next));
                prefixBytes = isPrefixKept ? 0 : read.prefixBytes();
                read.entries().forEach(page::addFirst);
                begin = read.next();
            } while (begin != null);
            part++;
        }

        @Override
        public Windowed<K> peekNextKey() {
            if (!hasNext()) {
                throw new NoSuchElementException("Expected another window, but there is none");
            }
            StorePage.Entry entry = page.element();
            boolean isSession = windowSizeMs < 0;
            return new Windowed<>(
                    FormCodec.key(keySerde, entry.key(), valueSerde, entry.value()),
                    isSession
                            ? new SessionWindow(entry.startMs(), entry.endMs())
                            : TimeWindow.ofSize(entry.startMs(), windowSizeMs));
        }

        @Override
        public KeyValue<Windowed<K>, V> next() {
            Windowed<K> key = peekNextKey();
            byte[] value = page.remove().value();
            return KeyValue.pair(key, valueSerde.deserialize(value, prefixBytes, value.length - prefixBytes));
        }

        @Override
        public void close() {
            page.clear();
            part = end;
        }
    }

    /** One key's windows with their starts for keys. */
    static <V> WindowStoreIterator<V> byStart(KeyValueIterator<? extends Windowed<?>, V> entries) {
        return new WindowStoreIterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public Long peekNextKey() {
                return entries.peekNextKey().window().start();
            }

            @Override
            public KeyValue<Long, V> next() {
                KeyValue<? extends Windowed<?>, V> entry = entries.next();
                Windowed<?> window = entry.key;
                if (window == null) {
                    throw new IllegalStateException("Expected a window, but found none");
                }
                return KeyValue.pair(window.window().start(), entry.value);
            }

            @Override
            public void close() {
                entries.close();
            }
        };
    }
}
