package io.splashdam.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.internal.http.source.HttpReceiver;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Sends requests like those of GitHub, Stripe, Svix and senders of CloudEvents  to a source. */
@Timeout(120)
class WebhooksIT {
    private static final String POST = "POST /sources/orders HTTP/1.1";
    private static final String PROXY = "Host: hooks.example.com";
    private static final String SECRET = "a secret";
    private static final String PUSH = "{\"repository\": {\"id\": 42}, \"n\": 1.10, \"text\": \"a+b & c\"}";
    private static final String COMPACT_PUSH = "{\"repository\":{\"id\":42},\"n\":1.10,\"text\":\"a+b & c\"}";

    private final Hook hook = Hook.onFreePort();
    private final Splashdam log = Splashdam.inMemory(Map.of("console.listener", hook.address()));

    @TempDir
    Path directory;

    @AfterEach
    void closeLog() {
        log.close();
    }

    private Pipeline serve(String... settings) throws IOException {
        List<String> lines = new ArrayList<>(
                List.of("application.id=shop", "source.orders.type=http", "source.orders.topic=orders"));
        Arrays.stream(settings).forEach(setting -> lines.add("source.orders." + setting));
        Pipeline pipeline = Pipeline.read(Files.write(directory.resolve("shop.properties"), lines))
                .build(Embedded.on(log));
        pipeline.serve();
        return pipeline;
    }

