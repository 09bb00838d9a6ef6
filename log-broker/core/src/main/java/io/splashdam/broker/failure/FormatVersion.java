package io.splashdam.broker.failure;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The version of each container of stored data. docs/internals/formats.md lists what each version covers, and when it is raised. */
public enum FormatVersion {
    DATA_DIRECTORY(2, 3, "or another directory"),
    BACKUP(1, 2, "or another backup"),
    SAVEPOINT(1, 4, "or another savepoint"),
    STATE_DIRECTORY(1, 1, "or another state.dir"),
    /** Covers the internal topics and the offsets of an application or pipeline, and the positions of its connectors. */
    APPLICATION(2, 7, "or another id for the application or pipeline"),
    HANDLED_DEAD_LETTERS(1, 1, "for example in the console of an updated node");

    /** The key of the entry that holds the version, in containers that consist of entries. */
    public static final String KEY = "@format";

    private final int oldest;
    private final int current;
    private final String otherRemedy;

    FormatVersion(int oldest, int current, String otherRemedy) {
        this.oldest = oldest;
        this.current = current;
        this.otherRemedy = otherRemedy;
    }

    /** Returns the oldest version that this release reads. It reads all later versions up to {@link #current} too. */
    public int oldest() {
        return oldest;
    }

    /** Returns the version that this release writes. */
    public int current() {
        return current;
    }

    /**
     * Fails unless this release can read a container.
     *
     * @param container the subject of the message
     * @param found the stored version, or null if the container has none
     * @param failure creates the exception from its message
     */
    public <E extends Exception> void check(String container, @Nullable String found, Function<String, E> failure)
            throws E {
        if (found == null) {
            return;
        }
        int version = found.matches("[0-9]{1,9}") ? Integer.parseInt(found) : Integer.MAX_VALUE;
        if (version >= oldest && version <= current) {
            return;
        }
        throw failure.apply(container + " has format version " + found + ", but this version of Splashdam reads "
                + (version < oldest ? oldest + " or newer: use the older" : "up to " + current + ": use the newer")
                + " version that wrote it, " + otherRemedy);
    }
}
