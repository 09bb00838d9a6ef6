package io.splashdam.connect.file;

import java.io.IOException;

/**
 * Records how far a file of a directory has been read.
 *
 * @param file the attributes that the file had when it was read
 * @param position the byte after the last record, in the decompressed content
 * @param line the next line, counted from 1
 * @param fingerprint the fingerprint of the stored bytes before {@code position}, or of all bytes of a gzip file
 */
record InboxPosition(Stamp file, long position, long line, Fingerprint fingerprint, State state) {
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
                    State.valueOf(words[12]));
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new IOException(
                    "the source offset '" + text + "' does not have the format of a directory; if another source or an"
                            + " unreleased build has used the connector's name, choose a new name",
                    e);
        }
    }

    @Override
    public String toString() {
        return "inode " + file.inode() + " size " + file.size() + " written " + file.writtenMs() + " byte " + position
                + " line " + line + " pieces " + fingerprint + " " + state;
    }

    boolean isUnchanged(LogFile now) {
        return file.equals(Stamp.of(now));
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

    /**
     * Returns true if only the modification time was set back, as {@code cp -p} and {@code scp -p} do after the last
     * byte. A later time can mean that bytes outside of the fingerprint were overwritten.
     */
    boolean isBackdated(LogFile now) throws IOException {
        Stamp stamp = Stamp.of(now);
        return stamp.inode() == file.inode()
                && stamp.size() == file.size()
                && stamp.writtenMs() < file.writtenMs()
                && isBeginningOf(now);
    }

    /** Returns true if more was written to the file after it had been read. */
    boolean hasGrown(LogFile now) throws IOException {
        return now.size() > file.size() && isBeginningOf(now);
    }
}
