package io.splashdam.streams.engine.operator;

import io.splashdam.broker.console.JoinReport;
import io.splashdam.streams.kstream.Windowed;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps a few keys of one side of a join that have no partner. Owned by the task's thread; other threads may call {@link #texts}. */
final class KeyExamples {
    /** The first misses are all considered, and then one in so many. Most records therefore need no key object and no text. */
    private static final int SAMPLING_INTERVAL = 1024;

    private static final int MAX_KEY_CHARS = 100;

    private final List<Object> keys = new ArrayList<>();
    private volatile List<String> texts = List.of();
    private long misses;

    /** Counts a record without a partner, and may keep its key. */
    void add(Field key) {
        misses++;
        if (keys.size() < JoinReport.MAX_KEYS && (misses < SAMPLING_INTERVAL || misses % SAMPLING_INTERVAL == 0)) {
            keep(read(key));
        }
    }

    private void keep(@Nullable Object key) {
        if (key != null && indexOf(key) < 0) {
            List<String> changed = new ArrayList<>(texts);
            changed.add(describe(key));
            keys.add(key);
            texts = changed;
        }
    }

    /** Forgets a key whose partner has arrived. */
    void remove(Field key) {
        int index = keys.isEmpty() ? -1 : indexOf(key.object() != null ? key.object() : read(key));
        if (index >= 0) {
            List<String> changed = new ArrayList<>(texts);
            changed.remove(index);
            keys.remove(index);
            texts = changed;
        }
    }

    private int indexOf(@Nullable Object key) {
        for (int i = 0; i < keys.size(); i++) {
            if (Objects.deepEquals(keys.get(i), key)) {
                return i;
            }
        }
        return -1;
    }

    long misses() {
        return misses;
    }

    List<String> texts() {
        return texts;
    }

    /** Returns null if the key is null or unreadable. An example must not stop a task that never needs the object. */
    static @Nullable Object read(Field key) {
        try {
            return key.copy().get();
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** Returns one short line. Text is in quotes, so that spaces and the difference between 7 and '7' can be seen. */
    static String describe(Object key) {
        if (key instanceof Windowed<?> windowed) {
            return describe(windowed.key()) + "@" + windowed.window().startTime() + "/"
                    + windowed.window().endTime();
        }
        String text = textOf(key);
        String line = (text.length() > MAX_KEY_CHARS ? text.substring(0, MAX_KEY_CHARS) + "..." : text)
                .replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        return key instanceof CharSequence ? "'" + line + "'" : line;
    }

    private static String textOf(Object key) {
        try {
            return key instanceof byte[] bytes ? "0x" + HexFormat.of().formatHex(bytes) : "" + key;
        } catch (RuntimeException e) {
            return key.getClass().getName();
        }
    }
}
