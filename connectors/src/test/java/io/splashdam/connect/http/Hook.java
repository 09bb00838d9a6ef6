package io.splashdam.connect.http;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.streams.embedded.TopicReader;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.serialization.Serdes;

/** Sends requests to the source {@code orders} on a local port. A response is its status, a space and its body. */
public record Hook(int port) {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public static Hook onFreePort() {
        return new Hook(FreePorts.next());
    }

    /** Returns the keys of the committed records of the topic {@code orders}. */
    public static List<String> keys(Splashdam log) {
        List<String> keys = new ArrayList<>();
        TopicReader.forEach(log, "orders", Serdes.String(), Serdes.String(), (key, value) -> keys.add(key));
        return keys;
    }

    /** Returns the committed records of the topic {@code orders}, each as its key, a space and its value. */
    static List<String> records(Splashdam log) {
        List<String> records = new ArrayList<>();
        TopicReader.forEach(
                log, "orders", Serdes.String(), Serdes.String(), (key, value) -> records.add(key + " " + value));
        return records;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public String url() {
        return "http://" + address() + "/sources/orders";
    }

    /** @param headers names and values in turn */
    public String post(String body, String... headers) {
        return send(body, headers).join();
    }

    public String post(byte[] body, String... headers) {
        return send(body, headers).join();
    }

    public CompletableFuture<String> send(String body, String... headers) {
        return send(body.getBytes(StandardCharsets.UTF_8), headers);
    }

    private CompletableFuture<String> send(byte[] body, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(url())).POST(HttpRequest.BodyPublishers.ofByteArray(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return response(request);
    }

    private static CompletableFuture<String> response(HttpRequest.Builder request) {
        return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response ->
                        response.statusCode() + " " + response.body().strip());
    }

    /** Returns the response to a GET request for any page of the port. */
    public String get(String path, String... headers) {
        var request = HttpRequest.newBuilder(URI.create("http://" + address() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return response(request).join();
    }

    /** Sends the lines of a head that Java's client would refuse, and returns the whole response. */
    public String raw(String body, String... head) throws IOException {
        try (var socket = new Socket("127.0.0.1", port)) {
            String request = String.join("\r\n", head) + "\r\nConnection: close\r\nContent-Length: " + body.length()
                    + "\r\n\r\n" + body;
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
