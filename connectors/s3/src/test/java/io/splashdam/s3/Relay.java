package io.splashdam.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Passes HTTP requests on to a server, and lets a test count, hold and refuse them. Thread-safe. */
public final class Relay implements AutoCloseable {
    /** Decides about a request that has been received completely. It may block, as a slow network does. */
    public interface Gate {
        int PASS = 0;
        int DISCONNECT = -1;

        /** Returns {@link #PASS}, {@link #DISCONNECT} or the status of a refusal. The argument is, for example, {@code GET /bucket/key}. */
        int decide(String request);
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int serverPort;
    private final List<String> requests = new ArrayList<>();
    private volatile Gate gate = any -> Gate.PASS;

    Relay(int serverPort) throws IOException {
        this.serverPort = serverPort;
        inBackground(() -> {
            while (true) {
                Socket client = listener.accept();
                inBackground(() -> serve(client));
            }
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        // A socket has been closed.
                    }
                },
                "s3-relay");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return listener.getLocalPort();
    }

    public void setGate(Gate next) {
        gate = next;
    }

    /** While the server is unavailable, each request loses its connection. This also removes another gate. */
    public void setAvailable(boolean isAvailable) {
        gate = any -> isAvailable ? Gate.PASS : Gate.DISCONNECT;
    }

    /** Returns the requests since the last call. */
    public synchronized List<String> takeRequests() {
        List<String> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    private synchronized void add(String request) {
        requests.add(request);
    }

    private void serve(Socket client) throws IOException {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            inBackground(() -> {
                try (client) {
                    server.getInputStream().transferTo(client.getOutputStream());
                }
            });
            InputStream in = new BufferedInputStream(client.getInputStream());
            while (forward(in, client, server)) {
                // A connection serves several requests.
            }
        }
    }

    private boolean forward(InputStream in, Socket client, Socket server) throws IOException {
        String head = head(in);
        byte[] body = in.readNBytes(head.lines()
                .filter(line -> line.toLowerCase(Locale.ROOT).startsWith("content-length:"))
                .mapToInt(line ->
                        Integer.parseInt(line.substring(line.indexOf(':') + 1).strip()))
                .sum());
        String request = head.substring(0, head.indexOf(" HTTP/"));
        add(request);
        int decision = gate.decide(request);
        if (decision == Gate.PASS) {
            server.getOutputStream().write(head.getBytes(UTF_8));
            server.getOutputStream().write(body);
        } else if (decision != Gate.DISCONNECT) {
            client.getOutputStream()
                    .write(("HTTP/1.1 " + decision + " Refused\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
                            .getBytes(UTF_8));
        }
        return decision == Gate.PASS;
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
