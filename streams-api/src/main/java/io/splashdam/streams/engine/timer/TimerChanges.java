package io.splashdam.streams.engine.timer;

import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the changes of the timers of one key, until they are {@linkplain #apply applied}. Valid until a commit. Owned by the task's thread. */
final class TimerChanges {
    private static final int MAX_LISTED = 16;
    private static final int MAX_LISTED_RECORD_BYTES = 8 << 10;

    private final KeyStores stores;
    private final byte[] key;
    private final int slot;

    /** Sorted by time. */
    private final List<Timer> listed;

    // These describe the stored timers.
    private final boolean hadFurther;
    private final long nextNumber;
    private final long queuedEventTimeMs;
    private final long queuedWallClockMs;

    /** The changed {@link FurtherTimers}, in the order of the changes. A null value stands for a cancelled one. */
    private @Nullable Map<String, @Nullable Timer> further;

    private long furtherCount;
    private boolean isChanged;

    TimerChanges(KeyStores stores, byte[] key) {
        this.stores = stores;
        this.key = key;
        this.slot = stores.timersSlot(key);
        KeyTimers stored = stores.timers(slot);
        this.listed = stored.timers();
        this.furtherCount = stored.further();
        this.hadFurther = furtherCount > 0;
        this.nextNumber = stored.nextNumber();
        this.queuedEventTimeMs = firstMs(Clock.EVENT_TIME);
        this.queuedWallClockMs = firstMs(Clock.WALL_CLOCK);
        // Earlier versions have listed all timers.
        if (listed.size() > MAX_LISTED) {
            List<Timer> rest = listed.subList(MAX_LISTED, listed.size());
            rest.forEach(this::addFurther);
            rest.clear();
            isChanged = true;
        }
    }

    /** Returns the first of the listed timers of a clock, or null. */
    @Nullable
    Timer first(Clock clock) {
        for (int i = 0; i < listed.size(); i++) {
            if (listed.get(i).clock() == clock) {
                return listed.get(i);
            }
        }
        return null;
    }

    private long firstMs(Clock clock) {
        return first(clock) instanceof Timer first ? first.time().toEpochMilli() : DueQueue.NEVER;
    }

    @Nullable
    Timer find(String name) {
        int index = indexOf(name);
        return index >= 0 ? listed.get(index) : findFurther(name);
    }

    private int indexOf(String name) {
        int index = listed.size() - 1;
        while (index >= 0 && !listed.get(index).name().equals(name)) {
            index--;
        }
        return index;
    }

    private @Nullable Timer findFurther(String name) {
        if (furtherCount == 0) {
            return null;
        }
        return further != null && further.containsKey(name) ? further.get(name) : stores.further.find(key, name);
    }

    /** Replaces the timer with the same name. */
    void set(Timer timer) {
        if (find(timer.name()) instanceof Timer present) {
            if (present.time().equals(timer.time()) && present.equals(timer)) {
                return;
            }
            cancel(timer.name());
        }
        isChanged = true;
        if (furtherCount == 0 && hasRoomFor(timer)) {
            addListed(timer);
        } else {
            addFurther(timer);
        }
    }

    /** Replaces the only timer of the key. It is listed whatever its size, because no change of another timer will write it again. */
    void setOnly(Timer timer) {
        listed.clear();
        listed.add(timer);
        isChanged = true;
    }

    private boolean hasRoomFor(Timer timer) {
        long bytes = timer.recordBytes();
        for (int i = 0; i < listed.size(); i++) {
            bytes += listed.get(i).recordBytes();
        }
        return listed.size() < MAX_LISTED && bytes <= MAX_LISTED_RECORD_BYTES;
    }

    /** A new timer follows those with the same time. */
    private void addListed(Timer timer) {
        int index = listed.size();
        while (index > 0 && listed.get(index - 1).time().isAfter(timer.time())) {
            index--;
        }
        listed.add(index, timer);
    }

    private void addFurther(Timer timer) {
        further().remove(timer.name());
        further().put(timer.name(), timer);
        furtherCount++;
    }

    private Map<String, @Nullable Timer> further() {
        if (further == null) {
            further = new LinkedHashMap<>();
        }
        return further;
    }

    void cancel(String name) {
        int index = indexOf(name);
        if (index >= 0) {
            listed.remove(index);
            isChanged = true;
        } else if (findFurther(name) != null) {
            further().put(name, null);
            furtherCount--;
            isChanged = true;
        }
    }

    void apply() {
        if (isChanged) {
            stores.setTimers(slot, new KeyTimers(listed, furtherCount, further == null ? nextNumber : applyFurther()));
            stores.byEventTime.moveTimer(key, queuedEventTimeMs, firstMs(Clock.EVENT_TIME));
            stores.byWallClock.moveTimer(key, queuedWallClockMs, firstMs(Clock.WALL_CLOCK));
        }
    }

    /** Returns the number for the next further timer. */
    private long applyFurther() {
        long number = nextNumber;
        for (Map.Entry<String, @Nullable Timer> change : further().entrySet()) {
            if (hadFurther) {
                stores.further.delete(key, change.getKey());
            }
            if (change.getValue() instanceof Timer timer) {
                stores.further.add(key, timer, number++);
            }
        }
        return number;
    }
}
