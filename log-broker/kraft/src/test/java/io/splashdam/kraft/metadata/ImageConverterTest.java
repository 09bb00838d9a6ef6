package io.splashdam.kraft.metadata;

import static io.splashdam.kraft.metadata.Images.setting;
import static org.apache.kafka.common.config.ConfigResource.Type.BROKER;
import static org.apache.kafka.common.config.ConfigResource.Type.GROUP;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.config.BrokerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.common.KRaftVersion;
import org.junit.jupiter.api.Test;

class ImageConverterTest {
    private final List<String> ignored = new ArrayList<>();
    private final ImageConverter converter =
            new ImageConverter("cluster", BrokerConfig.defaults(), (resource, key) -> ignored.add(key));
    private MetadataImage source = Images.withTopics("a", "b");

    @Test
    void onlyChangedTopicsAreNewObjects() {
        ClusterImage before = after();
        assertThat(after(new NoOpRecord())).isSameAs(before);
        ClusterImage changed = after(new PartitionChangeRecord()
                .setTopicId(Images.id("a"))
                .setPartitionId(0)
                .setLeader(2)
                .setIsr(List.of(2))
                .setEligibleLeaderReplicas(List.of(1)));
        assertThat(changed.topic("b")).isSameAs(before.topic("b"));
        assertThat(changed.topic("a").assignment())
                .containsExactly(new PartitionImage(
                        List.of(1, 2), List.of(2), 2, 1, 1, List.of(1), List.of(), List.of(), List.of(), false));
        assertThat(after(new RemoveTopicRecord().setTopicId(Images.id("a"))).topics())
                .containsExactly(before.topic("b"));
    }

    @Test
    void settingsThatThisBrokerCannotApplyAreDroppedWithOneWarning() {
        after(
                setting(TOPIC, "a", "unknown", "1"),
                setting(BROKER, "", "num.io.threads", "3"),
                setting(GROUP, "g", "errors.deadletterqueue.topic.name", "dlq.a"));
        ClusterImage image =
                after(setting(TOPIC, "a", "retention.ms", "5"), setting(BROKER, "", "min.insync.replicas", "2"));
        assertThat(image.topic("a").configs()).isEqualTo(Map.of("retention.ms", "5"));
        assertThat(image.brokerConfigs("")).isEqualTo(Map.of("min.insync.replicas", "2"));
        assertThat(image.groupConfigs("g")).isEmpty();
        assertThat(ignored).containsExactlyInAnyOrder("unknown", "num.io.threads", "errors.deadletterqueue.topic.name");
    }

    @Test
    void topicsAreCheckedAgainWhenTheDefaultsChange() {
        assertThat(after(setting(TOPIC, "a", "max.compaction.lag.ms", "10"))
                        .topic("a")
                        .configs())
                .hasSize(1);
        assertThat(after(setting(BROKER, "1", "log.cleaner.min.compaction.lag.ms", "20"))
                        .topic("a")
                        .configs())
                .isEmpty();
        assertThat(after(setting(BROKER, "1", "log.cleaner.min.compaction.lag.ms", null))
                        .topic("a")
                        .configs())
                .hasSize(1);
    }

    @Test
    void featureWithoutARecordIsOff() {
        assertThat(after().features().transactionVersion()).isZero();
    }

    @Test
    void durabilityOfReplicasFollowsThePrecedenceOfSettings() {
        var durability = new ReplicaDurability(BrokerConfig.of(Map.of("durability", "os")));
        assertThat(durability.isAllForced(after())).isFalse();
        assertThat(durability.isAllForced(after(setting(BROKER, "", "durability", "fsync"))))
                .isTrue();
        assertThat(durability.isAllForced(after(setting(BROKER, "1", "durability", "os"))))
                .isFalse();
        assertThat(durability.isAllForced(after(setting(TOPIC, "a", "durability", "fsync"))))
                .isFalse();
        assertThat(durability.isAllForced(after(setting(TOPIC, "b", "durability", "fsync"))))
                .isTrue();
    }

    private ClusterImage after(ApiMessage... records) {
        source = Images.after(source, records);
        return converter.convert(source, 3, KRaftVersion.KRAFT_VERSION_1);
    }
}
