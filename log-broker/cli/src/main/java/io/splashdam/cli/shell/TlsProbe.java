package io.splashdam.cli.shell;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;

/**
 * Finds out whether a port requires TLS. A Kafka client without TLS would take the server's alert for the length of a
 * response, allocate 350 MB, and retry until its timeout.
 */
final class TlsProbe {
    /** An ApiVersions request of version 0 without a client id. */
    private static final byte[] REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, -1, -1};

    private static final int ALERT = 0x15;
    private static final int TIMEOUT_MS = 1_000;

    private TlsProbe() {}

    static boolean isAnsweredWithAlert(Socket socket) {
        try {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(REQUEST);
            return new BufferedInputStream(socket.getInputStream()).read() == ALERT;
        } catch (IOException reportedByTheClient) {
            return false;
        }
    }
}
