package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.setting.Endpoint;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterConfigTest {
    @Test
    void clusterFlagsTakePrecedenceOverKafkasConfigurationForOneNode() {
        Map<String, String> ofKafka = Map.of(
                "KAFKA_PROCESS_ROLES", "broker,controller",
                "KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER",
                "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS", "localhost:9093");
        var sources = new BrokerConfigSources().environment(ofKafka);

        ClusterConfig first = sources.cluster("1@a:9093", null).load().cluster();
        ClusterConfig joining = sources.cluster("1@a:9093", "b:9092").load().cluster();

        assertThat(first.joinsAsVoter()).isFalse();
        assertThat(joining.joinsAsVoter()).isTrue();
    }

    @Test
    void votersMakeANodeWithBothRoles() {
        BrokerConfig config = BrokerConfig.of(Map.of("node.id", "2", Roles.VOTERS, "1@a:9192, 2@[::1]:9192"));
        assertThat(config.cluster().isBroker()).isTrue();
        assertThat(config.cluster().controllerListener().bind()).isEqualTo(new Endpoint("CONTROLLER", "::1", 9192));
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void internalTopicsOfAClusterHaveKafkasPartitionCountUnlessItIsSet() {
        BrokerConfig config = BrokerConfig.of(Map.of(Roles.VOTERS, "1@a:1", "offsets.topic.num.partitions", "7"));
        assertThat(config.group().offsetsTopicPartitions()).isEqualTo(7);
        assertThat(config.transaction().topicPartitions()).isEqualTo(50);
    }

    @Test
    void oneVoterIsAClusterUnlessItIsKafkasConfigurationForOneNode() {
        assertThat(BrokerConfig.of(Map.of(Roles.VOTERS, "1@a:1")).cluster()).isNotNull();
        assertThat(BrokerConfig.of(Map.of(Roles.VOTERS, "1@a:1", Roles.LISTENER_NAMES, "CONTROLLER"))
                        .cluster())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            controller.quorum.voters       | a:1             | expected ID@HOST:PORT
            controller.quorum.voters       | 1@a:1,1@b:1     | its own id
            controller.quorum.voters       | 1@a:1,2@a:1     | its own address
            controller.quorum.voters       | 1@0.0.0.0:1     | other nodes can connect to
            controller.quorum.voters       | 1@a:9092        | a port of its own
            listeners                      | PLAINTEXT://a:0 | a port other than 0
            process.roles                  | leader          | expected broker, controller
            listener.security.protocol.map | CONTROLLER:SSL  | requires a certificate
            broker.session.timeout.ms      | 600             | at most half
            """)
    void invalidSettingIsRefusedInOneLine(String key, String value, String remedy) {
        Map<String, String> settings = new HashMap<>(Map.of(Roles.VOTERS, "1@a:1,2@b:1"));
        settings.put(key, value);
        assertThatThrownBy(() -> BrokerConfig.of(settings))
                .hasMessageContaining(remedy)
                .message()
                .hasLineCount(1);
    }
}
