package io.splashdam.connect.internal.file.log;

import io.splashdam.connect.internal.file.read.Fingerprint;
import io.splashdam.connect.internal.file.read.RecordReader;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Records how far one file of a log has been read. The file is identified by its content, because rotation changes
 * names, copies have other inodes, and file systems reuse inodes.
 *
 * @param file the attributes that the file had when its content was last compared with the fingerprint
 * @param position the byte after the last record, in the decompressed content
 * @param line the next line, counted from 1
 * @param fingerprint the fingerprint of the decompressed content before {@code position}
 * @param missingSinceMs the time since which no file has this content, or -1 if the file exists
 */
public record TailPosition(
        Version file, long position, long line, State state, Fingerprint fingerprint, long missingSinceMs) {
    public enum State {
        /** The file may have more records. */
        READING,
        /** All records were read, including a last line without a line end. */
        FINISHED,
        /** The file was rotated before the first start, and is never read. */
        SKIPPED
    }

    /** The attributes that change if a file is written or replaced, but not if it is renamed. */
    record Version(long id, long size, long writtenNs) {
        static Version of(LogFile file) {
            return new Version(file.id(), file.size(), file.written().to(TimeUnit.NANOSECONDS));
        }
    }

    /** Returns the position at the beginning of a file. */
    static TailPosition unread(LogFile file) {
        return new TailPosition(Version.of(file), 0, 1, State.READING, Fingerprint.EMPTY, -1);
    }

    /** Returns a position that prevents the present content of a file from being read. */
    static TailPosition skipping(LogFile file, Fingerprint content) {
        // Short content may be a header that later files have too. What follows it must be read.
        State state = content.isDistinctive() ? State.SKIPPED : State.FINISHED;
        return new TailPosition(Version.of(file), content.length(), 1, state, content, -1);
    }

    /** Parses the result of {@link #toString}. */
    public static TailPosition parse(String text) throws IOException {
        String[] words = text.split(" ", -1);
        try {
            long id = Long.parseLong(words[1]);
            long position = Long.parseLong(words[3]);
            long line = Long.parseLong(words[5]);
            if (!words[7].equals("pieces")) {
                throw new IllegalArgumentException("Expected pieces, but found " + words[7]);
            }
            return new TailPosition(
                    new Version(id, Long.parseLong(words[10]), Long.parseLong(words[12])),
                    position,
                    line,
                    State.valueOf(words[6]),
                    Fingerprint.parse(words[8]),
                    Long.parseLong(words[14]));
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new IOException(
                    "the source offset '" + text + "' does not have the format of a followed file; if another source or"
                            + " an unreleased build has used the connector's name, choose a new name,"
                            + " with which the source starts over and can repeat records",
                    e);
        }
    }

    @Override
    public String toString() {
        return "inode " + file.id() + " byte " + position + " line " + line + " " + state + " pieces " + fingerprint
                + " size " + file.size() + " written " + file.writtenNs() + " missing " + missingSinceMs;
    }

    boolean isMissing() {
        return missingSinceMs >= 0;
    }

    /** Returns true if the file has not changed since it was compared with the fingerprint. */
    boolean isUnchanged(LogFile now) {
        return file.equals(Version.of(now));
    }

    /** Returns this position in a file that is known to begin with the same content. */
    TailPosition in(LogFile found) {
        return new TailPosition(Version.of(found), position, line, state, fingerprint, -1);
    }

    /** Returns the position at the end of a copy that contains only a part of what was read. */
    TailPosition atEndOfCopy(LogFile copy, Fingerprint content) {
        return new TailPosition(Version.of(copy), content.length(), line, State.FINISHED, content, -1);
    }

    TailPosition with(State next) {
        return new TailPosition(file, position, line, next, fingerprint, missingSinceMs);
    }

    TailPosition missingSince(long nowMs) {
        return new TailPosition(file, position, line, state, fingerprint, nowMs);
    }

    TailPosition advancedTo(RecordReader reader) {
        return new TailPosition(file, reader.position(), reader.line(), State.READING, reader.fingerprint(), -1);
    }
}
