package io.splashdam.broker.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes small text files whose last line is {@code checksum=} and the CRC-32C of the lines before it. */
public final class CheckedText {
    public static final String KEY = "checksum=";

    private CheckedText() {}

    /** Returns the content of a file with these lines. */
    public static ByteBuffer encode(String lines) {
        CRC32C crc = new CRC32C();
        crc.update(lines.getBytes(UTF_8));
        return ByteBuffer.wrap((lines + KEY + Long.toHexString(crc.getValue()) + '\n').getBytes(UTF_8));
    }

    /** Returns the lines before the checksum, or null if it does not match. */
    public static @Nullable String decode(ByteBuffer content) {
        String text = UTF_8.decode(content.duplicate()).toString();
        String lines = text.substring(0, Math.max(0, text.lastIndexOf(KEY)));
        return encode(lines).equals(content) ? lines : null;
    }
}
