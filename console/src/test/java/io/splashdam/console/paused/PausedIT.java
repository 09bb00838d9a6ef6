package io.splashdam.console.paused;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.console.Api;
import io.splashdam.console.Audit;
import io.splashdam.console.Browser;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class PausedIT {
    private static final String RESUME = "paused/resume";
    private static final String SKIP =
            "{\"pipeline\": \"shop\", \"part\": \"app.double\", \"skip\": \"topic numbers, partition 0, offset %d\"}";

    private Splashdam splashdam;
    private Pipeline pipeline;
    private Api api;

    @TempDir
    Path directory;

    private void startAndPause(Map<String, String> brokerSettings) {
        splashdam = Splashdam.inMemory(brokerSettings);
        api = new Api(splashdam.console(0));
        pipeline = Pipeline.builder("shop")
                .topic("numbers", 1)
                .application(
                        "double",
                        builder -> builder.stream("numbers", Consumed.of(String.class))
                                .mapValues(text -> Integer.toString(2 * Integer.parseInt(text)))
                                .to("doubled", Produced.with(Serdes.String(), Serdes.String())))
                .set("state.dir", directory)
                .build(Embedded.on(splashdam));
        pipeline.serve();
        try (var writer = TopicWriter.of(splashdam, "numbers", Serdes.String(), Serdes.String())) {
            writer.write("a", "twelve", System.currentTimeMillis());
            writer.write("b", "21", System.currentTimeMillis());
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> !pipeline.paused().isEmpty());
    }

    @AfterEach
    void stop() {
        if (splashdam != null) {
            splashdam.close();
        }
    }

    private void awaitResult() {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> TopicReader.latest(splashdam, "doubled", Serdes.String(), Serdes.String())
                        .equals(Map.of("b", "42")));
    }

    @Test
    void theRecordIsShownAndSkippedInABrowser() {
        Browser.require();
        startAndPause(Map.of());
        try (Browser browser = Browser.open(api.console(), "overview")) {
            browser.see("app.double is paused")
                    .see("NumberFormatException", ".pause")
                    .see("attention", "h1")
                    .checkAccessibility();
            browser.click("Show the record").see("twelve");
            browser.click("Skip the record…").see("shop-dead-letters", "dialog").click("Skip and continue");
            awaitResult();
            browser.go("errors").see("shop-dead-letters");
        }
    }

    @Test
    void onlyAReaderOfThePipelineSkipsAndOnlyTheRecordThatWasShown() {
        startAndPause(SecurityFixtures.brokerSettings());
        List.of("alice", "mallory").forEach(user -> SecurityFixtures.addUser(Broker.of(splashdam), user));
        SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW alice READ GROUP shop");
        Api alice = api.as("alice", SecurityFixtures.PASSWORD);
        Api mallory = api.as("mallory", SecurityFixtures.PASSWORD);

        assertThat(mallory.get("paused").json().get("parts")).isEmpty();
        mallory.post(RESUME, SKIP.formatted(0)).error(403);
        assertThat(alice.get("paused").body()).contains("twelve");
        assertThat(alice.post(RESUME, SKIP.formatted(1)).error(409))
                .isEqualTo("app.double is not paused at this record.");

        assertThat(Audit.of(() -> alice.post(RESUME, SKIP.formatted(0)).json()))
                .singleElement()
                .asString()
                .contains("event=part.resumed", "offset 0", "principal=User:alice");
        awaitResult();
    }
}
