package io.splashdam.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Combines backends and {@linkplain ExternalStore external stores}, for a task whose stores have different types. A
 * write is atomic within each backend only. That is sufficient because each store has its own changelog position.
 *
 * <p>Owned by the task's thread, except for reads and {@link #flush}.
 */
public final class MixedBackend implements StateBackend {
    private final List<Place> places;
    private final List<StateBackend> backends;

    /** Says where a store is: in a backend with an index, or outside. */
    public sealed interface Place {}

    /** The place of a store that has an index in a backend. */
    public record Inside(StateBackend backend, int index) implements Place {}

    /** The place of an external store. */
    public record Outside(ExternalStore store) implements Place {}

    /** Creates a backend with the place of each store. It closes all of them. */
    public MixedBackend(List<Place> places) {
        this.places = List.copyOf(places);
        this.backends = places.stream()
                .filter(Inside.class::isInstance)
                .map(place -> ((Inside) place).backend())
                .distinct()
                .toList();
    }

    private <R> R at(int store, Function<Inside, R> inside, Function<ExternalStore, R> outside) {
        Place place = places.get(store);
        return place instanceof Inside in ? inside.apply(in) : outside.apply(((Outside) place).store());
    }

    @Override
    public @Nullable ExternalStore external(int store) {
        return places.get(store) instanceof Outside out ? out.store() : null;
    }

    @Override
    public byte @Nullable [] get(int store, byte[] bytes, int at, int length) {
        Place place = places.get(store);
        return place instanceof Inside in
                ? in.backend().get(in.index(), bytes, at, length)
                : ((Outside) place).store().get(Arrays.copyOfRange(bytes, at, at + length));
    }

    @Override
    public void multiGet(int store, byte[][] keys, byte[] @Nullable [] values, int count) {
        if (places.get(store) instanceof Inside in) {
            in.backend().multiGet(in.index(), keys, values, count);
            return;
        }
        for (int i = 0; i < count; i++) {
            values[i] = get(store, keys[i], 0, keys[i].length);
        }
    }

    @Override
    public StateCursor range(int store, byte @Nullable [] from, byte @Nullable [] to) {
        return at(
                store,
                in -> in.backend().range(in.index(), from, to),
                out -> out.range(new KeyRange(from, to, false), null));
    }

    @Override
    public StateCursor reverseRange(int store, byte @Nullable [] from, byte @Nullable [] to) {
        return at(
                store,
                in -> in.backend().reverseRange(in.index(), from, to),
                out -> out.range(new KeyRange(from, to, true), null));
    }

    @Override
    public long approximateCount(int store) {
        return at(store, in -> in.backend().approximateCount(in.index()), ExternalStore::approximateCount);
    }

    @Override
    public long property(int store, String name) {
        return at(store, in -> in.backend().property(in.index(), name), out -> 0L);
    }

    @Override
    public StateWrite write() {
        return new MixedWrite();
    }

    @Override
    public long position(int store) {
        return at(store, in -> in.backend().position(in.index()), ExternalStore::position);
    }

    @Override
    public long writtenUpTo(int store) {
        return at(store, in -> in.backend().writtenUpTo(in.index()), ExternalStore::position);
    }

    @Override
    public long inSyncMs(int store) {
        return at(store, in -> in.backend().inSyncMs(in.index()), ExternalStore::inSyncMs);
    }

    @Override
    public void discard(int store) {
        if (places.get(store) instanceof Inside in) {
            in.backend().discard(in.index());
        } else {
            ((Outside) places.get(store)).store().discard();
        }
    }

    @Override
    public void flush() {
        backends.forEach(StateBackend::flush);
    }

    /** Closes all backends and stores, even if one of them fails. Throws the first exception. */
    @Override
    public void close() {
        List<Runnable> closings = new ArrayList<>();
        backends.forEach(backend -> closings.add(backend::close));
        for (Place place : places) {
            if (place instanceof Outside out) {
                closings.add(out.store()::close);
            }
        }
        RuntimeException failure = null;
        for (Runnable closing : closings) {
            try {
                closing.run();
            } catch (RuntimeException e) {
                failure = failure == null ? e : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** External stores receive their entries directly, so that only their positions pass through here. */
    private final class MixedWrite implements StateWrite {
        private final Map<StateBackend, StateWrite> writes = new HashMap<>();
        private final List<Runnable> externalPositions = new ArrayList<>();

        private StateWrite of(Inside place) {
            return writes.computeIfAbsent(place.backend(), StateBackend::write);
        }

        @Override
        public void put(int store, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
            Inside in = (Inside) places.get(store);
            of(in).put(in.index(), key, keyAt, keyLength, value, valueAt, valueLength);
        }

        @Override
        public void delete(int store, byte[] key, int keyAt, int keyLength) {
            Inside in = (Inside) places.get(store);
            of(in).delete(in.index(), key, keyAt, keyLength);
        }

        @Override
        public void deleteRange(int store, byte[] from, byte[] to) {
            // An external store deletes expired windows itself.
            if (places.get(store) instanceof Inside in) {
                of(in).deleteRange(in.index(), from, to);
            }
        }

        @Override
        public void position(int store, long nextOffset, long inStepMs) {
            if (places.get(store) instanceof Inside in) {
                of(in).position(in.index(), nextOffset, inStepMs);
            } else {
                externalPositions.add(
                        () -> ((Outside) places.get(store)).store().onRestored(nextOffset, inStepMs));
            }
        }

        @Override
        public void writeUpTo(int store, long nextOffset) {
            if (places.get(store) instanceof Inside in) {
                of(in).writeUpTo(in.index(), nextOffset);
            }
        }

        @Override
        public void apply() {
            writes.values().forEach(StateWrite::apply);
            externalPositions.forEach(Runnable::run);
            externalPositions.clear();
        }
    }
}
