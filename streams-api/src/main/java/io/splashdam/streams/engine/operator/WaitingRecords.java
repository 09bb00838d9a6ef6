package io.splashdam.streams.engine.operator;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.time.TaskClock;
import io.splashdam.streams.errors.TopologyException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records that wait in or behind asynchronous calls, for the tasks that share a {@link Sequencer}. A commit
 * stores them, and after a restart they enter their places again, in their order (docs/internals/design/operators.md).
 * A record that cannot be stored makes the commit wait.
 *
 * <pre>
 *   ~queue:4 number:8 ─► layout:4 place position row          the oldest record has the smallest key
 * </pre>
 *
 * <p>An entry outside of the queues, such as a hold, has the position of the last record that was read. Owned by the
 * stream thread.
 */
public final class WaitingRecords {
    /** The queue of calls that need no order. They have passed all other queues. */
    private static final int NO_QUEUE = Integer.MAX_VALUE;

    /** An entry has its source record too, and must fit into a record of the changelog. */
    private static final int MAX_ENTRY_BYTES = 256 << 10;

    /** Begins the id of a place of watermarks or holds. */
    private static final String TIME = "time ";

    private final Sequencer sequencer = new Sequencer();
    private final Map<String, Place> places = new HashMap<>();
    private final Set<Entry> entries = new LinkedHashSet<>();

    /** New entries go to the first store. */
    private final List<RawStore> stores = new ArrayList<>();

    private final List<Supplier<Entry>> passedTimes = new ArrayList<>();
    private final List<Runnable> deletions = new ArrayList<>();
    private final boolean isTransactional;
    private int entriesInQueues;
    private boolean isRestored;
    private boolean isDraining;
    private boolean isFlushing;

    /** Grows at a commit if all records that waited at its last increase have left. */
    private long generation;

    /** Describes the stored records. Offsets are committed with it, because they are ahead of these records. */
    public record Summary(long generation, int layout, boolean isOrdered) {}

    private @Nullable Summary summary;

    /**
     * @param isTransactional false if no record may be stored. Its deletion could reach the log without its result
     */
    public WaitingRecords(boolean isTransactional) {
        this.isTransactional = isTransactional;
    }

    public Sequencer sequencer() {
        return sequencer;
    }

    /** A call or an edge of one task. */
    public final class Place {
        private final String id;
        private final int layout;
        private final Sequencer.@Nullable Barrier barrier;
        private final WaitingFormat format;
        private final boolean isStorable;
        private final Consumer<Row> receiver;
        private int restoredQueue;

        private Place(
                String id,
                int layout,
                Sequencer.@Nullable Barrier barrier,
                WaitingFormat format,
                boolean isStorable,
                Consumer<Row> receiver) {
            this.id = id;
            this.layout = layout;
            this.barrier = barrier;
            this.format = format;
            this.isStorable = isStorable;
            this.receiver = receiver;
        }

        /** Returns true if records leave this place in the order of the sequencer. */
        public boolean isOrdered() {
            return barrier != null;
        }

        /** Adds a row that stays valid. */
        public Entry add(Row row) {
            Entry entry = new Entry(this, row, barrier == null ? null : barrier.reserve(restoredQueue));
            entries.add(entry);
            entriesInQueues += barrier == null ? 0 : 1;
            return entry;
        }

        /** Returns true while a commit waits for records that cannot be stored. */
        public boolean isDraining() {
            return isDraining;
        }

        /** See {@link #beginFlush}. */
        public boolean isFlushing() {
            return isFlushing;
        }
    }

    /** One waiting record. */
    public final class Entry {
        private final Place place;
        private final Row row;
        private final Sequencer.@Nullable Ticket ticket;
        private final long number = sequencer.nextNumber();
        private final long bornIn = generation;
        private boolean isSerialized;
        private byte @Nullable [] bytes;
        private byte @Nullable [] storedKey;
        private Runnable ifUnstorable = () -> {};

        private Entry(Place place, Row row, Sequencer.@Nullable Ticket ticket) {
            this.place = place;
            this.row = row;
            this.ticket = ticket;
        }

        /**
         * Serializes the row before a function can change it. An immutable row is serialized only if it still waits at a commit.
         *
         * @param onUnstorable is called if a commit finds that the row cannot be stored
         * @return false if that is known already
         */
        public boolean freeze(Runnable onUnstorable) {
            if (mayStore() && place.format.canWriteLater(row)) {
                ifUnstorable = onUnstorable;
                return true;
            }
            return serialize();
        }

