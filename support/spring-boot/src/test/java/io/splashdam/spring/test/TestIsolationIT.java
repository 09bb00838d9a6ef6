package io.splashdam.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.jdbc.Database;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.AnnotationConfigContextLoader;

/** Checks that the context of a test reaches nothing that the application's settings name for production. */
class TestIsolationIT {
    private static final String REAL = "127.0.0.1:1";
    private static final Database EXTERNAL = Database.at("jdbc:postgresql://" + REAL + "/shop?password=s3cr3t");

    @PipelineTest
    private interface Usual {}

    @PipelineTest(externalDatabase = true)
    private interface Confirmed {}

    private interface WithoutAnnotation {}

    @Test
    void allClientsUseTheBrokerAndTheRegistryOfTheTest() {
        contextOf(
                        Usual.class,
                        "spring.kafka.consumer.bootstrap-servers=" + REAL,
                        "spring.kafka.properties.bootstrap.servers=" + REAL,
                        "spring.kafka.properties.security.protocol=SASL_SSL",
                        "spring.kafka.producer.properties[schema.registry.url]=http://" + REAL)
                .withConfiguration(AutoConfigurations.of(KafkaAutoConfiguration.class))
                .withBean(Database.class, () -> Database.at("jdbc:h2:mem:shop"))
                .run(context -> {
                    Splashdam broker = context.getBean(Splashdam.class);
                    ProducerFactory<?, ?> producers = context.getBean(ProducerFactory.class);
                    Map<String, Object> ofOwnConsumer = KafkaConfigBuilder.of(context.getBean(KafkaProperties.class))
                            .consumer()
                            .build();

                    assertThat(producers.getConfigurationProperties())
                            .containsEntry("schema.registry.url", broker.schemaRegistryUrl());
                    assertThat(ofOwnConsumer)
                            .containsEntry(
                                    "bootstrap.servers",
                                    context.getBean(KafkaConnectionDetails.class)
                                            .getBootstrapServers()
                                            .getFirst())
                            .containsEntry("security.protocol", "PLAINTEXT");
                });
    }

    @Test
    void aDatabaseThatOutlivesTheTestMustBeConfirmed() {
        contextOf(Usual.class)
                .withBean(Database.class, () -> EXTERNAL)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll(REAL + "/shop", "externalDatabase = true")
                        .hasMessageNotContaining("s3cr3t"));
        contextOf(Confirmed.class)
                .withBean(Database.class, () -> EXTERNAL)
                .run(context -> assertThat(context).hasSingleBean(Database.class));
    }

    @Test
    void aFailedPipelineDoesNotEndTheProcessOfAnyTest() {
        contextOf(WithoutAnnotation.class)
                .run(context -> assertThat(context.getEnvironment().getProperty("splashdam.exit-on-failure"))
                        .isEqualTo("false"));
    }

    private static ApplicationContextRunner contextOf(Class<?> test, String... settings) {
        var configuration = new MergedContextConfiguration(test, null, null, null, new AnnotationConfigContextLoader());
        return new ApplicationContextRunner()
                .withPropertyValues(settings)
                .withInitializer(context -> new TestBrokerFactory()
                        .createContextCustomizer(test, List.of())
                        .customizeContext(context, configuration));
    }
}
