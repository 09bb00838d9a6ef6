package io.splashdam.broker.log.disk;

import java.io.IOException;

/**
 * Thrown if a file contains something else than was durably written. The message contains the file and the position.
 * Such damage is never skipped silently.
 */
public final class CorruptLogException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final long position;
    private final long offset;

    /** Creates an exception for the damage at a byte position of a file. */
    public CorruptLogException(String file, long position, String what) {
        this(file, position, 0, what);
    }

    /** Creates an exception for damage in a log that affects no record below {@code offset}. */
    public CorruptLogException(String file, long position, long offset, String what) {
        super("Damage in " + file + " at position " + position + ": " + what);
        this.file = file;
        this.position = position;
        this.offset = offset;
    }

    private CorruptLogException(CorruptLogException found, String remedy) {
        super(found.getMessage() + "; " + remedy);
        file = found.file;
        position = found.position;
        offset = found.offset;
    }

    /** Returns a copy whose message ends with advice for the operator. */
    public CorruptLogException withRemedy(String remedy) {
        return new CorruptLogException(this, remedy);
    }

    /** Returns the path of the file within the data directory. */
    public String file() {
        return file;
    }

    /** Returns the position of the damage in the file. */
    public long position() {
        return position;
    }

    /** Returns the offset from which records may be affected. */
    public long offset() {
        return offset;
    }
}
