package io.splashdam.tests.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Base64;

/**
 * Sends any bytes to an HTTP port.
 *
 * @param from the local address of the connections
 * @param headers complete lines
 */
record RawHttp(URI port, String from, String headers) {
    record Response(int status, String body) {}

    RawHttp(String url) {
        this(URI.create(url), "127.0.0.1", "");
    }

    RawHttp from(String address) {
        return new RawHttp(port, address, headers);
    }

    RawHttp with(String header) {
        return new RawHttp(port, from, headers + header + "\r\n");
    }

    RawHttp as(String user, String password) {
        return with(
                "Authorization: Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    /** Returns a request. {@code target} is a method and a path. */
    byte[] request(String target, String body) {
        return (target + " HTTP/1.1\r\n" + (headers.contains("Host:") ? "" : "Host: 127.0.0.1\r\n") + headers
                        + "Connection: close\r\nX-Requested-By: test\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.getBytes(UTF_8).length + "\r\n\r\n" + body)
                .getBytes(UTF_8);
    }

    /** Opens a connection that accepts only a few bytes until it is read. */
    Socket connect() throws IOException {
        var socket = new Socket();
        try {
            socket.setReceiveBufferSize(16 << 10);
            socket.setSoTimeout(60_000);
            socket.bind(new InetSocketAddress(from, 0));
            socket.connect(new InetSocketAddress("127.0.0.1", port.getPort()));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** The status is 0 if the connection was closed without a response. */
    Response send(String target, String body) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(request(target, body));
            String[] parts = new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
            return parts.length < 2
                    ? new Response(0, "")
                    : new Response(Integer.parseInt(parts[0].split(" ", 3)[1]), parts[1]);
        }
    }

    /** Returns the body, and fails unless the response has this status. */
    String expect(int status, String target, String body) throws IOException {
        Response response = send(target, body);
        assertThat(response.status).as(target + ": " + response.body).isEqualTo(status);
        return response.body;
    }
}
