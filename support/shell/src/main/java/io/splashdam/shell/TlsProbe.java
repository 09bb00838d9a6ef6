package io.splashdam.shell;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;

/**
 * Finds out whether a port requires TLS. A Kafka client without TLS would retry until its timeout, or take the server's alert
 * for the length of a response and allocate 350 MB.
 */
final class TlsProbe {
    /** An ApiVersions request of version 0 without a client id. */
    private static final byte[] REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, -1, -1};

    /** A TLS record with an empty ClientHello, which is invalid. */
    private static final byte[] EMPTY_HELLO = {0x16, 3, 3, 0, 4, 1, 0, 0, 0};

    private static final int ALERT = 0x15;
    private static final int CLOSED = -1;
    private static final int TIMEOUT_MS = 1_000;

    private TlsProbe() {}

    static boolean requiresTls(Socket connected) {
        try (var second = new Socket()) {
            int answer = firstByteAfter(REQUEST, connected);
            if (answer == CLOSED) {
                second.connect(connected.getRemoteSocketAddress(), TIMEOUT_MS);
                answer = firstByteAfter(EMPTY_HELLO, second);
            }
            return answer == ALERT;
        } catch (IOException reportedByTheClient) {
            return false;
        }
    }

    private static int firstByteAfter(byte[] request, Socket socket) throws IOException {
        socket.setSoTimeout(TIMEOUT_MS);
        socket.getOutputStream().write(request);
        return new BufferedInputStream(socket.getInputStream()).read();
    }
}
