package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * Holds the configuration of one listener for Kafka clients.
 *
 * @param bind the name of the listener and the address that it binds to; port 0 means any free port
 * @param advertised the address that clients of this listener must connect to. An empty host stands for the
 *     canonical host name of this machine, port 0 for the bound port.
 */
public record ListenerConfig(Endpoint bind, Endpoint advertised) {
    /** Returns a plaintext listener that advertises the address that it binds to. */
    public static ListenerConfig plaintext(String host, int port) {
        Endpoint endpoint = new Endpoint(Listeners.PLAINTEXT, host, port);
        return new ListenerConfig(endpoint, endpoint);
    }

    /** Returns the host for clients. As in Kafka, a listener without one advertises the name of this machine. May block. */
    public String advertisedHost() throws IOException {
        try {
            return advertised.host().isEmpty() ? InetAddress.getLocalHost().getCanonicalHostName() : advertised.host();
        } catch (UnknownHostException e) {
            throw new IOException(
                    "the name of this machine cannot be resolved (" + e.getMessage()
                            + "); set a host in advertised.listeners",
                    e);
        }
    }

    /** Returns the name of the listener, such as PLAINTEXT. It is unique within a broker. */
    public String name() {
        return bind.name();
    }
}
