package io.splashdam.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.server.tls.CertificateAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;

/** Starts the {@link ShopApplication} as its main method would. */
@Timeout(180)
class StarterIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    @Test
    void anEmbeddedServiceShowsItsPausesAndContinuesAfterARestart() throws Exception {
        String[] settings = {
            "--splashdam.embedded.directory=" + directory.resolve("data"),
            "--shop.api-token=s3cr3t-t0ken",
            "--spring.jmx.enabled=true"
        };
        try (var context = start(settings)) {
            assertThat(health(context).getStatus()).isEqualTo(Status.UP);
            assertThat(orderAndCount(context)).isEqualTo(1);
            assertThat(context.getBean(JdbcTemplate.class)
                            .queryForList("SELECT context FROM last_orders", String.class))
                    .containsExactly("shop-sums 0_0");

            context.getBean(PipelineMeters.class).refresh();
            assertThat(context.getBean(MeterRegistry.class)
                            .get("splashdam.connector.records")
                            .tags("pipeline", "shop", "connector", "last-sink")
                            .functionCounter()
                            .count())
                    .isEqualTo(1);

            send(context, "poison");
            await().atMost(LIMIT).until(() -> health(context).getStatus().equals(PipelineHealth.PAUSED));
            assertThat(health(context).getDetails().toString())
                    .contains("part=app.sums", "key=[hidden] has no such item")
                    .doesNotContain("s3cr3t");
            assertThat(context.getBean(HealthEndpoint.class).health().getStatus())
                    .isEqualTo(PipelineHealth.PAUSED);
        }
        try (var context = start(settings)) {
            Pipeline pipeline = context.getBean(Pipeline.class);
            await().atMost(LIMIT).until(() -> !pipeline.paused().isEmpty());
            assertThat(pipeline.skip(pipeline.paused().getFirst())).isTrue();
            await().atMost(LIMIT).until(() -> health(context).getStatus().equals(Status.UP));
            assertThat(orderAndCount(context)).isEqualTo(2);
        }
    }

    @Test
    @Tag("soak")
    void aNewVersionOnAClusterWithTlsIsReadyWhileItWaits() throws Exception {
        Instant now = Instant.now();
        var authority = CertificateAuthority.create("CN=test", now.minusSeconds(60), now.plusSeconds(3600));
        var identity = authority.issue("CN=broker", List.of("127.0.0.1"), now.minusSeconds(60), now.plusSeconds(3600));
        Path trusted = Files.writeString(
                directory.resolve("ca.pem"), authority.identity().certificatesPem());
        try (Splashdam broker = Splashdam.node(directory.resolve("broker"))
                .set("listeners", "SSL://127.0.0.1:0")
                .set("ssl.keystore.type", "PEM")
                .set(
                        "ssl.keystore.location",
                        Files.writeString(directory.resolve("broker.pem"), identity.pem())
                                .toString())
                .set("console.listener", "off")
                .open()) {
            List<String> cluster = List.of(
                    "--spring.kafka.bootstrap-servers=" + broker.listen(0),
                    "--spring.kafka.security.protocol=SSL",
                    "--spring.kafka.ssl.bundle=kafka",
                    "--spring.ssl.bundle.pem.kafka.truststore.certificate=" + trusted.toUri(),
                    "--splashdam.exit-on-failure=false");
            try (var old = start(cluster, "--splashdam.state-dir=" + directory.resolve("old"))) {
                assertThat(orderAndCount(old)).isEqualTo(1);
                try (var next = start(
                        cluster, "--splashdam.state-dir=" + directory.resolve("next"), "--shop.next-version=true")) {
                    var availability = next.getBean(ApplicationAvailability.class);
                    assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
                    assertThat(health(next).getStatus()).isEqualTo(Status.UP);
                    assertThat(health(next).getDetails().toString()).contains("shop={state=WAITING");

                    // The next version fails as soon as it serves.
                    old.close();
                    await().atMost(LIMIT).until(() -> availability.getLivenessState() == LivenessState.BROKEN);
                    assertThat(health(next).getStatus()).isEqualTo(Status.DOWN);
                    assertThat(health(next).getDetails().toString()).contains("the next version has taken over");
                }
            }
        }
    }

    @Test
    void wrongSettingsStopTheStart() {
        String data = "--splashdam.embedded.directory=" + directory;
        assertRefused(2, "keep.input=3m: expected days or hours", data, "--splashdam.keep-input=3m");
        assertRefused(2, "name its cluster", data, "--spring.kafka.consumer.bootstrap-servers=127.0.0.1:1");
        assertThatThrownBy(() -> start(data, "--splashdam.num.stream.threads=2"))
                .hasStackTraceContaining("[splashdam.num.stream.threads] were left unbound");
    }

    @Test
    void springsSettingsAreNoOptionsOfACommand() {
        assertThat(Arguments.of("--server.port=0", "plan", "--set", "a.b=c", "--set=d.e=f")
                        .words())
                .containsExactly("plan", "--set", "a.b=c", "--set=d.e=f");
        assertThat(Arguments.of("serve", "--recalculate").isService()).isTrue();
        assertThat(Arguments.of("import", "plan").words()).isEmpty();
    }

    @Test
    void editorsFindTheSettings() throws Exception {
        Path classes = Path.of("target/classes/META-INF/spring-configuration-metadata.json");
        assertThat(Files.readString(classes))
                .contains("splashdam.embedded.directory", "Number of stream threads of each application.");
    }

    private void assertRefused(int exitCode, String message, String... settings) {
        assertThatThrownBy(() -> start(settings))
                .satisfies(thrown -> assertThat(Stream.iterate(thrown, cause -> cause != null, Throwable::getCause))
                        .filteredOn(ExitCodeGenerator.class::isInstance)
                        .singleElement()
                        .matches(cause -> ((ExitCodeGenerator) cause).getExitCode() == exitCode)
                        .matches(cause -> cause.getMessage().contains(message)));
    }

    private ConfigurableApplicationContext start(String... settings) {
        return start(List.of(), settings);
    }

    private ConfigurableApplicationContext start(List<String> shared, String... settings) {
        List<String> all = new ArrayList<>(shared);
        all.addAll(List.of(settings));
        all.add("--spring.datasource.url=jdbc:h2:mem:" + directory.getFileName() + ";DB_CLOSE_DELAY=-1");
        all.addAll(List.of("--splashdam.console=off", "--spring.main.banner-mode=off", "--logging.level.root=warn"));
        return SpringApplication.run(ShopApplication.class, all.toArray(String[]::new));
    }

    private static long orderAndCount(ConfigurableApplicationContext context) throws Exception {
        send(context, "tea");
        Pipeline pipeline = context.getBean(Pipeline.class);
        assertThat(pipeline.awaitCaughtUp(LIMIT)).isTrue();
        return pipeline.app().<String, Long>store("counts").get("ada");
    }

    @SuppressWarnings("unchecked")
    private static void send(ConfigurableApplicationContext context, String item) throws Exception {
        context.getBean(KafkaTemplate.class).send("orders", "ada", item).get();
    }

    private static Health health(ConfigurableApplicationContext context) {
        return context.getBean(PipelineHealth.class).health();
    }
}
