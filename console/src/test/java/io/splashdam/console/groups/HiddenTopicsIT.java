package io.splashdam.console.groups;

import static io.splashdam.broker.access.SecurityFixtures.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.console.Api;
import io.splashdam.console.messages.Records;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

@Timeout(120)
class HiddenTopicsIT {
    private static List<Double> lags(Api user) {
        return user.get("groups/billing")
                .json()
                .at("/lagHistory/values")
                .valueStream()
                .map(JsonNode::asDouble)
                .toList();
    }

    @Test
    void theLagChartOfAGroupHasOnlyTheTopicsThatTheUserMaySee() {
        try (var splashdam = Splashdam.inMemory(SecurityFixtures.brokerSettings())) {
            Broker broker = Broker.of(splashdam);
            Map.of("orders", 2, "salaries", 5).forEach((topic, records) -> {
                splashdam.client().createTopic(topic, 1, Map.of());
                for (int i = 0; i < records; i++) {
                    Records.append(splashdam, topic, 0, "key", "value");
                }
                broker.client()
                        .groupOffsets()
                        .commit("billing", Map.of(new TopicPartition(topic, 0), 0L))
                        .join();
            });
            List.of("root", "ann").forEach(user -> SecurityFixtures.addUser(broker, user));
            SecurityFixtures.addAcls(broker, "ALLOW ann READ TOPIC orders", "ALLOW ann READ GROUP billing");
            Api api = new Api(splashdam.console(0));

            await().until(() -> lags(api.as("root", PASSWORD)).contains(7.0));

            assertThat(lags(api.as("ann", PASSWORD))).containsOnly(2.0);
        }
    }
}
