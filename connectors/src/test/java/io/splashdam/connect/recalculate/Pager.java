package io.splashdam.connect.recalculate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Receives the requests of {@code HttpSink.single}. A request that is repeated with its id counts once. Thread-safe. */
final class Pager implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, String> byId = new ConcurrentHashMap<>();
    private final LongAdder requests = new LongAdder();
    private volatile int status = 200;

    Pager() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::receive);
        server.start();
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            int answer = status;
            if (answer == 200) {
                requests.increment();
                byId.put(exchange.getRequestHeaders().getFirst("Idempotency-Key") + " " + body, body);
            }
            exchange.sendResponseHeaders(answer, -1);
        }
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/alerts");
    }

    void answerWith(int code) {
        status = code;
    }

    /** Returns the number of accepted requests, including the repeated ones. */
    long requests() {
        return requests.sum();
    }

    /** Returns the accepted bodies, sorted. */
    List<String> received() {
        return byId.values().stream().sorted().toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