        private boolean mayStore() {
            return isTransactional && place.isStorable && !stores.isEmpty();
        }

        /** Serializes the row at the first call. Returns false if it cannot be stored. */
        private boolean serialize() {
            if (!isSerialized) {
                isSerialized = true;
                byte[] written = mayStore() ? place.format.write(row) : null;
                bytes = written != null && written.length <= MAX_ENTRY_BYTES ? written : null;
                if (bytes == null) {
                    ifUnstorable.run();
                }
            }
            return bytes != null;
        }

        /** Removes the record and runs an action: now, or when it is the record's turn. */
        public void complete(Runnable action) {
            Runnable leave = () -> {
                entries.remove(this);
                entriesInQueues -= ticket == null ? 0 : 1;
                deleteStored();
                action.run();
            };
            if (ticket == null) {
                leave.run();
            } else {
                ticket.complete(leave);
            }
        }

        private void deleteStored() {
            byte[] key = storedKey;
            if (key != null) {
                deletions.add(() -> stores.get(0).delete(key));
            }
        }

        /** A record gets another key when it moves to the next queue. */
        private void store() {
            byte[] key = ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                    .putInt(~(ticket == null ? NO_QUEUE : ticket.queue()))
                    .putLong(ticket == null ? number : ticket.number())
                    .array();
            if (Arrays.equals(key, storedKey)) {
                return;
            }
            deleteStored();
            ByteSink value = new ByteSink(256);
            value.writeInt(place.layout);
            StoredRow.writeText(place.id, value);
            Position position = ticket == null ? sequencer.lastRead() : ticket.position();
            value.writeInt(position.length());
            for (int i = 0; i < position.length(); i++) {
                value.writeLong(position.number(i));
            }
            value.write(Objects.requireNonNull(bytes), 0, bytes.length);
            stores.get(0).put(key, Arrays.copyOf(value.array(), value.size()));
            storedKey = key;
        }
    }

    public void addStore(RawStore store) {
        stores.add(store);
    }

    /**
     * Adds a place.
     *
     * @param id is the same in each run
     * @param layout differs between topologies in which the id may mean different places
     * @param barrier null if the records need no order
     * @param isStorable false if commits wait for all records at this place
     * @param receiver gets the rows that an earlier run has stored
     */
    public Place place(
            String id,
            int layout,
            Sequencer.@Nullable Barrier barrier,
            WaitingFormat format,
            boolean isStorable,
            Consumer<Row> receiver) {
        Place place = new Place(id, layout, barrier, format, isStorable, receiver);
        places.put(id, place);
        return place;
    }

    /**
     * Lets the watermarks of a task wait and be stored like records, and stores its holds with them. Each restored record then
     * meets the time that it would have met without the restart. The other parameters are those of {@link #place}.
     */
    public void addClock(TaskClock clock, String task, int layout, boolean isStorable) {
        var format = new WaitingFormat(new WaitingFormat.Side(null, null), new WaitingFormat.Side(null, null));
        LongFunction<Row> row = timeMs -> new Row(Field.NULL, Field.NULL, timeMs, List.of(), null);
        for (TaskClock.PassedTime time : clock.passedTimes()) {
            Place place = place(
                    TIME + "of " + time.name() + task,
                    layout,
                    null,
                    format,
                    true,
                    last -> time.resume().accept(last.timestampMs()));
            passedTimes.add(() -> place.add(row.apply(time.read().getAsLong())));
        }
        for (TaskClock.Stage stage : clock.laterStages()) {
            String id = TIME + "before stage " + stage.number() + task;
            Consumer<Row> enqueue = next ->
                    Objects.requireNonNull(places.get(id)).add(next).complete(() -> stage.advance(next.timestampMs()));
            place(id, layout, stage.barrier(), format, isStorable, enqueue);
            stage.setQueue(timeMs -> enqueue.accept(row.apply(timeMs)));
        }
    }

    /** Returns false if no record can ever wait. */
    public boolean hasPlaces() {
        return !places.isEmpty();
    }

    /** Continues from the summary of the last commit. */
    public void resume(Summary committed) {
        summary = committed;
        generation = Math.max(generation, committed.generation);
    }

