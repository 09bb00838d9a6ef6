package io.splashdam.server;

import static io.splashdam.server.AuthorizedBroker.fetch;
import static io.splashdam.server.AuthorizedBroker.produce;
import static io.splashdam.server.AuthorizedBroker.sample;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.quota.QuotaType;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class QuotaEnforcementIT {
    private final AuthorizedBroker node = new AuthorizedBroker();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void producerThatIgnoresTheThrottleTimeIsMutedOnEachConnection() {
        limitAlice(QuotaType.PRODUCE, 100);
        RawClient first = node.as("alice");
        RawClient second = node.as("alice");
        assertThat(produce(first, "orders", 10_000).throttleTimeMs()).isBetween(90_000, 92_000);
        assertThat(produce(second, "orders", 1).throttleTimeMs()).isPositive();
        assertThat(first.send(new MetadataRequestData(), 12).isSilentFor(200)).isTrue();
        assertThat(produce(node.as("root"), "orders", 10_000).throttleTimeMs()).isZero();
    }

    @Test
    void mutedConnectionIsServedAgain() {
        limitAlice(QuotaType.PRODUCE, 10_000);
        RawClient alice = node.as("alice");
        assertThat(produce(alice, "orders", 101_000).throttleTimeMs()).isPositive();
        assertThat(alice.ask(new MetadataRequestData(), 12, MetadataResponseData.class)
                        .brokers())
                .hasSize(1);
    }

    @Test
    void consumerAboveItsQuotaGetsNoRecords() {
        limitAlice(QuotaType.FETCH, 1_000);
        produce(node.as("root"), "orders", 9_000);
        RawClient alice = node.as("alice");
        assertThat(alice.ask(fetch("orders"), 12, FetchResponseData.class).responses())
                .hasSize(1);
        var second = alice.ask(fetch("orders").setSessionEpoch(0), 12, FetchResponseData.class);
        assertThat(second.responses()).isEmpty();
        assertThat(second.sessionId()).isZero();
        assertThat(second.throttleTimeMs()).isPositive();
    }

    @Test
    @Tag("soak")
    void throttledConsumerReceivesEveryRecord() {
        limitAlice(QuotaType.FETCH, 100_000);
        RawClient root = node.as("root");
        IntStream.range(0, 150).forEach(i -> produce(root, "orders", 10_000));
        Map<String, Object> settings = SecurityFixtures.clientSettings(node.bootstrap, "alice");
        settings.putAll(Map.of("auto.offset.reset", "earliest", "max.partition.fetch.bytes", 50_000));
        List<Long> offsets = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            while (offsets.size() < 150) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
            }
            assertThat(consumer.metrics().values())
                    .anyMatch(metric -> metric.metricName().name().equals("fetch-throttle-time-max")
                            && (double) metric.metricValue() > 0);
        }
        assertThat(offsets).hasSize(150).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void requestTimeIsThrottledForAtMostOneWindow() {
        limitAlice(QuotaType.REQUEST, 1e-9);
        RawClient alice = node.as("alice");
        alice.ask(new MetadataRequestData(), 12, MetadataResponseData.class);
        assertThat(alice.ask(new MetadataRequestData(), 12, MetadataResponseData.class)
                        .throttleTimeMs())
                .isEqualTo(1_000);
    }

    @Test
    void mutationsAreRefusedAfterABurstExceptForOldClients() {
        limitAlice(QuotaType.MUTATION, 0.01);
        assertThat(create("in/valid", 7)).isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
        assertThat(create("first", 7)).isEqualTo(ErrorCode.NONE);
        assertThat(create("second", 7)).isEqualTo(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
        node.as("alice").ask(sample(new MetadataRequestData(), 3, "second", Map.of()), 3, MetadataResponseData.class);
        assertThat(create("second", 5)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void addressAboveItsConnectionRateIsRefused() {
        SecurityFixtures.setQuota(node.broker, new QuotaEntity(null, null, "127.0.0.1"), QuotaType.CONNECTION, 1);
        node.as("alice");
        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> node.as("alice")))
                .isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void overrideLimitsTheConnectionsOfAnAddressAtOnce() {
        node.broker
                .brokers()
                .replaceConfigs("", Map.of("max.connections.per.ip.overrides", "127.0.0.1:1"), false)
                .join();
        node.as("alice");
        assertThatThrownBy(() -> node.as("alice")).isInstanceOf(UncheckedIOException.class);
    }

    private ErrorCode create(String topic, int version) {
        var request = sample(new CreateTopicsRequestData(), version, topic, Map.of("validate_only", false));
        return ErrorCode.of(node.as("alice")
                .ask(request, version, CreateTopicsResponseData.class)
                .topics()
                .find(topic)
                .errorCode());
    }

    private void limitAlice(QuotaType type, double value) {
        SecurityFixtures.addAcls(node.broker, "ALLOW alice ALL TOPIC *");
        SecurityFixtures.setQuota(node.broker, new QuotaEntity("alice", null, null), type, value);
    }
}
