package io.splashdam.connect.internal.file.log;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Determines from repeated observations whether a file has stopped changing. Does not compare the modification time with a
 * clock, because uploads set this time and file servers have their own clocks. Performs no I/O.
 */
final class Settling {
    private record Look(LogFile file, long sinceMs) {}

    private final Map<Path, Look> looks = new HashMap<>();

    /** Returns true if inode, size and modification time have been the same for {@code settleMs}. */
    boolean isSettled(LogFile file, long nowMs, long settleMs) {
        Look before = looks.get(file.path());
        if (before == null || !before.file().equals(file) || nowMs < before.sinceMs()) {
            before = new Look(file, nowMs);
            looks.put(file.path(), before);
        }
        return nowMs - before.sinceMs() >= settleMs;
    }
}
