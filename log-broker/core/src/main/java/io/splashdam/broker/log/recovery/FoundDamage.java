package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.disk.CorruptLogException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Takes the damage that recovery finds in one log, before recovery removes the evidence. Used by one thread. */
final class FoundDamage {
    private final @Nullable LogDamage replica;
    private @Nullable CorruptLogException lowest;

    /** @param replica null on a single node */
    FoundDamage(@Nullable LogDamage replica) {
        this.replica = replica;
    }

    /** Adds damage that leaves the other records of the log usable, and that the next start would find again. */
    void add(CorruptLogException found) {
        if (lowest == null || found.offset() < lowest.offset()) {
            lowest = found;
        }
    }

    /** Adds damage after which the log cannot be continued. A replica must not lead, and a single node does not start. */
    void addFatal(CorruptLogException found) throws IOException {
        if (replica == null) {
            throw found;
        }
        replica.reportFatal(found);
    }

    /** Like {@link #addFatal}, for a log that is sound, but may lack the records from an offset on. */
    void addMissing(long offset, CorruptLogException cause) throws IOException {
        if (replica == null) {
            throw cause;
        }
        replica.reportMissing(offset, String.valueOf(cause.getMessage()));
    }

    /** Returns the damage with the lowest offset of those passed to {@link #add}, or null if there is none. */
    @Nullable
    CorruptLogException lowest() {
        return lowest;
    }
}
