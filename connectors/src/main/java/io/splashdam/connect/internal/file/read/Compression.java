package io.splashdam.connect.internal.file.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** Lists the compressions of text files, with the bytes with which their files begin. */
enum Compression {
    GZIP("1f8b08.*"),
    /** A file of pzstd begins with a skippable frame. */
    ZSTD("28b52ffd|5.2a4d18"),
    ZIP("504b0304");

    private static final int BUFFER_BYTES = 64 << 10;

    /** A regular expression for the first four bytes, in hexadecimal digits. */
    private final String magic;

    Compression(String magic) {
        this.magic = magic;
    }

    /** Reads the beginning of a file that has just been opened. Returns null if the file is not compressed. */
    static @Nullable Compression of(SeekableByteChannel channel) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(4);
        while (head.hasRemaining() && channel.read(head) > 0) {
            // Continue until the buffer is full or the file ends.
        }
        String hex = HexFormat.of().formatHex(head.array(), 0, head.position());
        return Arrays.stream(values())
                .filter(each -> hex.matches(each.magic))
                .findFirst()
                .orElse(null);
    }

    InputStream decompress(InputStream stored) throws IOException {
        return switch (this) {
            case GZIP -> new GZIPInputStream(stored, BUFFER_BYTES);
            case ZSTD -> new ZstdInputStreamNoFinalizer(stored);
            case ZIP -> new OnlyFile(new BufferedInputStream(stored, BUFFER_BYTES));
        };
    }

    /** Thrown for an intact archive that is not one file of text. */
    static final class UnreadableArchive extends ZipException {
        private static final long serialVersionUID = 1L;

        UnreadableArchive(String reason) {
            super(reason);
        }
    }

    /** Reads the file in a zip archive, and fails at its end if another file follows. */
    private static final class OnlyFile extends ZipInputStream {
        private static final String FILES_OF_MACOS = "__MACOSX/.*|(.*/)?\\.DS_Store";

        /** Matches the names with which the archives of Excel and OpenDocument begin. */
        private static final String FILES_OF_WORKBOOKS =
                "\\[Content_Types]\\.xml|(xl|_rels|docProps)/.*(xml|rels)|mimetype";

        private boolean isInFile;
        private boolean hasOtherFile;

        OnlyFile(InputStream stored) throws IOException {
            // Only names of ASCII are compared, and any bytes are valid in this charset.
            super(stored, ISO_8859_1);
            if (!findFile()) {
                close();
                throw new EOFException();
            }
            isInFile = true;
        }

        private boolean findFile() throws IOException {
            ZipEntry entry = getNextEntry();
            while (entry != null && (entry.isDirectory() || entry.getName().matches(FILES_OF_MACOS))) {
                entry = getNextEntry();
            }
            if (entry != null && entry.getName().matches(FILES_OF_WORKBOOKS)) {
                throw new UnreadableArchive(Reasons.WORKBOOK);
            }
            return entry != null;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int count = hasOtherFile ? -1 : super.read(bytes, from, length);
            if (count < 0 && isInFile) {
                isInFile = false;
                hasOtherFile = findFile();
            }
            if (hasOtherFile) {
                throw new UnreadableArchive(
                        "has several files, but a zip archive must have exactly one file; unpack it");
            }
            return count;
        }
    }
}
