package io.splashdam.connect.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Records how far a file of a directory has been read.
 *
 * @param file the attributes that the file had when it was read
 * @param position the byte after the last record, in the decompressed content
 * @param line the next line, or the next row of a Parquet file, counted from 1
 * @param fingerprint the fingerprint of the stored bytes before {@code position}, or of all bytes of a gzip or Parquet file
 * @param crc the checksum of all stored bytes of a finished file, or -1 if it is unknown
 */
record InboxPosition(Stamp file, long position, long line, Fingerprint fingerprint, State state, long crc) {
    /** Reading a larger file a second time would delay the commit. */
    private static final long MAX_CHECKSUM_BYTES = 64 << 20;

    InboxPosition(Stamp file, long position, long line, Fingerprint fingerprint, State state) {
        this(file, position, line, fingerprint, state, -1);
    }

    enum State {
        READING,
        /** Everything was read. The file is moved or deleted after the commit. */
        DONE,
        /** The file could not be read, and is moved aside after the commit. */
        BAD
    }

    /** The attributes that distinguish a file from a later one with the same name. */
    record Stamp(long inode, long size, long writtenMs) {
        static Stamp of(LogFile file) {
            return new Stamp(file.inode(), file.size(), file.written().toMillis());
        }
    }

    /** Parses the result of {@link #toString}. */
    static InboxPosition parse(String text) throws IOException {
        String[] words = text.split(" ", -1);
        try {
            Stamp file = new Stamp(Long.parseLong(words[1]), Long.parseLong(words[3]), Long.parseLong(words[5]));
            return new InboxPosition(
                    file,
                    Long.parseLong(words[7]),
                    Long.parseLong(words[9]),
                    Fingerprint.parse(words[11]),
                    State.valueOf(words[12]),
                    Long.parseLong(words[14]));
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new IOException(
                    "the source offset '" + text + "' does not have the format of a directory; if another source or an"
                            + " unreleased build has used the connector's name, choose a new name,"
                            + " with which the source starts over and can repeat records",
                    e);
        }
    }

    @Override
    public String toString() {
        return "inode " + file.inode() + " size " + file.size() + " written " + file.writtenMs() + " byte " + position
                + " line " + line + " pieces " + fingerprint + " " + state + " crc " + crc;
    }

    boolean isUnchanged(@Nullable LogFile now) {
        return now != null && file.equals(Stamp.of(now));
    }

    /** Returns true if the file still begins with everything that was read. */
    boolean isBeginningOf(LogFile now) throws IOException {
        if (isUnchanged(now)) {
            return true;
        }
        try (TextFile stored = TextFile.openRaw(now.path())) {
            return fingerprint.isBeginningOf(stored);
        }
    }

    /** Adds the checksum of the file at a path, if it is still the file that was read. */
    InboxPosition withChecksum(Path path) throws IOException {
        long all = file.size() <= MAX_CHECKSUM_BYTES ? checksum(path) : -1;
        return isUnchanged(LogFile.at(path)) ? new InboxPosition(file, position, line, fingerprint, state, all) : this;
    }

    private static long checksum(Path path) throws IOException {
        try (var in = new CheckedInputStream(Files.newInputStream(path), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        } catch (NoSuchFileException | AccessDeniedException e) {
            return -1;
        }
    }

    /**
     * Returns true for the file that was read, and for a copy of it. Without a checksum, a later time can mean that bytes
     * outside of the fingerprint have changed.
     */
    boolean hasSameContent(LogFile now) throws IOException {
        if (isUnchanged(now) || now.size() != file.size()) {
            return isUnchanged(now);
        }
        return crc >= 0
                ? crc == checksum(now.path())
                : Stamp.of(now).writtenMs() <= file.writtenMs() && isBeginningOf(now);
    }

    /** Returns true if more was written to the file after it had been read. */
    boolean hasGrown(LogFile now) throws IOException {
        return now.size() > file.size() && isBeginningOf(now);
    }
}
