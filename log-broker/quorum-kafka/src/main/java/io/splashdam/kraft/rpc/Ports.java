package io.splashdam.kraft.rpc;

import io.splashdam.config.Endpoint;
import io.splashdam.shaded.kafka.common.Node;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Finds out whether a process listens on a port. */
public final class Ports {
    private static final int CONNECT_TIMEOUT_MS = 200;

    private Ports() {}

    /** Returns whether the node's machine answers that nothing listens on the port. A silent machine does not. */
    public static boolean isRefused(Node node) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_TIMEOUT_MS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /** Fails if a listener cannot be bound to the address. */
    public static void requireFree(Endpoint address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(
                    address.host().isEmpty()
                            ? new InetSocketAddress(address.port())
                            : new InetSocketAddress(address.host(), address.port()));
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + address.address() + ": " + e.getMessage()
                            + "; choose another address or port, or stop the program that uses it",
                    e);
        }
    }
}
