package io.splashdam.connect.kill;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs an unreliable HTTP server: {@code Receiver FILE SEED}. One request in ten is rejected, disconnected, partly accepted,
 * or accepted without a response. Each accepted record is a line {@code ID TAB VALUE} in FILE.
 */
final class Receiver {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final CountDownLatch NEVER = new CountDownLatch(1);

    private record Document(String id, String value) {}

    private final PrintStream taken;
    private final Random random;

    private Receiver(PrintStream taken, Random random) {
        this.taken = taken;
        this.random = random;
    }

    public static void main(String[] args) throws IOException {
        PrintStream taken =
                new PrintStream(new FileOutputStream(Path.of(args[0]).toFile(), true), true, StandardCharsets.UTF_8);
        Receiver receiver = new Receiver(taken, new Random(Long.parseLong(args[1])));
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", receiver::handle);
        server.start();
        System.out.println(server.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
        List<Document> documents = documents(exchange);
        int mood;
        synchronized (this) {
            boolean isBulk = documents.size() > 1;
            mood = random.nextInt(60);
            // A single record cannot be partly accepted.
            mood = mood == 2 && !isBulk ? 3 : mood;
            int count = mood == 0 || mood == 1 ? 0 : mood == 2 ? documents.size() / 2 : documents.size();
            for (Document document : documents.subList(0, count)) {
                taken.println(document.id() + "\t" + document.value());
            }
        }
        switch (mood) {
            case 0 -> {
                exchange.getResponseHeaders().set("Retry-After", "0");
                answer(exchange, 429, "too much");
            }
            case 1 -> answer(exchange, 503, "not now");
            case 2 -> answer(exchange, 200, taken(documents.size(), documents.size() / 2));
            case 3 -> answer(exchange, 500, "the request failed after its records were stored");
            case 4 -> exchange.close();
            case 5 -> hang();
            default -> answer(exchange, 200, taken(documents.size(), documents.size()));
        }
    }

    private static List<Document> documents(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        if (key != null) {
            return List.of(new Document(key, body));
        }
        List<Document> documents = new ArrayList<>();
        String[] lines = body.split("\n", -1);
        for (int i = 0; i + 1 < lines.length; i += 2) {
            JsonNode action = JSON.readTree(lines[i]);
            documents.add(new Document(action.path("index").path("_id").asString(), lines[i + 1]));
        }
        return documents;
    }

    /** Returns a bulk response that accepts the first documents and requires a retry of the others. */
    private static String taken(int count, int takenCount) {
        ObjectNode answer = JSON.createObjectNode().put("errors", takenCount < count);
        for (int i = 0; i < count; i++) {
            ObjectNode item = answer.withArray("items").addObject().putObject("index");
            item.put("status", i < takenCount ? 201 : 429);
        }
        return answer.toString();
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static void hang() {
        try {
            NEVER.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
