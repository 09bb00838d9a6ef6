package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Endpoint;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The configuration files of Apache Kafka and the environment variables of its container images can configure a broker
 * without changes.
 */
class KafkaFilesTest {
    private static BrokerConfig load(String file) {
        try {
            Path path = Path.of(KafkaFilesTest.class
                    .getResource("shipped/" + file + ".properties")
                    .toURI());
            return new BrokerConfigSources().file(path).load();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static BrokerConfig environment(String... namesAndValues) {
        Map<String, String> variables = new HashMap<>(Map.of("PATH", "/bin", "KAFKA_HOME", "/opt/kafka"));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            variables.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new BrokerConfigSources().environment(variables).load();
    }

    private static List<String> listeners(BrokerConfig config) {
        return config.network().listeners().stream()
                .map(listener -> listener.bind() + " " + listener.advertised())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.8-kraft-server", "3.9-kraft-server", "3.9-kraft-reconfig-server", "4.4-server"})
    void aFileForANodeThatIsBrokerAndControllerConfiguresABroker(String file) {
        BrokerConfig config = load(file);
        assertThat(listeners(config)).containsExactly("PLAINTEXT://:9092 PLAINTEXT://localhost:9092");
        assertThat(config.dataDirectory()).isEqualTo("/tmp/kraft-combined-logs");
        assertThat(config.cluster()).isNull();
        assertThat(config.warnings()).hasSize(2);
        assertThat(config.warnings().get(0))
                .startsWith("these Kafka settings have no effect: ")
                .contains("num.io.threads, num.recovery.threads.per.data.dir")
                .doesNotContain("listener");
        assertThat(config.warnings().get(1))
                .isEqualTo("CONTROLLER://:9093 is not opened: this broker is its own controller");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.9-kraft-broker", "4.4-broker"})
    void aFileForABrokerConfiguresOneThatJoinsItsCluster(String file) {
        BrokerConfig config = load(file);
        assertThat(config.nodeId()).isEqualTo(2);
        assertThat(listeners(config)).containsExactly("PLAINTEXT://localhost:9092 PLAINTEXT://localhost:9092");
        assertThat(config.warnings()).singleElement().asString().doesNotContain("controller.quorum");
        assertThat(config.cluster().controllerListener()).isNull();
        assertThat(config.cluster().bootstrapServers()).containsExactly(new Endpoint("CONTROLLER", "localhost", 9093));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.8-server", "3.9-server"})
    void aFileForZooKeeperConfiguresABrokerThatRunsAlone(String file) {
        BrokerConfig config = load(file);
        assertThat(config.nodeId()).isZero();
        assertThat(config.dataDirectory()).isEqualTo("/tmp/kafka-logs");
        assertThat(config.warnings())
                .hasSize(2)
                .last()
                .isEqualTo("this broker runs alone, and does not join the cluster of zookeeper.connect=localhost:2181");
    }

    @Test
    void aFileForAControllerConfiguresOneWithoutABroker() {
        BrokerConfig config = load("3.9-kraft-controller");
        assertThat(config.cluster().isBroker()).isFalse();
        assertThat(listeners(config)).isEmpty();
        assertThat(config.cluster().controllerListener())
                .isEqualTo(new ListenerConfig(
                        new Endpoint("CONTROLLER", "", 9093), new Endpoint("CONTROLLER", "localhost", 9093)));
    }

    @Test
    void aFileForAControllerWithoutTheIdsOfTheVotersIsRefusedWithTheReason() {
        assertThatThrownBy(() -> load("4.4-controller"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("controller.quorum.voters", "list all controllers as ID@HOST:PORT");
    }

    @Test
    void variablesOfTheApacheImageConfigureABroker() {
        BrokerConfig config = environment(
                "KAFKA_NODE_ID", "3",
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT",
                "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT_HOST://localhost:9092,PLAINTEXT://broker:19092",
                "KAFKA_PROCESS_ROLES", "broker,controller",
                "KAFKA_CONTROLLER_QUORUM_VOTERS", "3@broker:29093",
                "KAFKA_LISTENERS", "CONTROLLER://:29093,PLAINTEXT_HOST://:9092,PLAINTEXT://:19092",
                "KAFKA_INTER_BROKER_LISTENER_NAME", "PLAINTEXT",
                "KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER",
                "CLUSTER_ID", "4L6g3nShT-eMCtK--X86sw",
                "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "1",
                "KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", "0",
                "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR", "1",
                "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR", "1",
                "KAFKA_HEAP_OPTS", "-Xmx1g",
                "KAFKA_LOG_DIRS", "/tmp/kraft-combined-logs");
        assertThat(config.nodeId()).isEqualTo(3);
        assertThat(config.cluster()).isNull();
        assertThat(config.dataDirectory()).isEqualTo("/tmp/kraft-combined-logs");
        assertThat(listeners(config))
                .containsExactly(
                        "PLAINTEXT_HOST://:9092 PLAINTEXT_HOST://localhost:9092",
                        "PLAINTEXT://:19092 PLAINTEXT://broker:19092");
        assertThat(config.warnings().get(0)).endsWith("; ignored variables: KAFKA_HEAP_OPTS, KAFKA_HOME");
    }

    @Test
    void variablesOfTheConfluentImageConfigureABroker() {
        BrokerConfig zooKeeper = environment(
                "KAFKA_BROKER_ID", "1",
                "KAFKA_ZOOKEEPER_CONNECT", "zookeeper:2181",
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT",
                "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://broker:29092,PLAINTEXT_HOST://localhost:9092",
                "KAFKA_METRIC_REPORTERS", "io.confluent.metrics.reporter.ConfluentMetricsReporter",
                "KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR", "1",
                "KAFKA_JMX_PORT", "9101",
                "KAFKA_JMX_HOSTNAME", "localhost");
        // The container image opens the listeners on all addresses.
        assertThat(listeners(zooKeeper))
                .containsExactly(
                        "PLAINTEXT://:29092 PLAINTEXT://broker:29092",
                        "PLAINTEXT_HOST://:9092 PLAINTEXT_HOST://localhost:9092");
    }

    @Test
    void variablesOfTheBitnamiImageConfigureABroker() {
        BrokerConfig config = environment(
                "KAFKA_ENABLE_KRAFT", "yes",
                "KAFKA_NODE_ID", "7",
                "KAFKA_CFG_NODE_ID", "0",
                "KAFKA_CFG_PROCESS_ROLES", "controller,broker",
                "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", "0@kafka:9093",
                "KAFKA_CFG_LISTENERS", "PLAINTEXT://:9092,CONTROLLER://:9093",
                "KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
                "KAFKA_CFG_CONTROLLER_LISTENER_NAMES", "CONTROLLER",
                "ALLOW_PLAINTEXT_LISTENER", "yes");
        assertThat(config.nodeId()).isZero();
        assertThat(listeners(config)).containsExactly("PLAINTEXT://:9092 PLAINTEXT://:9092");
    }

    @Test
    void variablesOfOtherProgramsAreNotRead() {
        BrokerConfig config = environment(
                "KAFKA_OPTS", "-Dx=y",
                "KAFKA_BOOTSTRAP_SERVERS", "kafka:9092",
                "KAFKA_SASL_MECHANISM", "PLAIN",
                "KAFKA_COMPRESSION_TYPE", "zstd",
                "KAFKA_PORT", "tcp://10.0.0.1:9092");
        assertThat(config.warnings()).isEmpty();
        assertThat(config.settings().required(BrokerSettings.all().get("compression.type")))
                .isEqualTo("producer");
        assertThat(environment("KAFKA_PORT", "tcp://10.0.0.1:9092", "KAFKA_LISTENERS", "PLAINTEXT://localhost:1")
                        .warnings())
                .hasSize(1);
    }

    @Test
    void securitySettingsInTheEnvironmentAreRejected() {
        assertThatThrownBy(() -> environment(
                        "KAFKA_LISTENERS", "PLAINTEXT://localhost:9092",
                        "KAFKA_AUTHORIZER_CLASS_NAME", "com.example.Own"))
                .hasMessageContaining("(from KAFKA_AUTHORIZER_CLASS_NAME): plug-ins are not supported");
    }

    @Test
    void variablesOfSplashdamTakePrecedence() {
        assertThat(environment(
                                "KAFKA_LISTENERS", "PLAINTEXT://localhost:1",
                                "KAFKA_NUM_PARTITIONS", "2",
                                "SPLASHDAM_NUM_PARTITIONS", "3")
                        .numPartitions())
                .isEqualTo(3);
    }

    @Test
    void underscoresAreTranslatedAsInKafkasImages() {
        assertThat(KafkaEnvironment.key("KAFKA_ABC_DEF")).isEqualTo("abc.def");
        assertThat(KafkaEnvironment.key("KAFKA_ABC__DEF")).isEqualTo("abc_def");
        assertThat(KafkaEnvironment.key("KAFKA_ABC___DEF")).isEqualTo("abc-def");
        assertThat(KafkaEnvironment.key("KAFKA_CFG_ABC_DEF")).isEqualTo("abc.def");
        assertThat(KafkaEnvironment.key("PATH")).isNull();
    }
}
