package io.splashdam.kraft.formation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.kraft.metadata.Images;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Test;

class CompatibilityTest {
    @Test
    void defaultFeaturesOfKafkaAreAccepted() throws IOException {
        Map<String, Short> levels = new HashMap<>();
        Feature.PRODUCTION_FEATURES.forEach(
                feature -> levels.put(feature.featureName(), feature.defaultLevel(MetadataVersion.latestProduction())));
        Compatibility.checkFeatures(levels);
    }

    @Test
    void newerMetadataVersionIsRefused() {
        short level = (short) (MetadataVersion.latestProduction().featureLevel() + 1);
        assertThatThrownBy(() -> Compatibility.checkFeatures(Map.of("metadata.version", level)))
                .hasMessageContaining("metadata.version=" + level);
    }

    @Test
    void tieredTopicIsRefused() {
        assertRefused(
                Images.setting(ConfigResource.Type.TOPIC, "t", "remote.storage.enable", "true"),
                "the topic t has remote.storage.enable=true");
    }

    @Test
    void groupWithADeadLetterTopicIsRefused() {
        assertRefused(
                Images.setting(ConfigResource.Type.GROUP, "g", "errors.deadletterqueue.topic.name", "dlq.jobs"),
                "the group g has errors.deadletterqueue.topic.name=dlq.jobs");
    }

    @Test
    void listenerWithAnotherProtocolIsRefused() {
        var broker = new RegisterBrokerRecord().setBrokerId(2).setFenced(false);
        broker.endPoints()
                .add(new RegisterBrokerRecord.BrokerEndpoint()
                        .setName("PLAINTEXT")
                        .setSecurityProtocol(SecurityProtocol.SASL_SSL.id));
        assertRefused(broker, "uses PLAINTEXT here, but SASL_SSL on broker 2");
    }

    private static void assertRefused(ApiMessage record, String reason) {
        MetadataImage image = Images.after(Images.withTopics("t"), record);
        assertThatThrownBy(() -> Compatibility.check(
                        image, BrokerConfig.of(Map.of("controller.quorum.bootstrap.servers", "localhost:9093"))))
                .isInstanceOf(JoinRefusedException.class)
                .hasMessageContaining(reason);
    }
}
