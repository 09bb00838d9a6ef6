package io.splashdam.connect.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores documents by id, as the bulk API of Elasticsearch does, and fails at random: it rejects requests and
 * documents, returns a login page or half a response, and closes connections before or after it has stored the
 * documents.
 */
public final class SearchServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_REQUEST_BYTES = 4_000;

    private final Map<String, String> documents = new TreeMap<>();
    private final Random random;
    private final HttpServer server;
    private double misbehaviour = 0.3;

    public SearchServer(Random random) throws IOException {
        this.random = random;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", this::handle);
        server.start();
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/_bulk");
    }

    public synchronized Map<String, String> documents() {
        return new TreeMap<>(documents);
    }

    private void handle(HttpExchange exchange) throws IOException {
        boolean isCompressed = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"));
        InputStream sent = exchange.getRequestBody();
        byte[] body = (isCompressed ? new GZIPInputStream(sent) : sent).readAllBytes();
        String answer;
        int status = 200;
        synchronized (this) {
            int mood = random.nextDouble() < misbehaviour ? random.nextInt(8) : -1;
            if (body.length > MAX_REQUEST_BYTES) {
                status = 413;
                answer = "too large";
            } else if (mood == 0) {
                status = 429;
                answer = "busy";
            } else if (mood == 1) {
                answer = "<html>Please log in</html>";
            } else {
                answer = take(new String(body, StandardCharsets.UTF_8), mood == 2);
                if (mood == 3) {
                    status = 503;
                } else if (mood == 4) {
                    answer = answer.substring(0, answer.length() / 2);
                } else if (mood == 5) {
                    answer = "";
                } else if (mood == 6) {
                    exchange.close();
                    return;
                }
            }
        }
        byte[] text = answer.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, text.length == 0 ? -1 : text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    /** @param isPartial true rejects some of the operations, as a shard with a full queue does */
    private String take(String body, boolean isPartial) throws IOException {
        ArrayNode items = JSON.createArrayNode();
        String[] lines = body.split("\n", -1);
        for (int at = 0; at + 1 < lines.length; at++) {
            JsonNode action = JSON.readTree(lines[at]);
            String operation = action.propertyNames().iterator().next();
            String id = action.path(operation).path("_id").asString();
            ObjectNode item = items.addObject().putObject(operation);
            boolean isRefused = isPartial && random.nextInt(4) == 0;
            boolean isDelete = operation.equals("delete");
            String document = isDelete ? "" : lines[++at];
            if (isRefused) {
                item.put("status", 429);
            } else if (document.contains("poison")) {
                item.put("status", 400);
            } else if (isDelete) {
                item.put("status", documents.remove(id) == null ? 404 : 200);
            } else if (operation.equals("create") && documents.containsKey(id)) {
                item.put("status", 409);
            } else {
                item.put("status", documents.put(id, document) == null ? 201 : 200);
            }
        }
        ObjectNode answer = JSON.createObjectNode().put("errors", isPartial);
        return answer.set("items", items).toString();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
