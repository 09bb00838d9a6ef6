package io.splashdam.streams.state;

import java.util.Objects;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Holds the address at which an instance can be queried: the value of its {@code application.server}. Immutable. */
public class HostInfo {
    private final String host;
    private final int port;

    /** Creates an address. */
    public HostInfo(String host, int port) {
        this.host = host;
        this.port = port;
    }

    /** Returns the address of an instance that has none. */
    public static HostInfo unavailable() {
        return new HostInfo("unavailable", -1);
    }

    /**
     * Parses {@code host:port}, which may begin with a protocol. Returns null if the text is null or blank.
     *
     * @throws ConfigException if the text has another form
     */
    public static @Nullable HostInfo buildFromEndpoint(@Nullable String endPoint) {
        if (endPoint == null || endPoint.isBlank()) {
            return null;
        }
        String text = endPoint.replaceFirst("^[a-zA-Z][a-zA-Z0-9+.-]*://", "");
        int colon = text.lastIndexOf(':');
        try {
            return new HostInfo(
                    text.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", ""),
                    Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new ConfigException("application.server", endPoint, "expected host:port");
        }
    }

    /** Returns the name or IP address of the host. */
    public String host() {
        return host;
    }

    /** Returns the port. */
    public int port() {
        return port;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HostInfo that && Objects.equals(host, that.host) && port == that.port;
    }

    @Override
    public int hashCode() {
        return Objects.hash(host, port);
    }

    @Override
    public String toString() {
        return "HostInfo{host='" + host + "', port=" + port + "}";
    }
}
