package io.splashdam.broker.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the cached and the durable entries of a directory. A change becomes durable when it is forced, or at random
 * during a crash.
 */
final class SimulatedDirectory {
    /** A {@link SimulatedFile} or a {@link SimulatedDirectory}. */
    private final Map<String, Object> seen = new TreeMap<>();

    private final Map<String, Object> durable = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();

    /** An atomic change of directory entries, which survives a crash completely or not at all. */
    private record Change(
            @Nullable String gone,
            @Nullable String given,
            @Nullable Object node) {
        void applyTo(Map<String, Object> names) {
            if (gone != null) {
                names.remove(gone);
            }
            if (given != null && node != null) {
                names.put(given, node);
            }
        }
    }

    Map<String, Object> names() {
        return seen;
    }

    @Nullable
    Object get(String name) {
        return seen.get(name);
    }

    void put(String name, Object node) {
        change(new Change(null, name, node));
    }

    void remove(String name) {
        change(new Change(name, null, null));
    }

    void rename(String from, String to) {
        change(new Change(from, to, seen.get(from)));
    }

    /** Removes an entry from the cache and the disk. */
    void lose(String name) {
        seen.remove(name);
        durable.remove(name);
        changes.removeIf(each -> name.equals(each.given()));
    }

    private void change(Change change) {
        change.applyTo(seen);
        changes.add(change);
    }

    void force() {
        changes.forEach(change -> change.applyTo(durable));
        changes.clear();
    }

    /** The entries are not lost, but not all of them are durable. A later force still writes them. */
    void failForce(RandomGenerator random) {
        keepSome(random);
    }

    private void keepSome(RandomGenerator random) {
        int keepPercent = random.nextInt(4) * 33;
        for (Change change : changes) {
            if (random.nextInt(100) < keepPercent) {
                change.applyTo(durable);
            }
        }
    }

    void crash(RandomGenerator random) {
        keepSome(random);
        changes.clear();
        seen.clear();
        seen.putAll(durable);
        for (Object node : seen.values()) {
            if (node instanceof SimulatedDirectory directory) {
                directory.crash(random);
            } else if (node instanceof SimulatedFile file) {
                file.crash(random);
            }
        }
    }
}
