package io.splashdam.broker.limit;

import org.jspecify.annotations.Nullable;

/**
 * Identifies the user for whom state is counted. Owners are equal if their ids are.
 *
 * @param id a hash of the name. The coordinators store it, so the function must not change
 * @param name the name for log lines
 * @param sinceMs the wall-clock time at which the user has created the state; 0 if it is not known
 */
public record Owner(long id, String name, long sinceMs) {
    /** Stands for the broker's own process, and for state whose creator is not known. */
    public static final Owner NONE = new Owner(0, "none", 0);

    /** Returns the owner with this name. The hash is FNV-1a. */
    public static Owner named(String name) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
        }
        return new Owner(hash, name, 0);
    }

    /** Returns the owner of an id that was read from a log. */
    public static Owner stored(long id, long sinceMs) {
        return new Owner(id, Long.toHexString(id), sinceMs);
    }

    Owner since(long wallMs) {
        return isNone() || wallMs == sinceMs ? this : new Owner(id, name, wallMs);
    }

    /** Returns whether this is {@link #NONE}. */
    public boolean isNone() {
        return id == 0;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Owner that && id == that.id;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(id);
    }
}
