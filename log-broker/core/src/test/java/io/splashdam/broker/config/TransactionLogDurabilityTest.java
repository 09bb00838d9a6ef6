package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.log.Durability;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TransactionLogDurabilityTest {
    @Test
    void theTransactionLogIsForcedUnlessItHasItsOwnSetting() {
        assertThat(durabilityOf(ClusterImage.TRANSACTIONS_TOPIC, Map.of())).isEqualTo(Durability.FSYNC);
        assertThat(durabilityOf(ClusterImage.TRANSACTIONS_TOPIC, Map.of("durability", "os")))
                .isEqualTo(Durability.OS);
        assertThat(durabilityOf("orders", Map.of())).isEqualTo(Durability.OS);
    }

    private static Durability durabilityOf(String name, Map<String, String> settings) {
        var topic = new TopicImage(
                new UUID(1, 1), name, settings, List.of(new PartitionImage(List.of(1), List.of(1), 1, 0, 0)));
        return TopicConfig.ofExisting(BrokerConfig.of(Map.of("durability", "os")), topic)
                .toLogConfig()
                .durability();
    }
}
