package io.splashdam.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sends requests to a registry. In JSON, a single quote stands for a double quote. */
record Rest(HttpClient http, String url, List<String> headers) {
    static final HttpClient PLAIN =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final ObjectMapper MAPPER = new ObjectMapper();

    record Answer(HttpResponse<String> response) {
        JsonNode json() {
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return tree(response.body());
        }

        void is(String expected) {
            assertThat(json()).isEqualTo(tree(expected.replace('\'', '"')));
        }

        int id() {
            return json().get("id").intValue();
        }

        void isRefused(int code, String... words) {
            assertThat(tree(response.body()).path("error_code").intValue())
                    .as(response.body())
                    .isEqualTo(code);
            assertThat(String.valueOf(code)).startsWith(String.valueOf(response.statusCode()));
            assertThat(tree(response.body()).get("message").stringValue(null))
                    .isNotBlank()
                    .hasLineCount(1);
            Stream.of(words).forEach(word -> assertThat(response.body()).contains(word));
        }
    }

    Rest(String url) {
        this(PLAIN, url, List.of());
    }

    Rest with(String header, String value) {
        return new Rest(http, url, List.of(header, value));
    }

    /** Returns an Avro record. A field such as {@code a} is an int, and {@code a?} also has a default. */
    static String avro(String... fields) {
        return Stream.of(fields)
                .map(field -> "{'name':'" + field.replace("?", "") + "','type':'int'"
                        + (field.endsWith("?") ? ",'default':0}" : "}"))
                .collect(Collectors.joining(",", "{'type':'record','name':'R','fields':[", "]}"))
                .replace('\'', '"');
    }

    /** Returns the body of a request with a schema and further fields. */
    static String body(String schema, String fields) {
        return ((ObjectNode) tree("{" + fields.replace('\'', '"') + "}"))
                .put("schema", schema.replace('\'', '"'))
                .toString();
    }

    static JsonNode tree(String json) {
        return MAPPER.readTree(json);
    }

    Answer register(String subject, String schema) {
        return register(subject, schema, "");
    }

    Answer register(String subject, String schema, String fields) {
        return send("POST", "/subjects/" + subject + "/versions", body(schema, fields));
    }

    Answer get(String path) {
        return send("GET", path, "");
    }

    Answer put(String path, String json) {
        return send("PUT", path, json.replace('\'', '"'));
    }

    Answer delete(String path) {
        return send("DELETE", path, "");
    }

    Answer send(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/vnd.schemaregistry.v1+json");
        if (!headers.isEmpty()) {
            request.header(headers.get(0), headers.get(1));
        }
        try {
            return new Answer(http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
