package io.splashdam.streams.engine.pattern;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.matcher.KeyMatcher;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/**
 * Stores the events of one key in the order of their times. The recent ones are part of its {@link MatchState}. The others are in blocks, which
 * are written once, so a change costs the same however many events the key has.
 *
 * <pre>
 *   number of the first event:8  key   ─►   event*
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class EventLog {
    private static final int MAX_RECENT_EVENTS = 16;
    private static final int MAX_RECENT_BYTES = 8 << 10;

    private final Stores stores;
    private final byte[] key;
    private final Deque<Block> blocks = new ArrayDeque<>(0);
    private final List<KeptEvent> recent = new ArrayList<>();

    private long first;
    private long firstRecent;
    private long lastMs;
    private long blockBytes;

    /** @param buffer shared by the keys of a task */
    record Stores(RawStore states, RawStore blocks, ForgottenEvents forgotten, ByteSink buffer) {}

    /** @param end the number after that of its last event */
    private record Block(long first, long end, long lastMs, long valueBytes) {}

    /** Creates a log without events. */
    EventLog(Stores stores, byte[] key) {
        this.stores = stores;
        this.key = key;
    }

    /** Continues an empty log with a stored state, and returns its events like {@link #read}. */
    List<KeptEvent> open(MatchState state) {
        first = state.first();
        firstRecent = state.firstRecent();
        List<KeptEvent> events = new ArrayList<>();
        for (long number = state.firstBlock(); number < firstRecent; number = blocks.getLast().end) {
            List<KeptEvent> block = readBlock(number);
            addBlock(number, block);
            events.addAll(block);
        }
        recent.addAll(state.recent());
        events.addAll(recent);
        lastMs = events.getLast().timestampMs();
        return needed(events);
    }

    /** Returns the events from {@link #first}, in a list that may be changed. */
    List<KeptEvent> read() {
        List<KeptEvent> events = new ArrayList<>();
        blocks.forEach(block -> events.addAll(readBlock(block.first)));
        events.addAll(recent);
        return needed(events);
    }

    private List<KeptEvent> needed(List<KeptEvent> stored) {
        return stored.subList(stored.size() - (int) size(), stored.size());
    }

    private List<KeptEvent> readBlock(long number) {
        return KeptEvent.readAll(ByteBuffer.wrap(Objects.requireNonNull(stores.blocks.get(blockKey(number)))));
    }

    void append(KeptEvent event) {
        boolean isFull = recent.size() == MAX_RECENT_EVENTS
                || KeptEvent.valueBytes(recent) + event.value().length > MAX_RECENT_BYTES;
        if (isFull && !recent.isEmpty()) {
            stores.buffer.clear();
            KeptEvent.writeAll(recent, stores.buffer);
            stores.blocks.put(blockKey(firstRecent), Arrays.copyOf(stores.buffer.array(), stores.buffer.size()));
            addBlock(firstRecent, recent);
            firstRecent += recent.size();
            recent.clear();
        }
        recent.add(event);
        lastMs = event.timestampMs();
    }

    private void addBlock(long number, List<KeptEvent> events) {
        blocks.add(new Block(
                number, number + events.size(), events.getLast().timestampMs(), KeptEvent.valueBytes(events)));
        blockBytes += blocks.getLast().valueBytes;
    }

    /**
     * Replaces all events. The first one keeps its number.
     *
     * @param unchanged how many events at the beginning are the same as before. Their blocks are not written again
     */
    void replace(List<KeptEvent> events, int unchanged) {
        while (!blocks.isEmpty() && blocks.getLast().end > first + unchanged) {
            delete(blocks.removeLast());
        }
        firstRecent = blocks.isEmpty() ? first : blocks.getLast().end;
        recent.clear();
        events.subList((int) (firstRecent - first), events.size()).forEach(this::append);
        lastMs = events.isEmpty() ? 0 : events.getLast().timestampMs();
    }

    /** Removes the events that a matcher no longer needs, and writes the state of the key. */
    void save(KeyMatcher matcher) {
        removeBefore(matcher.firstNeeded() == KeyMatcher.NONE ? next() : matcher.firstNeeded());
        int slot = stores.states.slot(key, 0, key.length);
        if (size() == 0) {
            stores.states.delete(slot);
            return;
        }
        stores.buffer.clear();
        new MatchState(
                        blocks.isEmpty() ? firstRecent : blocks.getFirst().first,
                        first,
                        firstRecent,
                        matcher.incompleteUpTo(),
                        matcher.partialMatches(),
                        matcher.awaitedStep(),
                        recent)
                .write(stores.buffer);
        stores.states.put(slot, stores.buffer.array(), 0, stores.buffer.size());
    }

    private void removeBefore(long number) {
        if (number > first) {
            stores.forgotten.add(key, latestTimeMs(number - 1));
        }
        first = number;
        while (!blocks.isEmpty() && blocks.getFirst().end <= number) {
            delete(blocks.removeFirst());
        }
        if (number > firstRecent) {
            recent.subList(0, (int) (number - firstRecent)).clear();
            firstRecent = number;
        }
    }

    /** Returns the time of an event, or the last time of its block, which then need not be read. */
    private long latestTimeMs(long number) {
        for (Block block : blocks) {
            if (number < block.end) {
                return block.lastMs;
            }
        }
        return recent.get((int) (number - firstRecent)).timestampMs();
    }

    private void delete(Block block) {
        stores.blocks.delete(blockKey(block.first));
        blockBytes -= block.valueBytes;
    }

    private byte[] blockKey(long number) {
        return blockKey(number, key);
    }

    static byte[] blockKey(long number, byte[] key) {
        return ByteBuffer.allocate(Long.BYTES + key.length)
                .putLong(number)
                .put(key)
                .array();
    }

    /** Returns the number of the first event. */
    long first() {
        return first;
    }

    /** Returns the number that the next event gets. */
    long next() {
        return firstRecent + recent.size();
    }

    long size() {
        return next() - first;
    }

    /** Returns the time of the last event, which must exist. */
    long lastMs() {
        return lastMs;
    }

    long valueBytes() {
        return blockBytes + KeptEvent.valueBytes(recent);
    }
}
