package io.splashdam.shell;

import java.util.ArrayList;
import java.util.List;

/** A host and port as the user or the broker wrote them. The host name is not resolved. */
public record Address(String host, int port) {
    /** Parses addresses separated by commas, each in the form {@code HOST:PORT} or {@code [::1]:PORT}. */
    public static List<Address> parse(String bootstrap) {
        var addresses = new ArrayList<Address>();
        for (String text : bootstrap.split(",", -1)) {
            String address = text.strip();
            int colon = address.lastIndexOf(':');
            String port = address.substring(colon + 1);
            if (colon < 1
                    || !port.matches("\\d{1,5}")
                    || Integer.parseInt(port) < 1
                    || Integer.parseInt(port) > 65_535) {
                throw CommandFailure.usage(
                        "'" + address + "' is not an address", "write the broker's address as HOST:PORT");
            }
            addresses.add(new Address(address.substring(0, colon).replaceAll("^\\[|]$", ""), Integer.parseInt(port)));
        }
        return addresses;
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
