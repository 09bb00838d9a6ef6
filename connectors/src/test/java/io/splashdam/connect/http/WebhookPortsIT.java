package io.splashdam.connect.http;

import static io.splashdam.broker.access.SecurityFixtures.PASSWORD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what else the ports of a webhook serve. All requests are local, as those of a proxy are. */
@Timeout(120)
class WebhookPortsIT {
    private static final String AUTHORIZATION = "Authorization";
    private static final String TOKEN = "Bearer hunter2";
    private static final String ROW = "/stores/latest/1";
    private static final HttpSource WITH_TOKEN = HttpSource.of("id").withToken("hunter2");

    private final Hook http = Hook.onFreePort();
    private final Hook console = Hook.onFreePort();

    @TempDir
    Path state;

    private PipelineBuilder shop(HttpSource source) {
        return Pipeline.builder("shop")
                .set("http", http.port())
                .set("state.dir", state.toString())
                .source("orders", source)
                .application(
                        "all",
                        builder -> builder.table(
                                "orders", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("latest")));
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothPortsServeOnlySourcesAndProbesWithoutTheToken(boolean isOverTcp) {
        try (var log = Splashdam.inMemory(Map.of(
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "console.listener",
                        isOverTcp ? "off" : console.address()));
                var pipeline = shop(WITH_TOKEN)
                        .set("console", console.address())
                        .build(isOverTcp ? LogConnection.to(log.listen(0), Map.of()) : Embedded.on(log))) {
            pipeline.serve();
            assertThat(http.post("{\"id\":1,\"card\":4711}", AUTHORIZATION, TOKEN))
                    .startsWith("200 ");
            await().until(() -> http.get(ROW, AUTHORIZATION, TOKEN).contains("4711"));

            for (Hook port : List.of(http, console)) {
                for (String page :
                        List.of(ROW, "/", "/api/topics", "/web/app.js", "/metrics", "/topology", "/applications")) {
                    assertThat(port.get(page)).startsWith("401 ").contains("Authorization: Bearer TOKEN");
                    assertThat(port.get(page, AUTHORIZATION, "Bearer hunter")).startsWith("401 ");
                }
                assertThat(port.get("/health")).startsWith("200 ").doesNotContain("orders");
                assertThat(port.get("/health", AUTHORIZATION, TOKEN)).contains("orders");
                assertThat(port.get(ROW, AUTHORIZATION, basic("any", "hunter2")))
                        .contains("4711");
                assertThat(port.get("/metrics", AUTHORIZATION, TOKEN)).startsWith("200 ");
            }
        }
    }

    @Test
    void theSecretOfASignatureOpensThePagesAlsoAfterThePipelineHasStopped() {
        try (var log = Splashdam.inMemory(Map.of("console.listener", console.address()))) {
            try (var pipeline = shop(HttpSource.of("id").withSignature(HttpSource.Signature.GITHUB, "hunter2"))
                    .build(Embedded.on(log))) {
                pipeline.serve();
            }

            assertThat(console.get("/metrics")).startsWith("401 ");
            assertThat(console.get("/metrics", AUTHORIZATION, TOKEN)).startsWith("200 ");
        }
    }

    @Test
    void aSettingProtectsTheConsoleBeforeAPipelineStarts() {
        try (var _ = Splashdam.inMemory(Map.of("console.listener", console.address(), "console.token", "hunter2"))) {
            assertThat(console.get("/metrics")).startsWith("401 ");
            assertThat(console.get("/metrics", AUTHORIZATION, TOKEN)).startsWith("200 ");
        }
    }

    @Test
    void aclsThatAdmitEveryoneAreNoLogin() {
        try (var log = Splashdam.inMemory(Map.of(
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found", "true"));
                var pipeline = shop(WITH_TOKEN).build(Embedded.on(log))) {
            pipeline.serve();

            assertThat(http.get("/topology")).startsWith("401 ");
            assertThat(http.get("/topology", AUTHORIZATION, basic("any", "hunter2")))
                    .startsWith("200 ");
        }
    }

    @Test
    void theTokenDoesNotReplaceALogin() {
        try (var log = Splashdam.inMemory(SecurityFixtures.brokerSettings());
                var pipeline = shop(WITH_TOKEN).build(Embedded.on(log))) {
            SecurityFixtures.addUser(Broker.of(log), "root");
            pipeline.serve();

            assertThat(http.get("/topology", AUTHORIZATION, TOKEN)).startsWith("401 ");
            assertThat(http.get("/topology", AUTHORIZATION, basic("root", PASSWORD)))
                    .startsWith("200 ");
        }
    }
}
