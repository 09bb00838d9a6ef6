package io.splashdam.perf.compare.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.perf.load.LoadFailure;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends requests one after the other, on a connection that stays open. Only the time of the server is counted. */
final class HttpLoad {
    static final String HOST = "127.0.0.1";

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private HttpLoad() {}

    /** @param body null for a GET request */
    record Request(String path, @Nullable String body) {}

    /** Returns the JSON of the response for a path and a body. */
    interface Responder {
        String respond(String path, String body) throws IOException;
    }

    /** Returns a summary of the responses. */
    static Checksum send(List<Request> requests, int port, CpuClock clock) throws IOException, LoadFailure {
        Checksum responses = Checksum.NONE;
        clock.start();
        clock.add(THREADS.getCurrentThreadCpuTime());
        for (Request request : requests) {
            responses = responses.plus(send(request, port).strip());
        }
        clock.add(-THREADS.getCurrentThreadCpuTime());
        clock.stop();
        return responses;
    }

    private static String send(Request request, int port) throws IOException, LoadFailure {
        var address = URI.create("http://" + HOST + ":" + port + request.path);
        var connection = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        if (request.body != null) {
            connection.setDoOutput(true);
            connection.getOutputStream().write(request.body.getBytes(UTF_8));
        }
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new LoadFailure(request.path + " has the status " + connection.getResponseCode(), null);
        }
        try (var in = connection.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** Does the same with the JDK's server. */
    static Checksum send(List<Request> requests, Responder responder, CpuClock clock) throws IOException, LoadFailure {
        // Otherwise each response would wait for a delayed acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName(HOST), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                byte[] response = responder
                        .respond(exchange.getRequestURI().getPath(), body)
                        .getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, response.length);
                exchange.getResponseBody().write(response);
            }
        });
        server.start();
        try {
            return send(requests, server.getAddress().getPort(), clock);
        } finally {
            server.stop(0);
        }
    }
}
