package io.splashdam.connect.internal.migration;

import io.splashdam.broker.storage.FileStamp;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.connect.internal.file.read.Fingerprint;
import io.splashdam.connect.internal.file.read.TextFile;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the positions of {@code DirectoryWatch} to those of data files in format 2. Only the files that are still in the directory
 * matter: they have been read in part, or the process has ended before it could move them. The others have their paths as keys.
 */
final class FormerInbox {
    private static final Pattern POSITION =
            Pattern.compile("inode \\S+ size (?<size>\\d+) written \\S+ byte (?<byte>\\d+)"
                    + " line (?<line>\\d+) pieces (?<pieces>\\S*) (?<state>READING|DONE|BAD) crc \\S+");

    private FormerInbox() {}

    static boolean isPosition(String offset) {
        return POSITION.matcher(offset).matches();
    }

    /** Returns the positions by the paths of their files. A file that has been replaced has none, so it is read as a new one. */
    static Map<String, String> positions(DataFiles files, Map<String, String> offsets) throws IOException {
        Map<String, String> positions = new TreeMap<>();
        for (Map.Entry<String, String> offset : offsets.entrySet()) {
            Matcher former = POSITION.matcher(offset.getValue());
            if (former.matches() && offset.getKey().indexOf(File.separatorChar) < 0) {
                Location file = Location.of(files.path()).resolve(offset.getKey());
                convert(former, file, files.format() instanceof RecordFormat)
                        .ifPresent(position -> positions.put(file.normalized(), position));
            }
        }
        return positions;
    }

    private static Optional<String> convert(Matcher former, Location file, boolean isText) throws IOException {
        FileStamp stamp = file.stamp();
        if (stamp == null || !beginsWith(file, Fingerprint.parse(former.group("pieces")))) {
            return Optional.empty();
        }
        ContentChecksum read = new ContentChecksum();
        try (TextFile content = isText ? TextFile.open(file) : TextFile.openRaw(file)) {
            read.advanceTo(content, Long.parseLong(former.group("byte")));
        }
        boolean isFinished =
                !former.group("state").equals("READING") && stamp.size() == Long.parseLong(former.group("size"));
        return Optional.of("byte " + read.length() + " checksum " + Long.toHexString(read.value()) + " line "
                + former.group("line") + " records true state " + (isFinished ? "FINISHED" : "READING") + " inode "
                + stamp.inode() + " size " + stamp.size() + " written " + stamp.writtenNs() + " changed "
                + stamp.changedNs() + " racy false");
    }

    private static boolean beginsWith(Location file, Fingerprint read) throws IOException {
        try (TextFile stored = TextFile.openRaw(file)) {
            return read.isBeginningOf(stored);
        }
    }
}
