package io.splashdam.connect.internal.file.log;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a log. A directory is not read atomically, so a listing can lack a file that is being renamed.
 *
 * @param active the file at the configured path, or null if there is none
 * @param rotated the files that have the names of rotated files
 * @param renamed files with other names that have the inode of a known file; only their content shows if they are part
 *     of the log
 * @param realPaths the latest real paths of the active file, newest first
 */
record LogListing(@Nullable LogFile active, List<LogFile> rotated, List<LogFile> renamed, List<String> realPaths) {
    Stream<LogFile> all() {
        return Stream.concat(Stream.concat(rotated.stream(), renamed.stream()), Stream.ofNullable(active));
    }

    /** Returns true if no file was created, renamed or deleted between the two listings. */
    boolean hasSameFiles(LogListing other) {
        return ids().equals(other.ids());
    }

    private Map<Path, Long> ids() {
        return all().collect(Collectors.toMap(LogFile::path, LogFile::id, (first, second) -> first));
    }
}
