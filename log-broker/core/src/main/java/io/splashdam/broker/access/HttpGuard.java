package io.splashdam.broker.access;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.setting.IpLiteral;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides for every HTTP port whether a request is served (docs/internals/design/security.md). A port first calls
 * {@link #checkSite}, which keeps web pages out, and then {@link #checkLogin}. Thread-safe.
 *
 * @param setting the setting with which users add host names, for messages
 * @param hostNames the names of the port, besides IP addresses, localhost and the name of this machine
 */
public record HttpGuard(String setting, List<String> hostNames) {
    /** The status that requires the header {@code WWW-Authenticate}. */
    public static final int UNAUTHORIZED = 401;

    /** The value of the header {@code WWW-Authenticate}. */
    public static final String CHALLENGE = "Basic realm=\"splashdam\", charset=\"UTF-8\"";

    private static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE = 503;
    private static final String BASIC = "Basic ";
    private static final String BEARER = "Bearer ";
    private static final Pattern PORT_AND_BRACKETS = Pattern.compile("^\\[|]?:\\d*$|]$");
    private static final List<String> PROXY_HEADERS = List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

    /** Holds the HTTP status and the reason of a refusal. */
    public record Refusal(int status, String message) {}

    /** Looks the names up at their first use, because a name server may take seconds. */
    private static final class Machine {
        static final List<String> NAMES = names();

        private static List<String> names() {
            try {
                InetAddress own = InetAddress.getLocalHost();
                return List.of(own.getHostName(), own.getCanonicalHostName());
            } catch (UnknownHostException e) {
                return List.of();
            }
        }
    }

    /** Returns the guard of a broker's console, which also knows the hosts of the listeners. */
    public static HttpGuard of(BrokerConfig config) {
        return new HttpGuard("console.host.names", config.console().hostNames())
                .withHosts(config.network().listeners().stream()
                        .flatMap(each ->
                                Stream.of(each.bind().host(), each.advertised().host()))
                        .toList());
    }

    /** Returns a guard that also accepts these hosts. They may have a port. */
    public HttpGuard withHosts(List<String> hosts) {
        return new HttpGuard(
                setting,
                Stream.concat(hostNames.stream(), hosts.stream())
                        .map(HttpGuard::nameOf)
                        .filter(name -> !name.isEmpty())
                        .toList());
    }

    /**
     * Returns null unless the request may come from a page of another web site.
     *
     * @param headers returns the value of a header, or null
     * @param mayBeLinked true if other sites may link to the resource. They still cannot read it
     */
    public @Nullable Refusal checkSite(Function<String, @Nullable String> headers, boolean mayBeLinked) {
        String host = headers.apply("Host");
        // A web site can let its own name resolve to this machine (DNS rebinding). The browser then sends that name.
        if (host != null && !isKnown(nameOf(host))) {
            return new Refusal(
                    FORBIDDEN,
                    "This port is not known as '" + nameOf(host) + "'; use its IP address, or add this name to "
                            + setting);
        }
        return checkOrigin(headers, mayBeLinked);
    }

    /** Checks a request like {@link #checkSite}, but accepts any host name. */
    public static @Nullable Refusal checkOrigin(Function<String, @Nullable String> headers, boolean mayBeLinked) {
        String host = headers.apply("Host");
        String origin = headers.apply("Origin");
        boolean isForeign = (origin != null
                        && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(host))
                || (!mayBeLinked
                        && String.valueOf(headers.apply("Sec-Fetch-Site")).endsWith("-site"));
        return isForeign ? new Refusal(FORBIDDEN, "Requests of other web sites are refused") : null;
    }

    private boolean isKnown(String name) {
        return name.equalsIgnoreCase("localhost")
                || IpLiteral.parse(name) != null
                || hostNames.stream().anyMatch(name::equalsIgnoreCase)
                || Machine.NAMES.stream().anyMatch(name::equalsIgnoreCase);
    }

    private static String nameOf(String host) {
        return PORT_AND_BRACKETS.matcher(host).replaceAll("");
    }

    /** Returns true if a request was sent on this machine to a loopback address, and not through a proxy. */
    public static boolean isLocal(Function<String, @Nullable String> headers, InetAddress peer) {
        String name = nameOf(Objects.requireNonNullElse(headers.apply("Host"), "localhost"));
        InetAddress literal = IpLiteral.parse(name);
        return peer.isLoopbackAddress()
                && (literal == null
                        ? name.equalsIgnoreCase("localhost")
                        : literal.isLoopbackAddress() || literal.isAnyLocalAddress())
                && PROXY_HEADERS.stream().allMatch(header -> headers.apply(header) == null);
    }

    /**
     * Returns null if the users include the sender, who logs in with Basic authentication (RFC 7617). May block for seconds.
     *
     * @param permission names what the users have, for messages
     */
    public static @Nullable Refusal checkLogin(
            HttpUsers users,
            String permission,
            Function<String, @Nullable String> headers,
            InetAddress peer,
            boolean isTls) {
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

    /** Returns the token in the header {@code Authorization} (RFC 6750), or null. */
    public static @Nullable String bearerToken(@Nullable String header) {
        return header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? header.substring(BEARER.length()).strip()
                : null;
    }

    /** Compares a text with a token, in a time that depends only on the length of the text. */
    public static boolean isToken(String given, String token) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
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
