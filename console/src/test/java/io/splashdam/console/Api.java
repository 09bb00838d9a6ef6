package io.splashdam.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.console.http.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Calls the JSON API of a console over a socket, which allows any header. */
public record Api(URI console, Map<String, String> headers) {
    /** Holds a response. */
    public record Response(int status, String head, String body) {
        /** Returns the body, and fails unless the status is 200. */
        public JsonNode json() {
            assertThat(status).as(body).isEqualTo(200);
            return Json.read(body, JsonNode.class);
        }

        /** Returns the sentence of a refusal, and fails unless it has this status. */
        public String error(int expectedStatus) {
            assertThat(status).as(body).isEqualTo(expectedStatus);
            return Json.read(body, JsonNode.class).get("error").asString();
        }
    }

    public Api(URI console) {
        this(console, Map.of("Host", console.getAuthority(), "X-Requested-By", "test"));
    }

    /** Returns a client that sends another header. */
    public Api with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return new Api(console, all);
    }

    /** Returns a client that logs in. */
    public Api as(String user, String password) {
        return with(
                "Authorization",
                "Basic "
                        + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8)));
    }

    /** Requests a path below {@code /api/}. */
    public Response get(String path) {
        return send("GET /api/" + path, "");
    }

    /** Sends a string as it is, and anything else as JSON. */
    public Response post(String path, Object body) {
        return send("POST /api/" + path, body instanceof String text ? text : Json.write(body));
    }

    /** Sends a request that begins with a method and a path. */
    public Response send(String request, String body) {
        StringBuilder text = new StringBuilder(request + " HTTP/1.1\r\nConnection: close\r\nContent-Length: "
                + body.getBytes(StandardCharsets.UTF_8).length + "\r\n");
        headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
        try (Socket socket = new Socket(console.getHost(), console.getPort())) {
            socket.getOutputStream().write((text + "\r\n" + body).getBytes(StandardCharsets.UTF_8));
            String[] parts =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split("\r\n\r\n", 2);
            assertThat(parts).as("the response to " + request).hasSize(2);
            return new Response(Integer.parseInt(parts[0].split(" ", 3)[1]), parts[0], parts[1]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
