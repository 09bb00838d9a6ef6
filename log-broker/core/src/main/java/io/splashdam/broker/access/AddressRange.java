package io.splashdam.broker.access;

import io.splashdam.broker.config.setting.IpLiteral;
import java.net.InetAddress;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Represents the IP addresses that begin with the same {@code bits} as {@code first}. */
public record AddressRange(InetAddress first, int bits) {
    /** Parses one address or a range such as {@code 10.0.0.0/8}. Returns null for any other text. */
    public static @Nullable AddressRange parse(String text) {
        int slash = text.indexOf('/');
        InetAddress first = IpLiteral.parse(slash < 0 ? text : text.substring(0, slash));
        if (first == null || (slash >= 0 && !text.substring(slash + 1).matches("\\d{1,3}"))) {
            return null;
        }
        int allBits = first.getAddress().length * Byte.SIZE;
        int bits = slash < 0 ? allBits : Integer.parseInt(text.substring(slash + 1));
        return bits > allBits ? null : new AddressRange(first, bits);
    }

    boolean contains(InetAddress address) {
        byte[] expected = first.getAddress();
        byte[] actual = address.getAddress();
        if (expected.length != actual.length) {
            return false;
        }
        int at = Arrays.mismatch(expected, actual);
        return at < 0 || at * Byte.SIZE + Integer.numberOfLeadingZeros((expected[at] ^ actual[at]) << 24) >= bits;
    }
}
