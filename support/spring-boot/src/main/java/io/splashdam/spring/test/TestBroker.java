package io.splashdam.spring.test;

import io.splashdam.broker.Splashdam;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.FileSystemUtils;

/** Opens a broker before a test's context starts, and points all settings at it. Equal values let Spring reuse the context. */
record TestBroker(List<String> topics, int partitions, boolean permitsExternalDatabase) implements ContextCustomizer {
    /** Hides the address and the security of the application's real cluster. */
    private record Connection(String address) implements KafkaConnectionDetails {
        @Override
        public List<String> getBootstrapServers() {
            return List.of(address);
        }

        @Override
        public String getSecurityProtocol() {
            return "PLAINTEXT";
        }
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        Path state = temporaryDirectory();
        Splashdam broker = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"));
        var beans = (GenericApplicationContext) context;
        beans.registerBean("splashdamTestBroker", Splashdam.class, () -> broker, bean -> bean.setPrimary(true));
        beans.getDefaultListableBeanFactory().registerDisposableBean("splashdamTestState", () -> {
            broker.close();
            FileSystemUtils.deleteRecursively(state);
        });
        topics.forEach(topic -> broker.client().createTopicIfAbsent(topic, partitions, Map.of()));

        var connection = new Connection(broker.listen(0));
        beans.registerBean(
                "splashdamTestConnection",
                KafkaConnectionDetails.class,
                () -> connection,
                bean -> bean.setPrimary(true));
        if (!permitsExternalDatabase) {
            beans.getBeanFactory().addBeanPostProcessor(new DatabaseGuard());
        }
        Map<String, Object> settings = ofClients(connection.address(), broker.schemaRegistryUrl());
        settings.put("splashdam.schema-registry-url", broker.schemaRegistryUrl());
        settings.put("splashdam.state-dir", state.toString());
        settings.put("splashdam.console", "off");
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("splashdamTest", settings));
        new NoExit().customizeContext(context, configuration);
    }

    /** Each kind of client can have its own addresses, and the application's own factories read them without the {@link Connection}. */
    private static Map<String, Object> ofClients(String address, String registryUrl) {
        Map<String, Object> settings = new HashMap<>();
        for (String client : List.of("", "consumer.", "producer.", "streams.")) {
            String prefix = "spring.kafka." + client;
            settings.put(prefix + "bootstrap-servers", address);
            settings.put(prefix + "security.protocol", "PLAINTEXT");
            settings.put(prefix + "properties.bootstrap.servers", address);
            settings.put(prefix + "properties.security.protocol", "PLAINTEXT");
            settings.put(prefix + "properties.schema.registry.url", registryUrl);
        }
        return settings;
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("splashdam-test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
