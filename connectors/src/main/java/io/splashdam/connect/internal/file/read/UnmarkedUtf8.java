package io.splashdam.connect.internal.file.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Finds the text that has two readings: in the configured charset of single bytes, and in UTF-8. Such a charset accepts almost
 * all bytes, so {@code Möbel} in UTF-8 would become {@code MÃ¶bel}. One line can be valid UTF-8 by chance, so the whole file has
 * to be valid too. Owned by one thread.
 */
final class UnmarkedUtf8 {
    private static final int PIECE_BYTES = 64 << 10;

    private final TextFile file;

    /** True if the file is known to have only one reading. */
    private boolean isUnambiguous;

    private boolean hasReadFile;

    UnmarkedUtf8(TextFile file) {
        this.file = file;
    }

    /** Returns why a record is ambiguous, or null if it is not. The first such record makes it read the whole file. */
    @Nullable
    String ambiguityOf(TextEncoding text, byte[] record) throws IOException {
        Charset charset = text.charset();
        if (charset == null || isUnambiguous || isAscii(record)) {
            return null;
        }
        isUnambiguous = !hasSingleBytes(charset) || !isUtf8(record) || (!hasReadFile && !isFileUtf8());
        return isUnambiguous
                ? null
                : "the file is valid UTF-8, but charset=" + charset.name() + " would give other characters; save the"
                        + " file as UTF-8 with a byte order mark, which overrides the charset, or remove charset"
                        + PipelineRemedies.inJava("withCharset") + " if all files are UTF-8";
    }

    private static boolean isAscii(byte[] bytes) {
        for (byte each : bytes) {
            if (each < 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasSingleBytes(Charset charset) {
        return charset.canEncode() && charset.newEncoder().maxBytesPerChar() == 1;
    }

    private static boolean isUtf8(byte[] record) {
        return !UTF_8.newDecoder()
                .decode(ByteBuffer.wrap(record), CharBuffer.allocate(record.length), true)
                .isError();
    }

    /** The last character may be incomplete, because the file may be growing. */
    private boolean isFileUtf8() throws IOException {
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer bytes = ByteBuffer.allocate(PIECE_BYTES);
        CharBuffer chars = CharBuffer.allocate(PIECE_BYTES);
        long position = 0;
        for (int read; (read = file.read(bytes, position)) > 0; position += read) {
            if (decoder.decode(bytes.flip(), chars.clear(), false).isError()) {
                return false;
            }
            bytes.compact();
        }
        hasReadFile = true;
        return true;
    }
}
