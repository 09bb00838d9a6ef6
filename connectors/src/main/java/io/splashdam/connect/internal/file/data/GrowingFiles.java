package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.FileStamp;
import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.connect.internal.file.read.TextFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a service read appended lines without first checking all earlier content of a large file
 * (docs/internals/design/files.md). It compares only the last bytes at once, and checks a piece of the rest at each
 * listing. The position stays racy until such a check has covered the unchanged file, so a restart checks the file
 * again. Owned by one thread.
 */
final class GrowingFiles {
    /** Checking a smaller file takes less than a millisecond. */
    private static final int MIN_FILE_BYTES = 1 << 20;

    /** The checks of all files share this rate, which takes a few percent of a core. */
    private static final int CHECKED_BYTES_PER_MS = 100_000;

    private static final int COMPARED_BYTES = 1 << 10;

    /** @param checksum covers all that has been read; the next reader continues it */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record End(ContentChecksum checksum, byte[] lastBytes) {}

    /** @param file the file as it was listed when the check began */
    private record Check(DataFile file, Content expected, ContentChecksum found, long advancedMs) {}

    private final DataFileOptions files;
    private final Map<String, End> ends = new HashMap<>();
    private final Map<String, Check> checks = new HashMap<>();

    GrowingFiles(DataFileOptions files) {
        this.files = files;
    }

    /** Keeps the checksum of what has been read or checked of a file. */
    void remember(DataFile file, TextFile text, ContentChecksum checksum) throws IOException {
        long length = checksum.length();
        boolean isLarge = !files.isOnce() && !files.isInBucket() && !text.isCompressed() && length >= MIN_FILE_BYTES;
        // More text after an unfinished line would be an edit.
        if (isLarge && TextFileReader.followsLineEnd(text, length, files.charset())) {
            ends.put(file.name(), new End(checksum, text.before(length, COMPARED_BYTES)));
        } else {
            forget(file);
        }
    }

    /** Returns the checksum of some content if it is remembered, and its last bytes are still in the file. */
    @Nullable
    ContentChecksum checksumOf(DataFile file, TextFile text, Content content) throws IOException {
        End end = ends.get(file.name());
        boolean isSame = end != null
                && !text.isCompressed()
                && Content.of(end.checksum()).equals(content)
                && Arrays.equals(end.lastBytes(), text.before(content.length(), COMPARED_BYTES));
        return end != null && isSame ? end.checksum() : null;
    }

    /** Returns the position in a file that seems to have only grown. Returns null if the whole file has to be checked now. */
    @Nullable
    FilePosition resume(DataFile file, FilePosition position) throws IOException {
        if (ends.containsKey(file.name()) && isSameOrLonger(file.stamp(), position.stamp())) {
            try (TextFile text = TextFile.open(file.location())) {
                if (checksumOf(file, text, position.content()) != null) {
                    return checkPiece(file, text, position.in(file, file.size() == position.length()));
                }
            }
        }
        forget(file);
        return null;
    }

    private static boolean isSameOrLonger(FileStamp now, FileStamp before) {
        return now.equals(before) || (now.inode() == before.inode() && now.size() > before.size());
    }

    private @Nullable FilePosition checkPiece(DataFile file, TextFile text, FilePosition position) throws IOException {
        Check check = advance(file, text, position.content());
        if (check == null) {
            forget(file);
            return null;
        }
        if (check.found().length() < check.expected().length()) {
            return position.racy();
        }
        checks.remove(file.name());
        boolean coversAll = !check.file().isRacy()
                && check.file().stamp().equals(file.stamp())
                && check.expected().equals(position.content());
        return coversAll ? position : position.racy();
    }

    /** Begins or continues the check of a file. Returns null if the check has failed. */
    private @Nullable Check advance(DataFile file, TextFile text, Content content) throws IOException {
        long nowMs = files.clock().millis();
        Check check =
                checks.computeIfAbsent(file.name(), any -> new Check(file, content, new ContentChecksum(), nowMs));
        long bytes = Math.max(0, nowMs - check.advancedMs()) * CHECKED_BYTES_PER_MS / checks.size();
        long end = Math.min(check.expected().length(), check.found().length() + bytes);
        checks.put(file.name(), new Check(check.file(), check.expected(), check.found(), nowMs));
        boolean isIntact = check.found().advanceTo(text, end)
                && (end < check.expected().length() || Content.of(check.found()).equals(check.expected()));
        return isIntact ? check : null;
    }

    private void forget(DataFile file) {
        ends.remove(file.name());
        checks.remove(file.name());
    }

    /** Forgets the files that are gone. */
    void retain(FileListing listing) {
        ends.keySet().retainAll(listing.byName().keySet());
        checks.keySet().retainAll(listing.byName().keySet());
    }
}
