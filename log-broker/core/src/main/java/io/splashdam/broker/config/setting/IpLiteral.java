package io.splashdam.broker.config.setting;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses IP addresses without asking a name server. */
public final class IpLiteral {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern V4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern V6 = Pattern.compile("\\p{XDigit}{0,4}:[\\p{XDigit}:.]{1,44}");

    private IpLiteral() {}

    /** Returns the address, or null if the text is neither an IPv4 nor an IPv6 address. */
    @SuppressWarnings("AddressSelection")
    public static @Nullable InetAddress parse(String text) {
        try {
            if (V4.matcher(text).matches()) {
                return InetAddress.getByName(text);
            }
            return V6.matcher(text).matches() ? InetAddress.getByName("[" + text + "]") : null;
        } catch (UnknownHostException e) {
            return null;
        }
    }
}
