package io.splashdam.streams.processor.assignment;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Identifies an instance of an application. It is stored in the state directory. Immutable. */
public class ProcessId implements Comparable<ProcessId> {
    private final UUID id;

    /** Creates an id. */
    public ProcessId(UUID id) {
        this.id = id;
    }

    /** Returns a new id. */
    public static ProcessId randomProcessId() {
        return new ProcessId(UUID.randomUUID());
    }

    /** Returns the value. */
    public UUID id() {
        return id;
    }

    @Override
    public int compareTo(ProcessId other) {
        return id.compareTo(other.id);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ProcessId that && id.equals(that.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
