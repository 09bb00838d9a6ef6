package io.splashdam.broker.config.setting;

import java.util.Locale;

/**
 * Describes the name and address of a listener.
 *
 * @param name the name of the listener, such as PLAINTEXT
 * @param host a host name or IP address, IPv6 addresses without brackets; empty for all addresses of this machine
 * @param port the port, or 0 for any free port
 */
public record Endpoint(String name, String host, int port) {
    /** Parses {@code NAME://HOST:PORT}. */
    public static Endpoint parse(String key, String text) {
        int scheme = text.indexOf("://");
        int colon = text.lastIndexOf(':');
        if (scheme <= 0 || colon <= scheme) {
            throw new ConfigException(key, text, "expected NAME://HOST:PORT, such as PLAINTEXT://127.0.0.1:9092");
        }
        String host = text.substring(scheme + 3, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        } else if (host.indexOf(':') >= 0) {
            throw new ConfigException(key, text, "put the IPv6 address in brackets, such as PLAINTEXT://[::1]:9092");
        }
        return new Endpoint(
                text.substring(0, scheme).toUpperCase(Locale.ROOT), host, port(key, text, text.substring(colon + 1)));
    }

    private static int port(String key, String text, String digits) {
        Long port = Unit.NONE.parse(digits);
        if (port == null || port < 0 || port > 65_535) {
            throw new ConfigException(key, text, "expected a port from 0 (any that is free) to 65535");
        }
        return port.intValue();
    }

    /** Returns whether the host is a wildcard address. Listeners can bind to it, but clients cannot connect to it. */
    public boolean isEveryAddress() {
        return host.isEmpty() || host.equals("0.0.0.0") || host.equals("::") || host.equals("0:0:0:0:0:0:0:0");
    }

    /** Returns whether a host is written as an address of the loopback interface. Does not look up names. */
    public static boolean isLoopback(String host) {
        return host.matches("localhost|127(\\.\\d+){3}|::1|\\[::1]");
    }

    /** Returns {@code HOST:PORT}. */
    public String address() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public String toString() {
        return name + "://" + address();
    }
}
