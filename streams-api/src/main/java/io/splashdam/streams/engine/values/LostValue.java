package io.splashdam.streams.engine.values;

/** Thrown for a part of an object that would not be read as it was written. Owned by the thread that writes. */
public final class LostValue extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private String path = "";

    /** @param reason what would be lost, followed by a semicolon and the remedy */
    public LostValue(String reason) {
        // The exception has no stack trace, because the writer often continues with another format.
        super(reason, null, false, false);
    }

    /** Puts a field, an index or the key of a map in front of the path, and returns this exception. */
    public LostValue in(String step) {
        return below("/" + step);
    }

    /** Puts several steps, such as {@code /games/0}, in front of the path, and returns this exception. */
    public LostValue below(String steps) {
        path = steps + path;
        return this;
    }

    /** Returns a message such as "this Best cannot be stored: at /scores, …". */
    public String describe(Object whole) {
        Class<?> type = whole.getClass();
        return "this " + (type.isAnonymousClass() ? type.getName() : type.getSimpleName()) + " cannot be stored: "
                + (path.isEmpty() ? "" : "at " + path + ", ") + getMessage();
    }
}
