package io.splashdam.broker.access;

import io.splashdam.broker.config.IpLiteral;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an HTTP request is served: Basic authentication (RFC 7617), and protection from web pages. Thread-safe.
 *
 * @param permission names what the endpoint requires, for messages
 * @param loopbackName the host name under which the endpoint listens on loopback, or null if other machines can reach it
 */
public record HttpGuard(
        HttpUsers users, String permission, @Nullable String loopbackName) {
    /** The status that requires the header {@code WWW-Authenticate}. */
    public static final int UNAUTHORIZED = 401;

    /** The value of the header {@code WWW-Authenticate}. */
    public static final String CHALLENGE = "Basic realm=\"splashdam\", charset=\"UTF-8\"";

    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;
    private static final String BASIC = "Basic ";

    /** Holds the HTTP status and the reason of a refusal. */
    public record Refusal(int status, String message) {}

    /**
     * Returns null if the request may be served. May block for seconds.
     *
     * @param headers returns the value of a header, or null
     */
    public @Nullable Refusal check(Function<String, @Nullable String> headers, InetAddress peer, boolean isTls) {
        String host = headers.apply("Host");
        String origin = headers.apply("Origin");
        if (origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(host)) {
            return new Refusal(FORBIDDEN, "Requests of other web sites are refused");
        }
        if (loopbackName != null && host != null && !isOwnName(host)) {
            return new Refusal(
                    FORBIDDEN, "This endpoint is only for its own machine; use localhost or an IP address as its host");
        }
        if (!users.isSecured()) {
            return null;
        }
        boolean isPrivate = isTls || peer.isLoopbackAddress();
        return switch (users.check(isPrivate ? login(headers.apply("Authorization")) : null, peer)) {
            case ALLOWED -> null;
            case UNKNOWN_USER ->
                isPrivate
                        ? new Refusal(UNAUTHORIZED, "Log in with the name and password of a user of the broker")
                        : new Refusal(
                                FORBIDDEN,
                                "This requires a login, which is only accepted over https or from this machine");
            case DENIED -> new Refusal(FORBIDDEN, "Not authorized: this requires " + permission);
            case UNAVAILABLE -> new Refusal(UNAVAILABLE, "The login cannot be checked at present; try again");
        };
    }

    /** A web site can let its own name resolve to 127.0.0.1 (DNS rebinding), but the browser then sends that name. */
    private boolean isOwnName(String host) {
        String name = host.replaceFirst(":\\d*$", "").replaceAll("^\\[|]$", "");
        return name.equalsIgnoreCase("localhost")
                || name.equalsIgnoreCase(loopbackName)
                || IpLiteral.parse(name) != null;
    }

    /** Returns the login in the header {@code Authorization}, or null. */
    public static HttpUsers.@Nullable Login login(@Nullable String header) {
        if (header == null || !header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        try {
            String text = new String(
                    Base64.getDecoder().decode(header.substring(BASIC.length()).strip()), StandardCharsets.UTF_8);
            int colon = text.indexOf(':');
            return colon < 1 || colon == text.length() - 1 || text.chars().anyMatch(Character::isISOControl)
                    ? null
                    : new HttpUsers.Login(text.substring(0, colon), text.substring(colon + 1));
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }
}
