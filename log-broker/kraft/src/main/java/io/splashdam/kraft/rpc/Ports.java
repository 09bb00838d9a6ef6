package io.splashdam.kraft.rpc;

import io.splashdam.broker.config.setting.Endpoint;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.apache.kafka.common.Node;

/** Finds out whether a process listens on a port. */
public final class Ports {
    private static final int CONNECT_TIMEOUT_MS = 200;

    private Ports() {}

    /** Describes the result of an attempt to connect, from the most to the least likely to be a running process. */
    public enum State {
        /** A process listens on the port. */
        OPEN,
        /** The machine does not answer, or cannot be found. */
        SILENT,
        /** The machine answers that nothing listens on the port. */
        REFUSED
    }

    /** Connects to a node, and closes the connection again. */
    public static State probe(Node node) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_TIMEOUT_MS);
            return State.OPEN;
        } catch (IOException e) {
            return e instanceof ConnectException ? State.REFUSED : State.SILENT;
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
