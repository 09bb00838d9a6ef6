package io.splashdam.connect.recalculate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Asks {@code plan} about edited versions of a pipeline while its service runs. */
@Timeout(180)
class PlanBesideServiceIT {
    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final Shop RUNNING = Shop.FIRST.withLargeCents(1);

    private final Pager pager = new Pager();

    @TempDir
    private Path directory;

    private List<String> logOptions = List.of();

    @AfterEach
    void close() {
        pager.close();
    }

    private PipelineBuilder program(Shop shop) {
        return shop.pipeline(directory).sink("pager", "large", HttpSink.single(pager.url()));
    }

    private String plan(PipelineBuilder program, int exitCode, String... options) {
        List<String> args = new ArrayList<>(List.of("plan"));
        args.addAll(logOptions);
        args.addAll(List.of(options));
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code = program.execute(print(out), print(err), args.toArray(String[]::new));
        assertThat(code).as("%s%s", out, err).isEqualTo(exitCode);
        return out.toString(UTF_8);
    }

    private static PrintStream print(OutputStream target) {
        return new PrintStream(target, true, UTF_8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true})
    void thePlanBeginsWithItsAnswerAndTheServiceContinues(boolean isEmbedded) throws Exception {
        var input = new ShopFiles(directory);
        input.addMany("a", 20);
        Path data = directory.resolve("data");
        try (Splashdam broker = Splashdam.open(data, Map.of("group.initial.rebalance.delay.ms", "0"))) {
            logOptions = isEmbedded ? List.of("--embedded", data.toString()) : List.of("--bootstrap", broker.listen(0));
            LogConnection log = isEmbedded ? Embedded.on(broker) : LogConnection.to(logOptions.get(1), Map.of());
            try (Pipeline service = program(RUNNING).build(log)) {
                service.serve();
                awaitSent(20);

                expectAnswers();
                // The sink now has unread records, as it has at each moment in a busy service.
                pager.answerWith(503);
                input.addMany("b", 5);
                await().atMost(WAIT)
                        .until(() -> service.summary().connectors().stream().anyMatch(each -> each.retries() > 0));
                assertThat(plan(program(RUNNING.withFactor(2)), 0)).doesNotContain("obstacle");
                pager.answerWith(200);

                awaitSent(25);
                assertThat(service.paused()).isEmpty();
                assertThat(Broker.of(broker).hasListener()).isEqualTo(!isEmbedded);
                assertThat(data.resolve("splashdam-snapshot")).doesNotExist();
            }
            assertThat(input.found(RUNNING)).isEqualTo(input.expected(RUNNING));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false})
    @Tag("soak")
    void thePlanBeginsWithItsAnswerAndTheServiceContinuesOverTcp(boolean isEmbedded) throws Exception {
        thePlanBeginsWithItsAnswerAndTheServiceContinues(isEmbedded);
    }

    private void awaitSent(int count) {
        await().atMost(WAIT).until(() -> pager.received().size() == count);
    }

    private void expectAnswers() throws IOException {
        assertThat(plan(program(RUNNING), 0)).containsSubsequence(" kept ", "INPUT ", "\n\nNothing has changed");
        assertThat(plan(program(RUNNING.withFactor(2)), 0))
                .contains("\n\nThe next run continues with the present results")
                .contains("app.daily: its code or settings have changed", "`recalculate`")
                .doesNotContain("obstacle");
        assertThat(plan(program(RUNNING.withFactor(2)).recalculateOnChange(), 0))
                .contains("\n\nThe next run recalculates app.daily")
                .contains("serve --recalculate")
                .doesNotContain("obstacle");

        JsonNode refused = new ObjectMapper().readTree(plan(program(RUNNING.withWindowHours(12)), 5, "-o", "json"));
        assertThat(refused.get("answer").asString())
                .startsWith("A start would be refused")
                .contains("app.daily");
        assertThat(refused.get("recalculation").get("obstacles")).isEmpty();
    }
}
