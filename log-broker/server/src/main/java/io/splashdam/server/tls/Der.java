package io.splashdam.server.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Stream;

/** Encodes the ASN.1 values that a certificate consists of (X.690). The JDK can read certificates, but not write them. */
final class Der {
    private static final int FIRST_YEAR_WITH_FOUR_DIGITS = 2050;

    private Der() {}

    static byte[] sequence(byte[]... elements) {
        return value(0x30, elements);
    }

    static byte[] bool(boolean value) {
        return value(0x01, new byte[] {(byte) (value ? 0xff : 0)});
    }

    static byte[] integer(BigInteger value) {
        return value(0x02, value.toByteArray());
    }

    static byte[] bits(int unusedBits, byte... content) {
        return value(0x03, new byte[] {(byte) unusedBits}, content);
    }

    static byte[] octets(byte[] content) {
        return value(0x04, content);
    }

    /** Encodes an object identifier whose content is given in hexadecimal digits. */
    static byte[] identifier(String hex) {
        return value(0x06, HexFormat.of().parseHex(hex));
    }

    static byte[] time(Instant instant) {
        OffsetDateTime time = instant.atOffset(ZoneOffset.UTC);
        boolean isShort = time.getYear() < FIRST_YEAR_WITH_FOUR_DIGITS;
        String text = DateTimeFormatter.ofPattern(isShort ? "uuMMddHHmmss'Z'" : "uuuuMMddHHmmss'Z'", Locale.ROOT)
                .format(time);
        return value(isShort ? 0x17 : 0x18, text.getBytes(StandardCharsets.US_ASCII));
    }

    static byte[] implicit(int number, byte[] content) {
        return value(0x80 | number, content);
    }

    static byte[] explicit(int number, byte[] element) {
        return value(0xa0 | number, element);
    }

    private static byte[] value(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < 0x80) {
            out.write(length);
        } else {
            int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
            out.write(0x80 | lengthBytes);
            for (int i = lengthBytes - 1; i >= 0; i--) {
                out.write(length >>> (i * Byte.SIZE));
            }
        }
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
