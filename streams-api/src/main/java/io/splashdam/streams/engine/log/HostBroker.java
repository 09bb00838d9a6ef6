package io.splashdam.streams.engine.log;

import io.splashdam.broker.access.HttpUsers;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes the broker in whose process an application runs. Thread-safe. */
public interface HostBroker {
    int nodeId();

    /** Returns the directory for the state of applications, or null if the broker keeps its data in memory. */
    @Nullable
    Path stateDirectory();

    /** Returns the directory that has the whole log, or null if the broker keeps it in memory or belongs to a cluster. */
    default @Nullable Path directoryOfSingleNode() {
        return null;
    }

    /** Accounts for new records of a source. Returns why they must wait for free space on the disk, or null if they may be written. */
    default @Nullable String admitInput(long bytes) {
        return null;
    }

    /** Returns the users with READ on a group. Clients may need a login even if the nodes do not. */
    HttpUsers readersOf(String group);

    /** Returns the users with WRITE on a topic. */
    HttpUsers writersOf(String topic);

    /** Returns the settings with which serdes reach the broker's schema registry. They are empty if it has none. */
    default Map<String, ?> registrySettings() {
        return Map.of();
    }

    /** Runs an action before the broker is closed. Returns an action that cancels this. */
    Runnable beforeClose(Runnable action);

    /** Returns the broker, whose class the engine does not know. */
    default <T> T unwrap(Class<T> type) {
        return type.cast(this);
    }
}
