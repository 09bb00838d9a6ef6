package io.splashdam.connect.http;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.internal.http.sink.HttpSinkOptions;
import io.splashdam.connect.internal.http.sink.HttpSinkWriter;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.Sink;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Sends records to an HTTP server, at least once: {@code HttpSink.bulk(URI.create("http://search:9200/_bulk"),
 * "orders")}. The document ids of a search engine are the keys of the records, so a record that is sent again does not
 * create a second document.
 *
 * <p>With {@code lines}, JSON is joined into one line, and other values with a line feed are rejected. With
 * {@code bulk}, deleting a missing document and creating an existing one count as success. Offsets are not used as
 * versions of documents, because updates would be lost if a topic is created again or gets more partitions.
 *
 * <p>With a schema registry, a value that begins with a zero byte must have a schema. To send such bytes unchanged, set
 * a {@code header.Content-Type} that is not JSON.
 *
 * <p>These rules apply to {@code bulk}:
 *
 * <ul>
 *   <li>A binary key is encoded in base64, and a key of more than 512 bytes is hashed. A record without a key gets the
 *       id {@code TOPIC-PARTITION-OFFSET-TOPIC_ID-CHECKSUM}.
 *   <li>A document with the status 400 is a bad record. Overload and a {@code cluster_block_exception}, as for a full
 *       disk, are retried. A missing index or permission stops the sink.
 *   <li>If the server executes a request long after its timeout, an older value can reappear until the key is written
 *       again. Raise {@code timeout.ms} for such a server.
 * </ul>
 *
 * @param bulk the settings of {@link Format#BULK}; null with the other forms
 * @param clock converts the date of a {@code Retry-After} header to a delay
 */
public record HttpSink(
        HttpTarget target, Format format, @Nullable BulkIndex bulk, InstantSource clock) implements KeyedSinkConnector {
    /** Specifies the content of a request. */
    public enum Format {
        /** The value of one record. The header {@code Idempotency-Key} contains the record's id. */
        SINGLE,

        /** The values of several records, one per line. */
        LINES,

        /** Operations of the bulk API of Elasticsearch and OpenSearch. */
        BULK
    }

    /** Checks that an index is given if and only if the format is the bulk format. */
    public HttpSink {
        if ((format == Format.BULK) != (bulk != null)) {
            throw new IllegalArgumentException("Expected an index if and only if format=bulk");
        }
    }

    /** Returns a sink that sends each record in its own request. */
    public static HttpSink single(URI url) {
        return new HttpSink(HttpTarget.at(url), Format.SINGLE, null, InstantSource.system());
    }

    /** Returns a sink that sends several records in a request, one per line. */
    public static HttpSink lines(URI url) {
        return new HttpSink(HttpTarget.at(url), Format.LINES, null, InstantSource.system());
    }

    /**
     * Returns a sink that writes to an index of Elasticsearch or OpenSearch, with the records' keys as document ids.
     */
    public static HttpSink bulk(URI url, String index) {
        return bulk(url, BulkIndex.of(index));
    }

    /** Returns a sink that writes to Elasticsearch or OpenSearch. */
    public static HttpSink bulk(URI url, BulkIndex index) {
        return new HttpSink(HttpTarget.at(url), Format.BULK, index, InstantSource.system());
    }

    /** Returns a copy of this sink with another response timeout. */
    public HttpSink withTimeoutMs(int ms) {
        HttpTarget changed = new HttpTarget(target.url(), target.headers(), target.isCompressed(), ms);
        return new HttpSink(changed, format, bulk, clock);
    }

    @Override
    public Optional<List<String>> keyFields() {
        return declaredKeyFields();
    }

    @Override
    public Optional<List<String>> declaredKeyFields() {
        return bulk != null && bulk.operations().isKeyed() ? Optional.of(List.of()) : Optional.empty();
    }

    @Override
    public Sink open(Context context) throws IOException {
        if (bulk != null && bulk.operations().isKeyed()) {
            List<String> topics = context.partitions().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .toList();
            if (topics.size() > 1) {
                throw new IOException("the topics " + topics + " are written to the same index, " + bulk.index()
                        + ", where records with the same key would replace each other; configure a sink with its own"
                        + " index for each topic, or set key.ignore=true");
            }
        }
        return new HttpSinkWriter(options());
    }

    @Override
    public Decoding decoding() {
        boolean isJson = target.headers().entrySet().stream()
                .allMatch(header -> !header.getKey().equalsIgnoreCase("Content-Type")
                        || header.getValue().contains("json"));
        return isJson ? Decoding.VALUES : Decoding.NOTHING;
    }

    /** The path is hashed, because that of a webhook is its secret. The query and the headers are left out. */
    @Override
    public String fingerprint() {
        UUID path = UUID.nameUUIDFromBytes(target.url().getPath().getBytes(StandardCharsets.UTF_8));
        String index = bulk == null
                ? ""
                : ", index=" + bulk.index() + ", key.ignore=" + bulk.isKeyIgnored() + ", behavior.on.null.values="
                        + bulk.nullValues() + ", data.stream=" + bulk.isDataStream();
        return system() + ", path " + path.toString().substring(0, 8) + ", format=" + format + index;
    }

    @Override
    public String system() {
        return "http " + target.url().getHost();
    }

    private HttpSinkOptions options() {
        HttpSinkOptions.Format content = switch (format) {
            case SINGLE -> HttpSinkOptions.Format.SINGLE;
            case LINES -> HttpSinkOptions.Format.LINES;
            case BULK -> HttpSinkOptions.Format.BULK;
        };
        var server =
                new HttpSinkOptions.Target(target.url(), target.headers(), target.isCompressed(), target.timeoutMs());
        return new HttpSinkOptions(server, content, bulk == null ? null : bulk.operations(), clock);
    }
}
