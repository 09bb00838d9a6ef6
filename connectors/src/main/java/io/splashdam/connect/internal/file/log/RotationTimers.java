package io.splashdam.connect.internal.file.log;

import io.splashdam.connect.internal.file.log.TailPosition.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures {@code rotation.wait.ms} for the rotated files of a log. Renaming a file does not restart its timers. Owned
 * by one thread.
 */
final class RotationTimers {
    private record Timer(Version version, long rotatedAtMs, long changedAtMs) {}

    private final long waitMs;
    private final Settling active = new Settling();
    private Map<Long, Timer> timers = Map.of();
    private long nowMs;

    RotationTimers(long waitMs) {
        this.waitMs = waitMs;
    }

    /** Starts the timers of new and changed files, and removes those of all files that are not in the list. */
    void update(List<LogFile> rotated, long timeMs) {
        nowMs = timeMs;
        Map<Long, Timer> updated = new HashMap<>();
        for (LogFile file : rotated) {
            Version version = Version.of(file);
            Timer timer = timers.getOrDefault(file.id(), new Timer(version, nowMs, nowMs));
            updated.put(
                    file.id(),
                    timer.version().equals(version) ? timer : new Timer(version, timer.rotatedAtMs(), nowMs));
        }
        timers = updated;
    }

    /** Returns true if the wait has elapsed since the file was first seen as a rotated file. */
    boolean hasWaited(LogFile file) {
        Timer timer = timers.get(file.id());
        return timer != null && hasElapsed(timer.rotatedAtMs(), nowMs, waitMs);
    }

    /** Returns true if the wait has elapsed since the file last changed. */
    boolean isSettled(LogFile file) {
        Timer timer = timers.get(file.id());
        return timer != null && hasElapsed(timer.changedAtMs(), nowMs, waitMs);
    }

    /** Returns true if the active file has been the same in all calls during the wait. */
    boolean isActiveSettled(LogFile file) {
        return active.isSettled(file, nowMs, waitMs);
    }

    /** Returns true if a duration has elapsed. A clock that is set back ends the wait instead of extending it. */
    static boolean hasElapsed(long sinceMs, long nowMs, long durationMs) {
        return Math.abs(nowMs - sinceMs) >= durationMs;
    }
}
