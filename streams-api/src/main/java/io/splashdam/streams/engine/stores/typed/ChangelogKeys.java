package io.splashdam.streams.engine.stores.typed;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.utils.Bytes;

/**
 * Writes and reads the keys of windows and sessions in Kafka's changelogs.
 *
 * <pre>
 *   window    key | start:8 | sequence:4
 *   session   key | end:8 | start:8
 * </pre>
 */
public final class ChangelogKeys {
    private static final int WINDOW_BYTES = StoreShape.Kind.WINDOW.suffixBytes();
    private static final int SESSION_BYTES = StoreShape.Kind.SESSION.suffixBytes();

    private ChangelogKeys() {}

    /** Returns the key of a window. */
    public static byte[] window(Bytes key, long startMs, int sequence) {
        return ByteBuffer.allocate(key.get().length + WINDOW_BYTES)
                .put(key.get())
                .putLong(startMs)
                .putInt(sequence)
                .array();
    }

    /** Returns the serialized key in the key of a window. */
    public static Bytes keyOfWindow(byte[] window) {
        return Bytes.wrap(Arrays.copyOf(window, window.length - WINDOW_BYTES));
    }

    /** Returns the start in the key of a window. */
    public static long startMs(byte[] window) {
        return ByteBuffer.wrap(window).getLong(window.length - WINDOW_BYTES);
    }

    /** Returns the sequence number in the key of a window. */
    public static int sequence(byte[] window) {
        return ByteBuffer.wrap(window).getInt(window.length - Integer.BYTES);
    }

    /** Returns the key of a session. */
    public static byte[] session(Windowed<Bytes> session) {
        byte[] key = session.key().get();
        return ByteBuffer.allocate(key.length + SESSION_BYTES)
                .put(key)
                .putLong(session.window().end())
                .putLong(session.window().start())
                .array();
    }

    /** Reads the key of a session. */
    public static Windowed<Bytes> session(byte[] session) {
        int at = session.length - SESSION_BYTES;
        ByteBuffer view = ByteBuffer.wrap(session);
        return new Windowed<>(
                Bytes.wrap(Arrays.copyOf(session, at)),
                new SessionWindow(view.getLong(at + Long.BYTES), view.getLong(at)));
    }
}
