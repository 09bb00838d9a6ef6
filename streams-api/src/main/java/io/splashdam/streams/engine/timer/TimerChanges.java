package io.splashdam.streams.engine.timer;

import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the changes of the timers of one key, until they are {@linkplain #apply applied}. Owned by the task's thread. */
final class TimerChanges {
    private final KeyStores stores;
    private final byte[] key;
    private final KeyTimers stored;

    /** The changed {@link FurtherTimers}, in the order of the changes. Null stands for a cancelled one. */
    private final Map<String, @Nullable Timer> further = new LinkedHashMap<>();

    private KeyTimers listed;
    private long furtherCount;

    TimerChanges(KeyStores stores, byte[] key) {
        this.stores = stores;
        this.key = key;
        this.stored = stores.timers(key);
        this.listed = stored;
        this.furtherCount = stored.further();
        List<Timer> all = stored.timers();
        // Earlier versions have listed all timers.
        if (all.size() > KeyTimers.MAX_LISTED) {
            listed = new KeyTimers(all.subList(0, KeyTimers.MAX_LISTED), 0, 0);
            all.subList(KeyTimers.MAX_LISTED, all.size()).forEach(this::add);
        }
    }

    /** Returns the timers that are in the list. */
    KeyTimers listed() {
        return listed;
    }

    @Nullable
    Timer find(String name) {
        Timer found = listed.find(name);
        if (found != null || furtherCount == 0) {
            return found;
        }
        return further.containsKey(name) ? further.get(name) : stores.further.find(key, name);
    }

    /** Replaces the timer with the same name. */
    void set(Timer timer) {
        if (!timer.equals(find(timer.name()))) {
            cancel(timer.name());
            add(timer);
        }
    }

    private void add(Timer timer) {
        if (furtherCount == 0 && listed.hasRoomFor(timer)) {
            listed = listed.with(timer);
        } else {
            further.remove(timer.name());
            further.put(timer.name(), timer);
            furtherCount++;
        }
    }

    void cancel(String name) {
        Timer found = listed.find(name);
        if (found != null) {
            listed = listed.without(found);
        } else if (find(name) != null) {
            further.put(name, null);
            furtherCount--;
        }
    }

    void apply() {
        long number = stored.nextNumber();
        for (Map.Entry<String, @Nullable Timer> change : further.entrySet()) {
            if (stored.further() > 0) {
                stores.further.delete(key, change.getKey());
            }
            Timer timer = change.getValue();
            if (timer != null) {
                stores.further.add(key, timer, number++);
            }
        }
        stores.replaceTimers(key, stored, new KeyTimers(listed.timers(), furtherCount, number));
    }
}
