package io.splashdam.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.shell.CommandFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

/** Converts Spring's settings to the keys of a pipeline, without opening a log. */
class SettingsIT {
    private static final String EMBEDDED = "splashdam.embedded.directory=data";

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SplashdamAutoConfiguration.class, KafkaAutoConfiguration.class))
            .withBean(PipelineBuilder.class, () -> Pipeline.builder("shop"))
            .withPropertyValues("spring.main.cloud-platform=none")
            .withInitializer(context -> context.addBeanFactoryPostProcessor(beans -> {
                var definitions = (BeanDefinitionRegistry) beans;
                // These would open the log.
                for (String name : List.of(
                        "splashdamService", "splashdamPipeline", "splashdamLifecycle", "splashdamHealthIndicator")) {
                    definitions.removeBeanDefinition(name);
                }
            }));

    @ParameterizedTest
    @CsvSource({
        "spring.kafka.bootstrap-servers=, spring.kafka.bootstrap-servers is empty",
        "spring.kafka.consumer.bootstrap-servers=127.0.0.1:1, name its cluster",
        "spring.kafka.properties.bootstrap.servers=127.0.0.1:1, name its cluster",
        "spring.kafka.security.protocol=SSL, have the protocol SSL",
        "spring.kafka.properties.security.protocol=SASL_SSL, have the protocol SASL_SSL",
        "splashdam.replication-factor=3, splashdam.replication-factor is set",
        "spring.main.cloud-platform=kubernetes, runs on KUBERNETES"
    })
    void aServiceThatHasLostItsClusterIsRefused(String setting, String message) {
        runner.withPropertyValues(setting, "splashdam.embedded.directory=")
                .run(context -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                        .matches(
                                failure -> failure instanceof CommandFailure refusal
                                        && refusal.line().contains(message),
                                message));
    }

    @Test
    void aDeclaredEmbeddedBrokerRunsAnywhere() {
        assertKeys(
                runner.withPropertyValues(
                        EMBEDDED, "spring.main.cloud-platform=kubernetes", "spring.kafka.security.protocol=SSL"),
                keys -> assertThat(keys).containsEntry("embedded", "data").doesNotContainKey("security.protocol"));
    }

    @Test
    void yamlKeepsTheNamesOfTopicsAndCanTurnTheConsoleOff() throws IOException {
        String yaml = """
                splashdam:
                  console: off
                  properties:
                    topic.Shop-orders_v2.partitions: 3
                """;
        var file = new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8));

        assertKeys(
                with(new YamlPropertySourceLoader().load("yaml", file).getFirst()),
                keys -> assertThat(keys)
                        .containsEntry("console", "off")
                        .containsEntry("topic.Shop-orders_v2.partitions", "3"));
    }

    @Test
    void environmentVariablesAreSettings() {
        Map<String, Object> variables = Map.of(
                "SPLASHDAM_STATE_DIR", "stores",
                "SPLASHDAM_EMBEDDED_DIRECTORY", "data",
                "SPLASHDAM_PROPERTIES_COMMIT_INTERVAL_MS", "50",
                "SPLASHDAM_HOME", "unrelated");

        assertKeys(
                with(new SystemEnvironmentPropertySource("systemEnvironment", variables)),
                keys -> assertThat(keys)
                        .containsAllEntriesOf(
                                Map.of("state.dir", "stores", "embedded", "data", "commit.interval.ms", "50")));
    }

    @Test
    void secretsAreFoundBesideAVariableThatRefersToItself() {
        runner.withPropertyValues("UNSET=${UNSET}", "vault=s3cr3t", "shop.password=${vault}")
                .run(context -> assertThat(context.getBean(ConfiguredPipeline.class)
                                .secrets(context.getEnvironment())
                                .hide("is s3cr3t"))
                        .isEqualTo("is [hidden]"));
    }

    private ApplicationContextRunner with(PropertySource<?> source) {
        return runner.withInitializer(
                context -> context.getEnvironment().getPropertySources().addFirst(source));
    }

    private static void assertKeys(ApplicationContextRunner runner, Consumer<Map<String, String>> check) {
        runner.run(context ->
                check.accept(context.getBean(ConfiguredPipeline.class).program().keys()));
    }
}
