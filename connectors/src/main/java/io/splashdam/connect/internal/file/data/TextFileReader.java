package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.read.BadHeader;
import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.connect.internal.file.read.Fingerprint;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.file.read.RecordReader;
import io.splashdam.connect.internal.file.read.RecordSettings;
import io.splashdam.connect.internal.file.read.TextFile;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.connect.internal.parse.JsonElements;
import io.splashdam.pipeline.connector.SourceOutput;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Reads a data file of text, which may be compressed, and keeps the checksum of all that it has read. */
final class TextFileReader implements DataFileReader {
    private static final int MAX_MARK_BYTES = 4;

    /** The brackets of an array are within this many bytes of the two ends of its file. */
    private static final int BRACKET_BYTES = 256;

    private final DataFileOptions files;
    private final DataFile file;
    private final FilePosition from;
    private final RecordReader reader;
    private final boolean readsLastLine;
    private final GrowingFiles growing;
    private boolean isFinished;

    private TextFileReader(
            DataFileOptions files,
            DataFile file,
            FilePosition from,
            RecordReader reader,
            boolean readsLastLine,
            GrowingFiles growing) {
        this.files = files;
        this.file = file;
        this.from = from;
        this.reader = reader;
        this.readsLastLine = readsLastLine;
        this.growing = growing;
    }

    static @Nullable TextFileReader open(
            DataFileOptions files,
            PathFields fields,
            DataFile file,
            FilePosition from,
            boolean readsLastLine,
            Marks marks,
            GrowingFiles growing)
            throws IOException {
        TextFile text = TextFile.open(file.location());
        try {
            ContentChecksum known = growing.checksumOf(file, text, from.content());
            ContentChecksum checksum = known != null ? known : verify(text, from.content(), files);
            if (checksum == null) {
                text.close();
                return null;
            }
            var settings = new RecordSettings((RecordFormat) fields.format(), files.charset(), files.maxRecordBytes());
            var reader = new RecordReader(text, settings, from.length(), from.line(), Fingerprint.EMPTY);
            reader.continueChecksum(checksum);
            reader.markWith(marks);
            reader.add(fields);
            if (readsLastLine) {
                reader.assumeSettled();
            }
            return new TextFileReader(files, file, from, reader, readsLastLine, growing);
        } catch (IOException e) {
            text.close();
            throw e;
        }
    }

    /** Returns the checksum of some content if the file still begins with the same lines, and otherwise null. */
    static @Nullable ContentChecksum verify(TextFile text, Content content, DataFileOptions files) throws IOException {
        if (!text.isCompressed() && text.storedBytes() < content.length()) {
            return null;
        }
        ContentChecksum checksum = new ContentChecksum();
        if (content.length() == 0) {
            return checksum;
        }
        TextEncoding encoding = encoding(text, files.charset());
        checksum.advanceTo(text, Math.max(0, content.length() - encoding.unitBytes()));
        // The last character is read separately, because going back in a compressed file would decompress it again.
        byte[] last = characterAt(text, checksum.length(), encoding);
        checksum.update(last, 0, last.length);
        if (!Content.of(checksum).equals(content)) {
            return null;
        }
        if (isLineEnd(last, encoding)) {
            return checksum;
        }
        byte[] next = characterAt(text, content.length(), encoding);
        boolean endsElement = files.format() instanceof JsonLines
                && (encoding.isCharacter(next, ',') || encoding.isCharacter(next, '{'));
        return next.length == 0 || isLineEnd(next, encoding) || endsElement ? checksum : null;
    }

    /** Returns true if an uncompressed file ends within a line. */
    static boolean endsWithinLine(DataFile file, @Nullable Charset charset) throws IOException {
        try (TextFile text = TextFile.open(file.location())) {
            TextEncoding encoding = encoding(text, charset);
            if (text.isCompressed() || file.size() < encoding.unitBytes()) {
                return false;
            }
            return !isLineEnd(characterAt(text, file.size() - encoding.unitBytes(), encoding), encoding);
        }
    }

    /** Returns true if a line of an uncompressed file ends just before a position, which must not be 0. */
    static boolean followsLineEnd(TextFile text, long position, @Nullable Charset charset) throws IOException {
        TextEncoding encoding = encoding(text, charset);
        return isLineEnd(characterAt(text, position - encoding.unitBytes(), encoding), encoding);
    }

    private static TextEncoding encoding(TextFile text, @Nullable Charset charset) throws IOException {
        byte[] head = bytesAt(text, 0, MAX_MARK_BYTES);
        return TextEncoding.detect(head, head.length, false, charset);
    }

    private static byte[] characterAt(TextFile text, long position, TextEncoding encoding) throws IOException {
        return bytesAt(text, position, encoding.unitBytes());
    }

    private static byte[] bytesAt(TextFile text, long position, int maxBytes) throws IOException {
        try {
            return text.before(position + maxBytes, maxBytes);
        } catch (ZipException e) {
            // The damage is reported when the records are read.
            return new byte[0];
        }
    }

    private static boolean isLineEnd(byte[] character, TextEncoding encoding) {
        return encoding.contentEnd(character, 0, character.length) < character.length;
    }

    @Override
    public Result read(SourceOutput output, long maxBytes) throws IOException {
        RecordReader.Result result = read(output, maxBytes, false);
        if (result == RecordReader.Result.MORE) {
            return Result.MORE;
        }
        boolean isComplete = result == RecordReader.Result.END && isComplete();
        if (isComplete) {
            result = read(output, Long.MAX_VALUE, true);
        }
        if (result == RecordReader.Result.CHANGED) {
            return Result.CHANGED;
        }
        if (isComplete && files.format() instanceof JsonLines && !reader.isDamaged()) {
            rejectUnfinishedArray(output);
        }
        isFinished = isComplete || reader.isDamaged() || reader.file().endsAt(reader.position());
        growing.remember(file, reader.file(), reader.runningChecksum());
        return isFinished ? Result.END : Result.UNFINISHED;
    }

    private RecordReader.Result read(SourceOutput output, long maxBytes, boolean isComplete) throws IOException {
        try {
            return reader.read(output, file.name(), maxBytes, isComplete);
        } catch (BadHeader e) {
            reader.rejectLines(e);
            return reader.read(output, file.name(), maxBytes, isComplete);
        }
    }

    /** A writer that has crashed between two elements leaves only valid records. */
    private void rejectUnfinishedArray(SourceOutput output) throws IOException {
        long end = reader.position();
        int count = (int) Math.min(end, BRACKET_BYTES);
        if (JsonElements.beginsArray(bytesAt(reader.file(), 0, count))) {
            byte[] tail = bytesAt(reader.file(), end - count, count);
            if (JsonElements.lacksEndOfArray(tail)) {
                output.reject(
                        file.name(),
                        file.location().toString(),
                        tail,
                        "ends within its array; replace it with a complete copy");
            }
        }
    }

    private boolean isComplete() throws IOException {
        TextFile text = reader.file();
        if (text.isCompressed()) {
            return files.isOnce() || !text.isIncomplete();
        }
        // A file that has grown since it was listed is still being written. A service also reads a copy that has
        // replaced it.
        return readsLastLine && text.storedBytes() == file.size() && (files.isOnce() || !file.hasChanged());
    }

    @Override
    public FilePosition position() {
        return from.advancedTo(new Content(reader.position(), reader.checksum()), reader.line(), isFinished);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
