package io.splashdam.connect.http;

import static io.splashdam.broker.access.SecurityFixtures.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class HttpSourceAccessIT {
    private static final String ORDER = "{\"id\":1}";
    private static final String POST = "POST /sources/orders HTTP/1.1";

    private final Hook hook = Hook.onFreePort();

    private PipelineBuilder orders(HttpSource source) {
        return Pipeline.builder("shop").set("http", hook.port()).source("orders", source);
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void withoutATokenOnlyLocalProgramsMayWrite() throws Exception {
        try (var log = Splashdam.inMemory();
                var pipeline = orders(HttpSource.of("id")).build(Embedded.on(log))) {
            pipeline.serve();

            for (String origin : List.of("https://evil.example", "null", "http://127.0.0.1:1")) {
                assertThat(hook.post(ORDER, "Origin", origin))
                        .startsWith("403 ")
                        .contains("other web sites");
            }
            assertThat(hook.post(ORDER, "Sec-Fetch-Site", "cross-site")).startsWith("403 ");
            assertThat(hook.raw(ORDER, POST, "Host: evil.example", "Origin: http://evil.example"))
                    .startsWith("HTTP/1.1 403")
                    .contains("not known as 'evil.example'");
            assertThat(hook.raw(ORDER, POST, "Host: 10.0.0.5"))
                    .startsWith("HTTP/1.1 403")
                    .contains("give the source a token");
            assertThat(hook.post(ORDER, "X-Forwarded-For", "10.0.0.5")).startsWith("403 ");
            assertThat(Hook.keys(log)).isEmpty();

            assertThat(hook.raw(ORDER, POST, "Host: localhost")).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void aTokenIsRequiredOfEveryoneAndAdmitsOtherMachines() {
        try (var log = Splashdam.inMemory();
                var pipeline = orders(HttpSource.of("id").withToken("secret")).build(Embedded.on(log))) {
            pipeline.serve();

            assertThat(hook.post(ORDER)).startsWith("401 ").contains("Authorization: Bearer TOKEN");
            for (String wrong : List.of("Bearer secre", "Bearer secrets", "Bearer", basic("secret", "x"))) {
                assertThat(hook.post(ORDER, "Authorization", wrong)).startsWith("401 ");
            }
            // A browser would add a password that it has remembered.
            assertThat(hook.post(ORDER, "Authorization", basic("any", "secret"), "Origin", "https://evil.example"))
                    .startsWith("403 ");
            assertThat(Hook.keys(log)).isEmpty();

            assertThat(hook.post(ORDER, "Authorization", "Bearer secret", "X-Forwarded-For", "10.0.0.5"))
                    .startsWith("200 ");
            assertThat(hook.post(ORDER, "Authorization", basic("any", "secret")))
                    .startsWith("200 ");
        }
    }

    @Test
    void aMissingTokenDoesNotOpenTheSource() {
        assertThatThrownBy(() -> HttpSource.of("id").withToken(null)).hasMessageStartingWith("token is empty");
        assertThatThrownBy(() -> HttpSource.of("id").withToken(" ")).hasMessageStartingWith("token is empty");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBrokerWithLoginsRequiresWriteOnTheTopic(boolean isOverTcp) {
        Map<String, String> settings = SecurityFixtures.brokerSettings();
        try (var log = Splashdam.inMemory(settings)) {
            List.of("root", "writer", "reader", "stranger")
                    .forEach(user -> SecurityFixtures.addUser(Broker.of(log), user));
            SecurityFixtures.addAcls(
                    Broker.of(log), "ALLOW writer WRITE TOPIC orders", "ALLOW reader READ TOPIC orders");
            String bootstrap = log.listen(0);
            LogConnection connection = isOverTcp
                    ? LogConnection.to(bootstrap, SecurityFixtures.clientSettings(bootstrap, "root"))
                    : Embedded.on(log);
            try (var pipeline = orders(HttpSource.of("id")).build(connection)) {
                pipeline.serve();

                assertThat(hook.post(ORDER)).startsWith("401 ");
                assertThat(hook.post(ORDER, "Authorization", basic("writer", "wrong")))
                        .startsWith("401 ");
                for (String user : List.of("reader", "stranger")) {
                    assertThat(hook.post(ORDER, "Authorization", basic(user, PASSWORD)))
                            .startsWith("403 ")
                            .contains("WRITE on the topic orders");
                }
                assertThat(Hook.keys(log)).isEmpty();

                assertThat(hook.post(ORDER, "Authorization", basic("writer", PASSWORD)))
                        .startsWith("200 ");
            }
        }
    }
}
