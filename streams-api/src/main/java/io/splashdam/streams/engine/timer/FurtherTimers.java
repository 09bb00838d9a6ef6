package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.timer.KeyTimers.Clock;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores the timers for which {@link KeyTimers} has no room, so that a change costs the same however many timers its key has. Each is an entry of
 * its {@link DueQueue}, and has a second entry in that store by which its name finds it. All entries have their key at the same place.
 *
 * <pre>
 *   2  digest of the name:16  key   ─►   clock:1  time:8  number:8
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class FurtherTimers {
    private static final byte PREFIX = 2;

    private final RawStore store;
    private final Function<Clock, DueQueue> queues;
    private final MessageDigest digest;

    FurtherTimers(RawStore store, Function<Clock, DueQueue> queues) {
        this.store = store;
        this.queues = queues;
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected each JVM to have SHA-256, but this one does not", e);
        }
    }

    @Nullable
    Timer find(byte[] key, String name) {
        byte[] place = store.get(byName(key, name));
        if (place == null) {
            return null;
        }
        byte[] entry = join(place, key);
        return Timer.read(ByteBuffer.wrap(queues.apply(DueQueue.clock(entry)).value(entry)));
    }

    /** Adds a timer whose name is free. */
    void add(byte[] key, Timer timer, long number) {
        DueQueue queue = queues.apply(timer.clock());
        byte[] entry = queue.entry(timer.time().toEpochMilli(), DueQueue.FIRST_OF_FURTHER + number, key);
        ByteSink value = new ByteSink(64);
        timer.write(value);
        queue.put(entry, Arrays.copyOf(value.array(), value.size()));
        store.put(byName(key, timer.name()), Arrays.copyOf(entry, DueQueue.KEY_AT));
    }

    /** Does nothing if there is no such timer. */
    void delete(byte[] key, String name) {
        byte[] byName = byName(key, name);
        byte[] place = store.get(byName);
        if (place != null) {
            queues.apply(DueQueue.clock(place)).delete(join(place, key));
            store.delete(byName);
        }
    }

    private byte[] byName(byte[] key, String name) {
        return ByteBuffer.allocate(DueQueue.KEY_AT + key.length)
                .put(PREFIX)
                .put(digest.digest(name.getBytes(StandardCharsets.UTF_8)), 0, DueQueue.KEY_AT - 1)
                .put(key)
                .array();
    }

    private static byte[] join(byte[] place, byte[] key) {
        return ByteBuffer.allocate(place.length + key.length)
                .put(place)
                .put(key)
                .array();
    }
}
