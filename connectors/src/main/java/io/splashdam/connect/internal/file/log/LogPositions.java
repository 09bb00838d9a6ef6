package io.splashdam.connect.internal.file.log;

import io.splashdam.pipeline.connector.SourceOutput;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the source offsets of a log. Owned by one thread.
 *
 * <pre>
 *   PATH               the position in one of the files
 *   PATH TAB N         the position in another one
 *   PATH TAB path      the latest real paths of the active file, one per line; they differ if a link was switched
 *   PATH TAB rotated   the setting rotated.files with which the positions were recorded
 *   PATH TAB repeats   the {@link RepeatedRecords}
 * </pre>
 *
 * The position of the file that was last found at the path ends with {@code active} and the real name of that file.
 */
public final class LogPositions {
    private static final String REAL_PATHS = "\tpath";
    private static final String GLOBS = "\trotated";
    private static final String REPEATS = "\trepeats";
    private static final String ACTIVE = " active ";

    private final String name;
    private final Map<String, TailPosition> positions = new TreeMap<>();
    private final Map<String, String> properties = new HashMap<>();
    private final Map<String, @Nullable String> changes = new HashMap<>();
    private @Nullable String activeKey;
    private String activeName = "";
    private RepeatedRecords repeats = new RepeatedRecords("");

    private LogPositions(String name) {
        this.name = name;
    }

    static LogPositions parse(String name, Map<String, String> committed) throws IOException {
        LogPositions parsed = new LogPositions(name);
        String earlier = committed.containsKey(name + GLOBS) ? name : earlierPath(name, committed);
        for (Map.Entry<String, String> entry : committed.entrySet()) {
            if (entry.getKey().equals(earlier) || entry.getKey().startsWith(earlier + "\t")) {
                String key = name + entry.getKey().substring(earlier.length());
                parsed.read(key, entry.getValue());
                if (!earlier.equals(name)) {
                    parsed.changes.put(entry.getKey(), null);
                    parsed.changes.put(key, entry.getValue());
                }
            }
        }
        if (!earlier.equals(name)) {
            // Unknown old files in the new directory are skipped, as after a change of rotated.files.
            parsed.properties.remove(name + GLOBS);
        }
        parsed.repeats = new RepeatedRecords(parsed.properties.getOrDefault(name + REPEATS, ""));
        if (parsed.activeKey == null) {
            // No position is marked if the active file was never read, or if its position was removed.
            parsed.positions.keySet().stream()
                    .max(Comparator.comparingLong(key -> parsed.of(key).file().writtenNs()))
                    .ifPresent(parsed::setActive);
        }
        return parsed;
    }

    /** Returns the path that the log had before its directory was moved or spelled differently, or else its present path. */
    private static String earlierPath(String name, Map<String, String> committed) throws IOException {
        Path path = Path.of(name);
        for (String key : committed.keySet()) {
            if (key.endsWith(GLOBS)) {
                Path other = Path.of(key.substring(0, key.length() - GLOBS.length()));
                if (Objects.equals(other.getFileName(), path.getFileName())
                        && (Files.notExists(other)
                                || (Files.exists(other) && Files.exists(path) && Files.isSameFile(other, path)))) {
                    return other.toString();
                }
            }
        }
        return name;
    }

    /** Returns true for the key of an offset that is not a position. */
    public static boolean isProperty(String key) {
        return key.endsWith(REAL_PATHS) || key.endsWith(GLOBS) || key.endsWith(REPEATS);
    }

    /** Returns the offsets without the {@link RepeatedRecords}. */
    public static Map<String, String> withoutRepeats(Map<String, String> committed) {
        Map<String, String> kept = new HashMap<>(committed);
        kept.keySet().removeIf(key -> key.endsWith(REPEATS));
        return kept;
    }

    private void read(String key, String value) throws IOException {
        if (isProperty(key)) {
            properties.put(key, value);
            return;
        }
        String[] parts = value.split(ACTIVE, 2);
        positions.put(key, TailPosition.parse(parts[0]));
        if (parts.length == 2) {
            activeKey = key;
            activeName = parts[1];
        }
    }

    /** Returns the key of the file that was last found at the path, or null if a link now leads to another name. */
    @Nullable
    String activeKey() {
        return activeName.equals(realName()) ? activeKey : null;
    }

    void setActive(String key) {
        if (!key.equals(activeKey())) {
            String before = activeKey;
            activeKey = key;
            activeName = realName();
            markChanged(key);
            if (before != null) {
                markChanged(before);
            }
        }
    }

    private String realName() {
        String path = realPaths().stream().findFirst().orElse(name);
        return path.substring(path.lastIndexOf(File.separatorChar) + 1);
    }

    private void markChanged(String key) {
        changes.put(key, of(key) + (key.equals(activeKey) ? ACTIVE + activeName : ""));
    }

    /** Returns a copy that a scan can change and discard. */
    LogPositions copy() {
        LogPositions copy = new LogPositions(name);
        copy.positions.putAll(positions);
        copy.properties.putAll(properties);
        copy.changes.putAll(changes);
        copy.activeKey = activeKey;
        copy.activeName = activeName;
        copy.repeats = new RepeatedRecords(repeats.toString());
        return copy;
    }

    RepeatedRecords repeats() {
        return repeats;
    }

    List<String> realPaths() {
        return properties.getOrDefault(name + REAL_PATHS, "").lines().toList();
    }

    void setRealPaths(List<String> paths) {
        set(name + REAL_PATHS, String.join("\n", paths));
    }

    /** Records the setting {@code rotated.files}. Returns true if it has changed, or at the first start. */
    boolean setGlobs(List<String> globs) {
        return set(name + GLOBS, globs.toString());
    }

    private boolean set(String key, String value) {
        boolean isChanged = !value.equals(properties.put(key, value));
        if (isChanged) {
            changes.put(key, value);
        }
        return isChanged;
    }

    /** Returns a view of the positions by their keys. */
    Map<String, TailPosition> all() {
        return Collections.unmodifiableMap(positions);
    }

    TailPosition of(String key) {
        TailPosition position = positions.get(key);
        if (position == null) {
            throw new IllegalStateException("Expected a position of " + key + ", but there is none");
        }
        return position;
    }

    void put(String key, TailPosition position) {
        if (!position.equals(positions.put(key, position))) {
            markChanged(key);
        }
    }

    /** Adds the position of another file, and returns its key. */
    String add(TailPosition position) {
        String key = name;
        for (int i = positions.size(); positions.containsKey(key); i++) {
            key = name + "\t" + i;
        }
        put(key, position);
        return key;
    }

    void remove(String key) {
        positions.remove(key);
        activeKey = key.equals(activeKey) ? null : activeKey;
        changes.put(key, null);
    }

    /** Passes the offsets that have changed to the next commit. */
    void store(SourceOutput output) {
        if (!changes.isEmpty()) {
            set(name + REPEATS, repeats.toString());
        }
        changes.forEach(output::setOffset);
        changes.clear();
    }
}
