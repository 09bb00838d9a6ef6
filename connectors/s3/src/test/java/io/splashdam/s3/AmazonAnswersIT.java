package io.splashdam.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Uses a server with answers that Amazon gives, and the servers of the other tests do not. */
@Isolated("sets the endpoint of the JVM")
class AmazonAnswersIT {
    private static final String OBJECT =
            "<Contents><Key>in/a</Key><Size>1</Size><ETag>a</ETag><LastModified>2026-01-01T00:00:00Z</LastModified></Contents>";

    private final Map<String, String> before = new HashMap<>();
    private final AtomicInteger uploads = new AtomicInteger();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
        Map.of(
                        "aws.endpointUrlS3",
                                "http://127.0.0.1:" + server.getAddress().getPort(),
                        "aws.accessKeyId", "dummy",
                        "aws.secretAccessKey", "dummy",
                        "aws.region", "us-east-1",
                        "aws.disableEc2Metadata", "true")
                .forEach((name, value) -> before.put(name, System.setProperty(name, value)));
    }

    @AfterEach
    void stop() {
        before.forEach((name, value) -> System.getProperties().compute(name, (_, _) -> value));
        server.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        if (exchange.getRequestURI().getPath().endsWith("refused")) {
            refuse(exchange, "The key is disabled");
        } else if (exchange.getRequestMethod().equals("GET")) {
            // Amazon ends a page early if it has met many delete markers.
            String page = query.contains("continuation-token")
                    ? "<IsTruncated>false</IsTruncated>" + OBJECT
                    : "<IsTruncated>true</IsTruncated><NextContinuationToken>2</NextContinuationToken>";
            answer(exchange, 200, "<ListBucketResult>" + page + "</ListBucketResult>");
        } else if (!exchange.getRequestMethod().equals("PUT")) {
            answer(exchange, 200, "<Result><UploadId>1</UploadId></Result>");
        } else if (md5(body).equals(exchange.getRequestHeaders().getFirst("Content-MD5"))) {
            uploads.incrementAndGet();
            exchange.getResponseHeaders().set("ETag", "\"a\"");
            answer(exchange, 200, "");
        } else {
            refuse(exchange, "Content-MD5 is required with Object Lock");
        }
    }

    private static String md5(byte[] body) throws IOException {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(body));
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    private static void refuse(HttpExchange exchange, String message) throws IOException {
        answer(exchange, 400, "<Error><Code>InvalidRequest</Code><Message>" + message + "</Message></Error>");
    }

    private static void answer(HttpExchange exchange, int status, String xml) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, xml.isEmpty() ? -1 : xml.length());
            exchange.getResponseBody().write(xml.getBytes(UTF_8));
        }
    }

    @Test
    void anEmptyPageThatIsTruncatedIsNotTheEnd() throws IOException {
        assertThat(new S3Location("b", "in").isFolder()).isTrue();
        assertThat(new S3Location("b", "in").list()).hasToString("[s3://b/in/a]");
    }

    @Test
    void eachUploadHasTheChecksumThatObjectLockRequires() throws IOException {
        new S3Location("b", "small").write(new byte[3]);
        new S3Location("b", "large").write(new byte[ObjectUpload.PART_BYTES + 1]);
        new S3Location("b", "state").writeIf(null, new byte[1]);

        assertThat(uploads).hasValue(4);
    }

    @Test
    void aRefusalHasTheMessageOfTheServer() {
        assertThatThrownBy(() -> new S3Location("b", "refused").write(new byte[1]))
                .hasMessage("s3://b/refused: the server has answered with 400 InvalidRequest: The key is disabled");
    }
}
