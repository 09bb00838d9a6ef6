package io.splashdam.connect.internal.parse;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** Decodes text strictly: invalid bytes are reported with their position instead of being replaced. */
public final class StrictText {
    /** Java decodes invalid bytes to this character, which may also occur in valid text. */
    private static final char REPLACEMENT = '\uFFFD';

    private StrictText() {}

    public static <E extends Exception> String decodeUtf8(byte[] bytes, Function<String, E> failure) throws E {
        return decode(bytes, StandardCharsets.UTF_8, failure);
    }

    public static <E extends Exception> String decode(byte[] bytes, Charset charset, Function<String, E> failure)
            throws E {
        // The String constructor is faster than a decoder (StrictTextBenchmark).
        String text = new String(bytes, charset);
        return text.indexOf(REPLACEMENT) < 0 ? text : decodeStrictly(bytes, charset, failure);
    }

    private static <E extends Exception> String decodeStrictly(
            byte[] bytes, Charset charset, Function<String, E> failure) throws E {
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate((int) (bytes.length * (double) decoder.maxCharsPerByte()) + 1);
        CoderResult result = decoder.decode(in, out, true);
        if (result.isError()) {
            throw failure.apply("byte " + (in.position() + 1) + " of the record is not " + charset.name() + " (0x"
                    + Integer.toHexString(bytes[in.position()] & 0xff) + ")");
        }
        return out.flip().toString();
    }
}