    private static byte[] hmac(byte[] content) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
        return mac.doFinal(content);
    }

    private static String ofGitHub(byte[] body) throws GeneralSecurityException {
        return "sha256=" + HexFormat.of().formatHex(hmac(body));
    }

    private static byte[] gzip(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void gitHubSendsJsonOrAFormThroughAProxy() throws Exception {
        try (var _ =
                serve("key=repository.id", "header.X-GitHub-Event=event", "signature=github", "secret=" + SECRET)) {
            for (String body : List.of(PUSH, "payload=" + URLEncoder.encode(PUSH, UTF_8))) {
                String signature = "X-Hub-Signature-256: " + ofGitHub(body.getBytes(UTF_8));

                assertThat(hook.raw(body, POST, PROXY, "x-github-event: push", signature))
                        .startsWith("HTTP/1.1 200");
                assertThat(hook.raw(body.replace("42", "43"), POST, PROXY, signature))
                        .startsWith("HTTP/1.1 401")
                        .doesNotContain(SECRET);
            }
            assertThat(hook.post(PUSH)).startsWith("401 ").contains("X-Hub-Signature-256");

            assertThat(Hook.records(log))
                    .hasSize(2)
                    .containsOnly("42 {\"event\":\"push\"," + COMPACT_PUSH.substring(1));
        }
    }

    record Event(String delivery, String event) {}

    private Pipeline counting(HttpSource source) {
        return Pipeline.builder("shop")
                .set("state.dir", directory.resolve("state"))
                .source("orders", source.withSignature(HttpSource.Signature.GITHUB, SECRET))
                .topic("orders", 4)
                .application(
                        "counts",
                        builder -> builder.withTypes(Event.class).stream("orders", Consumed.of(Event.class))
                                .deduplicate((key, event) -> event.delivery(), Duration.ofDays(3))
                                .groupBy((key, event) -> event.event())
                                .count(Materialized.as("counts")))
                .build(Embedded.on(log));
    }

    @Test
    void aRecordReadsHeadersAndARepeatedDeliveryCountsOnceAfterARedeploy() throws Exception {
        HttpSource first = HttpSource.of("delivery")
                .withHeader("X-GitHub-Delivery", "delivery")
                .withHeader("X-GitHub-Event", "event");
        String signature = "X-Hub-Signature-256: " + ofGitHub("{}".getBytes(UTF_8));
        int deploys = 0;
        for (HttpSource source : List.of(first, first.withHeader("X-GitHub-Hook-ID", "hook"))) {
            try (var pipeline = counting(source)) {
                pipeline.serve();
                for (String id : List.of("repeated", "new" + deploys++)) {
                    assertThat(hook.raw("{}", POST, signature, "X-GitHub-Event: push", "X-GitHub-Delivery: " + id))
                            .startsWith("HTTP/1.1 200");
                }

                assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                assertThat(pipeline.app().store("counts").get("push")).isEqualTo(1L + deploys);
            }
        }
    }

    @Test
    void stripeSignsTheTimeAndTheBody() throws Exception {
        String event = "{\n  \"data\": {\"object\": {\"id\": \"pi_1\"}}\n}";
        try (var _ = serve("key=data.object.id", "signature=stripe", "secret=" + SECRET)) {
            long now = Instant.now().getEpochSecond();
            for (long time : List.of(now, now - 3_600)) {
                String signature = HexFormat.of().formatHex(hmac((time + "." + event).getBytes(UTF_8)));

                assertThat(hook.post(event, "Stripe-Signature", "t=" + time + ",v1=" + signature))
                        .startsWith(time == now ? "200 " : "401 ");
            }
            assertThat(Hook.keys(log)).containsExactly("pi_1");
        }
    }

    @Test
    void theIdOfAStandardWebhookCanBeTheKey() throws Exception {
        String secret = "secret=whsec_" + Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8));
        try (var _ = serve("key=id", "header.svix-id=id", "signature=standard", secret)) {
            String now = String.valueOf(Instant.now().getEpochSecond());
            String signature = Base64.getEncoder().encodeToString(hmac(("msg_1." + now + ".{}").getBytes(UTF_8)));

            assertThat(hook.post("{}", "svix-id", "msg_1", "svix-timestamp", now, "svix-signature", "v1," + signature))
                    .startsWith("200 ");

            assertThat(Hook.records(log)).containsExactly("msg_1 {\"id\":\"msg_1\"}");
        }
    }

    @Test
    void aRetriedWebhookIsWrittenOnceAlsoAfterARestart() throws Exception {
        String secret = "secret=whsec_" + Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8));
        List<String> responses = new ArrayList<>();
        for (List<String> ids : List.of(List.of("msg_1", "msg_1", "msg_2"), List.of("msg_1", "msg_3"))) {
            try (var _ = serve("signature=standard", secret)) {
                for (String id : ids) {
                    String now = String.valueOf(Instant.now().getEpochSecond() + responses.size());
                    String signature =
                            Base64.getEncoder().encodeToString(hmac((id + "." + now + ".[1,2]").getBytes(UTF_8)));
                    responses.add(hook.post(
                            "[1,2]",
                            "webhook-id",
                            id,
                            "webhook-timestamp",
                            now,
                            "webhook-signature",
                            "v1," + signature));
                }
            }
        }

        String written = "200 {\"records\":2}";
        String repeated = "200 {\"records\":2,\"repeated\":true}";
        assertThat(responses).containsExactly(written, repeated, written, repeated, written);
        assertThat(Hook.records(log)).hasSize(6);
    }

    @Test
    void theIdOfAClientCountsTogetherWithItsBody() throws Exception {
        try (var _ = serve()) {
            for (int attempt = 0; attempt < 2; attempt++) {
                hook.post("1", "Idempotency-Key", "a");
                hook.post("2", "Idempotency-Key", "a");
                hook.post("3", "ce-source", "shop", "ce-id", "a");
                hook.post("3", "ce-source", "bank", "ce-id", "a");
                hook.post("4", "Content-Type", "application/cloudevents+json");
                hook.post("5");
            }

            assertThat(Hook.records(log).stream().map(record -> record.replace("null ", "")))
                    .containsExactly("1", "2", "3", "3", "4", "5", "5");
        }
    }

    @Test
    void cloudEventsHaveTheirAttributesInHeadersOrInTheBody() throws Exception {
        try (var _ = serve("key=subject", "header.ce-subject=subject", "header.ce-type=type")) {
            assertThat(hook.post("{\"type\":7}", "Ce-Type", "paid", "Ce-Subject", "1+1%20%E2%82%AC"))
                    .startsWith("200 ");
            assertThat(hook.raw("3.0", POST, "ce-subject: 5% of \"é\"")).startsWith("HTTP/1.1 200");
            assertThat(hook.post("[{\"type\":\"sent\",\"subject\":\"b\"}]")).startsWith("200 ");
            assertThat(hook.post("{}", "ce-type", "paid")).startsWith("400 ").contains("no field subject");
            assertThat(hook.post("{}".repeat(1_000), "ce-subject", "x".repeat(3_000)))
                    .startsWith("413 ");

            assertThat(Hook.records(log))
                    .containsExactlyInAnyOrder(
                            "1+1 € {\"subject\":\"1+1 €\",\"type\":\"paid\",\"body_type\":7}",
                            "5% of \"é\" {\"subject\":\"5% of \\\"é\\\"\",\"data\":3.0}",
                            "b {\"type\":\"sent\",\"subject\":\"b\"}");
        }
    }

    @Test
    void aSenderOfCloudEventsAsksForConsentWithATokenInTheUrl() throws Exception {
        String target = " /sources/orders?a=b&access_token=x+y%2F HTTP/1.1";
        String asking = "WebHook-Request-Origin: events.example";
        try (var _ = serve("token=x+y/")) {
            assertThat(hook.raw("", "OPTIONS" + target, PROXY, asking))
                    .startsWith("HTTP/1.1 200")
                    .contains("WebHook-Allowed-Origin: *");
            assertThat(hook.raw("", "OPTIONS /sources/orders HTTP/1.1", PROXY, asking))
                    .startsWith("HTTP/1.1 401");
            assertThat(hook.raw("", "OPTIONS" + target)).startsWith("HTTP/1.1 405");
            assertThat(hook.raw("{}", "POST" + target.replace('y', 'z'))).startsWith("HTTP/1.1 401");
            assertThat(hook.raw("{}", "POST" + target, PROXY, "Origin: events.example"))
                    .startsWith("HTTP/1.1 200");

            assertThat(Hook.keys(log)).hasSize(1);
        }
    }

    @Test
    void aTokenNeedsNoHostNameAndOpensNothingElse() throws Exception {
        String token = "Authorization: Bearer secret";
        // A sender repeats its request after this status, but not after 403.
        assertThat(hook.raw("{}", POST, PROXY, token)).startsWith("HTTP/1.1 503");
        try (var _ = serve("token=secret")) {
            assertThat(hook.raw("{}", POST, PROXY, token)).startsWith("HTTP/1.1 200");
            assertThat(hook.raw("{}", POST, PROXY)).startsWith("HTTP/1.1 401");
            assertThat(hook.raw("", "GET /metrics HTTP/1.1", PROXY, token)).startsWith("HTTP/1.1 403");

            assertThat(Hook.keys(log)).hasSize(1);
        }
    }

    @Test
    void theLimitOfABodyAppliesAfterGzip() throws Exception {
        byte[] largest = gzip(PUSH + " ".repeat((2 << 20) - PUSH.length()));
        try (var _ = serve()) {
            assertThat(hook.post(largest, "Content-Encoding", "gzip")).startsWith("200 ");
            assertThat(hook.post(gzip(PUSH + " ".repeat(2 << 20)), "Content-Encoding", "gzip"))
                    .startsWith("413 ")
                    .contains("2097152 bytes");
            assertThat(hook.post(Arrays.copyOf(largest, largest.length - 1), "Content-Encoding", "gzip"))
                    .startsWith("400 ")
                    .contains("gzip");

            assertThat(Hook.records(log)).containsExactly("null " + COMPACT_PUSH);
        }
    }

    @Test
    void aSenderMaySignBeforeOrAfterItCompresses() throws Exception {
        byte[] compressed = gzip(PUSH);
        try (var _ = serve("signature=github", "secret=" + SECRET)) {
            for (byte[] signed : List.of(compressed, PUSH.getBytes(UTF_8))) {
                assertThat(hook.post(compressed, "Content-Encoding", "gzip", "X-Hub-Signature-256", ofGitHub(signed)))
                        .startsWith("200 ");
            }
        }
    }

    @Test
    void aTokenDoesNotReplaceASignatureNorTheReverse() throws Exception {
        String signature = "X-Hub-Signature-256: " + ofGitHub(PUSH.getBytes(UTF_8));
        String token = "Authorization: Bearer t";
        try (var _ = serve("token=t", "signature=github", "secret=" + SECRET)) {
            assertThat(hook.raw(PUSH, POST, token)).startsWith("HTTP/1.1 401");
            assertThat(hook.raw(PUSH, POST, signature)).startsWith("HTTP/1.1 401");
            assertThat(hook.raw(PUSH, POST, token, signature)).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void aSourceCanAcceptTheLargestDeliveriesOfGitHub() throws Exception {
        try (var _ = serve("max.body.bytes=10000000", "topic.config.max.message.bytes=10000000")) {
            String large = "{\"text\":\"" + "x".repeat(9_000_000) + "\"}";

            assertThat(hook.post(large)).startsWith("200 ");
            assertThat(hook.post(gzip(large), "Content-Encoding", "gzip")).startsWith("200 ");
            assertThat(hook.post(large + large)).startsWith("413 ").contains("10000000 bytes", "max.body.bytes");
            assertThat(Hook.keys(log)).hasSize(2);
        }
    }

    @Test
    void aBodyThatIsTooLargeIsLogged() throws Exception {
        var logged = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(HttpReceiver.class);
        logged.start();
        logger.addAppender(logged);
        try (var _ = serve("max.body.bytes=1234")) {
            assertThat(hook.post("{\"text\":\"" + "x".repeat(2_000) + "\"}")).startsWith("413 ");
        } finally {
            logger.detachAppender(logged);
        }

        assertThat(logged.list).anyMatch(event -> event.getFormattedMessage().contains("status 413"));
    }

    @Test
    void thePreviousSecretIsAcceptedDuringARotation() throws Exception {
        try (var _ = serve("signature=github", "secret=new", "previous.secret=" + SECRET)) {
            String signature = ofGitHub(PUSH.getBytes(UTF_8));

            assertThat(hook.post(PUSH, "X-Hub-Signature-256", signature)).startsWith("200 ");
            assertThat(hook.post("{}", "X-Hub-Signature-256", signature)).startsWith("401 ");
        }
    }

    @Test
    void oneConnectionServesManyRequests() throws Exception {
        try (var _ = serve("key=id");
                var socket = new Socket(InetAddress.getLoopbackAddress(), hook.port())) {
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            List<String> statuses = new ArrayList<>();
            for (String start : List.of(POST, "GET /stores/none/a HTTP/1.1", POST, "GET /health HTTP/1.1")) {
                String body = "{\"id\":" + statuses.size() + "}";
                String head = start + "\r\nHost: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n";
                socket.getOutputStream().write((head + body).getBytes(UTF_8));
                statuses.add(in.readLine());
                long length = 0;
                for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
                    length = line.startsWith("content-length: ") ? Long.parseLong(line.substring(16)) : length;
                }
                assertThat(in.skip(length)).isEqualTo(length).isPositive();
            }

            assertThat(statuses).map(line -> line.substring(9, 12)).containsExactly("200", "404", "200", "200");
            assertThat(in.read()).isEqualTo(-1);
            assertThat(Hook.keys(log)).containsExactlyInAnyOrder("0", "2");
        }
    }
}