    /**
     * Passes the stored records to their places. Called when all tasks exist, and before their first record.
     *
     * @return true if that needs a commit. Later calls have no effect, and return false
     */
    public boolean restore() {
        if (isRestored) {
            return false;
        }
        isRestored = true;
        // Records that a delay still holds must not re-enter before the place at which they were read.
        Position lastRead = sequencer.lastRead();
        // The records are older than the committed generation.
        generation--;
        for (RawStore store : stores) {
            try (StateCursor cursor = store.range(null, null)) {
                while (cursor.next()) {
                    byte[] key = cursor.key();
                    deletions.add(() -> store.delete(key));
                    restore(~ByteBuffer.wrap(key).getInt(), ByteBuffer.wrap(cursor.value()));
                    lastRead = Position.max(lastRead, sequencer.lastRead());
                }
            }
        }
        sequencer.begin(lastRead);
        generation++;
        return summary != null || !deletions.isEmpty();
    }

    private void restore(int queue, ByteBuffer from) {
        int layout = from.getInt();
        String id = Objects.requireNonNull(StoredRow.readText(from));
        Position position = new Position();
        for (int left = from.getInt(); left > 0; left--) {
            position.append(from.getLong());
        }
        sequencer.begin(position);
        Place place = places.get(id);
        if (place == null || place.layout != layout) {
            if (id.startsWith(TIME)) {
                // Without it, time only advances a little later.
                return;
            }
            throw new TopologyException("a record of another topology still waits for mapAsync, at " + id
                    + ". Run the previous version until it has caught up, or use " + Remedy.START_AGAIN);
        }
        place.restoredQueue = queue;
        place.receiver.accept(place.format.read(from));
        place.restoredQueue = 0;
    }

    /** Returns true if a commit has to wait. Until the commit, calls that it does not need are no longer started. */
    public boolean blocksCommit() {
        boolean isBlocked = sequencer.waiting() > entriesInQueues || (sequencer.hasExchanged() && !sequencer.isEmpty());
        // Each operator has to learn of its records that cannot be stored, because it continues only their calls.
        for (Entry entry : entries) {
            isBlocked |= !entry.serialize();
        }
        isDraining |= isBlocked;
        return isBlocked;
    }

    /**
     * Called before the caches are flushed. Until {@link #store}, only operators with records that cannot be stored may
     * forward results. The flush has just reached these, but it may have passed the caches behind all others.
     */
    public void beginFlush() {
        isFlushing = true;
    }

    /** Says why a commit waits, and what to do. */
    public String obstacle() {
        if (!isTransactional) {
            return "open calls are stored only with exactly_once_v2";
        }
        if (sequencer.hasExchanged()) {
            return "repartitioned records wait for a call of the same input record";
        }
        return sequencer.waiting() > entriesInQueues
                ? "the time of a later operator waits behind a call"
                : entries.stream()
                        .filter(entry -> !entry.serialize())
                        .findFirst()
                        .map(entry -> "a record that waits for mapAsync"
                                + (entry.place.isStorable
                                        ? " is too large or has no serde; pass serdes to mapAsync with Held.with"
                                        : " is followed by a table that expires rows or is restored from its topic"))
                        .orElse("");
    }

    /**
     * Updates the store for a commit. Nothing may {@linkplain #blocksCommit block} it.
     *
     * @return true if the offsets have to be committed too, because they have or need a {@link #summary}
     */
    public boolean store() {
        isDraining = false;
        isFlushing = false;
        // A new record can have the key of one from an earlier run.
        runDeletions();
        List<Entry> passed = entriesInQueues == 0
                ? List.of()
                : passedTimes.stream().map(Supplier::get).toList();
        passed.forEach(Entry::serialize);
        entries.forEach(Entry::store);
        runDeletions();
        passed.forEach(entry -> entry.complete(() -> {}));
        boolean hadSummary = summary != null;
        if (entries.isEmpty()) {
            generation = 0;
            summary = null;
            return hadSummary;
        }
        generation += entries.iterator().next().bornIn >= generation ? 1 : 0;
        int layout =
                entries.stream().mapToInt(entry -> entry.place.layout).max().orElseThrow();
        summary = new Summary(generation, layout, entriesInQueues > 0);
        return true;
    }

    private void runDeletions() {
        deletions.forEach(Runnable::run);
        deletions.clear();
    }

    /** Describes what the last commit has stored. Null if that is nothing. */
    public @Nullable Summary summary() {
        return summary;
    }
}
