package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.FileStamp;
import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.connect.internal.file.read.TextFile;
import java.io.IOException;
import java.util.List;

/**
 * Records what has been read of a data file. Immutable.
 *
 * @param content what has been read of the decompressed text. For Parquet and for a table, it is the whole stored file
 * @param line the next line or row, counted from 1
 * @param reading the number of the {@link Reading} of a file of events, or 0 if it has none
 * @param hasRecords whether the topic has received a record from this file
 * @param stamp the stamp that the file had before its content was last read or checked
 * @param isRacy whether the file may have been edited since then without getting another stamp, or has not been checked completely
 */
record FilePosition(
        Content content, long line, long reading, boolean hasRecords, State state, FileStamp stamp, boolean isRacy) {
    /** Identifies the first bytes of a file. */
    record Content(long length, long checksum) {
        static final Content EMPTY = new Content(0, 0);

        static Content of(ContentChecksum checksum) {
            return new Content(checksum.length(), checksum.value());
        }

        /** Reads at most {@code maxBytes} of a file as it is stored. */
        static Content stored(DataFile file, long maxBytes) throws IOException {
            try (TextFile stored = TextFile.openRaw(file.location())) {
                return of(stored, maxBytes);
            }
        }

        /** Reads at most {@code maxBytes} of an open file. */
        static Content of(TextFile file, long maxBytes) throws IOException {
            ContentChecksum checksum = new ContentChecksum();
            checksum.advanceTo(file, maxBytes);
            return of(checksum);
        }
    }

    enum State {
        /** The file may have more records. */
        READING,
        /** The file has no more records while it has this stamp. */
        FINISHED,
        /** The file of a mirror has been deleted or is no longer selected, and the user has accepted that. */
        EXCLUDED
    }

    /** Returns the position at the beginning of a file. */
    static FilePosition unread(DataFile file) {
        return new FilePosition(Content.EMPTY, 1, 0, false, State.READING, file.stamp(), file.isRacy());
    }

    /** Parses the result of {@link #toString}. */
    static FilePosition parse(String text) throws IOException {
        List<String> words = List.of(text.split(" ", -1));
        try {
            return new FilePosition(
                    new Content(number(words, "byte"), Long.parseUnsignedLong(after(words, "checksum"), 16)),
                    number(words, "line"),
                    number(words, "reading"),
                    Boolean.parseBoolean(after(words, "records")),
                    State.valueOf(after(words, "state")),
                    new FileStamp(
                            number(words, "inode"),
                            number(words, "size"),
                            number(words, "written"),
                            number(words, "changed"),
                            words.contains("version") ? after(words, "version") : ""),
                    Boolean.parseBoolean(after(words, "racy")));
        } catch (IllegalArgumentException e) {
            throw unknownFormat(text, e);
        }
    }

    static IOException unknownFormat(String offset, IllegalArgumentException cause) {
        return new IOException(
                "the source offset '" + offset
                        + "' does not have the format of a data file; use the version that has written it, or choose a new"
                        + " connector name to read the files from their beginning, which can repeat records",
                cause);
    }

    private static long number(List<String> words, String name) {
        return Long.parseLong(after(words, name));
    }

    private static String after(List<String> words, String name) {
        int index = words.indexOf(name) + 1;
        if (index == 0 || index == words.size()) {
            throw new IllegalArgumentException("Expected a value of " + name + ", but there is none");
        }
        return words.get(index);
    }

    @Override
    public String toString() {
        return "byte " + content.length() + " checksum " + Long.toHexString(content.checksum()) + " line " + line
                + " reading " + reading + " records " + hasRecords + " state " + state + " inode " + stamp.inode()
                + " size " + stamp.size()
                + " written " + stamp.writtenNs() + " changed " + stamp.changedNs() + " racy " + isRacy
                + (stamp.isObject() ? " version " + stamp.version() : "");
    }

    long length() {
        return content.length();
    }

    /** Returns true if the stamp of the file proves that it has not changed. */
    boolean isUnchanged(DataFile file) {
        return state != State.EXCLUDED && !isRacy && stamp.isSameVersion(file.stamp());
    }

    /** Returns this position in a file that is known to begin with its content. */
    FilePosition in(DataFile file, boolean isFinished) {
        State next = isFinished ? State.FINISHED : State.READING;
        return new FilePosition(content, line, reading, hasRecords, next, file.stamp(), file.isRacy());
    }

    FilePosition advancedTo(Content read, long nextLine, boolean isFinished) {
        State next = isFinished ? State.FINISHED : State.READING;
        return new FilePosition(read, nextLine, reading, hasRecords, next, stamp, isRacy);
    }

    FilePosition racy() {
        return new FilePosition(content, line, reading, hasRecords, state, stamp, true);
    }

    FilePosition withRecords() {
        return new FilePosition(content, line, reading, true, state, stamp, isRacy);
    }

    FilePosition withReading(long number) {
        return new FilePosition(content, line, number, hasRecords, state, stamp, isRacy);
    }

    FilePosition excluded() {
        return new FilePosition(content, line, reading, hasRecords, State.EXCLUDED, stamp, isRacy);
    }
}
