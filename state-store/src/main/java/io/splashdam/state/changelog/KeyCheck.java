package io.splashdam.state.changelog;

import static io.splashdam.state.StoreShape.Kind.SESSION;
import static io.splashdam.state.StoreShape.Kind.WINDOW;

import io.splashdam.state.StateException;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import java.nio.ByteBuffer;

/**
 * Detects during a full restore that a changelog was written by another kind of store with the same name.
 *
 * <p>A changelog does not contain the kind of its store. The keys of window and session stores end with times. If a key
 * does not, the changelog belongs to another kind. A key-value store, however, can contain such keys by chance. Its
 * changelog is therefore rejected only if all keys look like those of windows or sessions, and the log deletes old
 * records, which is not the case for key-value stores.
 */
final class KeyCheck {
    /** A time in the year 10889. */
    private static final long MAX_TIME_MS = 1L << 48;

    private final StoreSpec store;
    private final boolean deletesOldRecords;
    private long records;
    private long windows;
    private long sessions;

    /**
     * Creates a check.
     *
     * @param deletesOldRecords true if the log deletes old records and is read from its beginning
     */
    KeyCheck(StoreSpec store, boolean deletesOldRecords) {
        this.store = store;
        this.deletesOldRecords = deletesOldRecords;
    }

    /**
     * Checks the key of a record.
     *
     * @throws StateException if the store cannot have written it
     */
    void accept(byte[] key, int at, int length) {
        StoreShape shape = store.shape();
        if (!shape.isChangelogKey(key, at, length)) {
            throw otherKind("keys that are not those of a " + name(shape.kind()));
        }
        if (deletesOldRecords && shape.kind().suffixBytes() == 0 && !StoreShape.isTimeKey(key, at, length)) {
            records++;
            windows += StoreShape.isWindowKey(key, at, length, false) && endsWithTime(WINDOW, key, at + length) ? 1 : 0;
            sessions += StoreShape.isSessionKey(key, at, length) && endsWithTime(SESSION, key, at + length) ? 1 : 0;
        }
    }

    /**
     * Distinguishes times from text. Eight characters of a key such as {@code customer-0000017} result in a much larger
     * number.
     */
    private static boolean endsWithTime(StoreShape.Kind kind, byte[] key, int end) {
        return ByteBuffer.wrap(key).getLong(end - kind.suffixBytes()) < MAX_TIME_MS;
    }

    /**
     * Checks the records so far. Must be called before they are written to the store.
     *
     * @throws StateException if all of them belong to windows or to sessions
     */
    void checkKind() {
        if (records > 0 && windows == records) {
            throw otherKind("the keys of a window store");
        }
        if (records > 0 && sessions == records) {
            throw otherKind("the keys of a session store");
        }
    }

    private StateException otherKind(String found) {
        return new StateException(
                "The changelog of store " + store.name() + " contains " + found
                        + ", but the topology now has a " + name(store.shape().kind())
                        + " with this name. Let the store start empty with another name, or recalculate or reset the application");
    }

    private static String name(StoreShape.Kind kind) {
        return switch (kind) {
            case KEY_VALUE -> "key-value store";
            case WINDOW -> "window store";
            case SESSION -> "session store";
            case VERSIONED -> "versioned store";
        };
    }
}
