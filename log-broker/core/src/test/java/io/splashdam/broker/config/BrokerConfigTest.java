package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class BrokerConfigTest {
    private static final Machine MACHINE = new Machine(2, 256L << 20);

    private static BrokerConfig of(String... keysAndValues) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return BrokerConfig.of(map, Map.of(), List.of(), MACHINE);
    }

    private static void refused(String key, String value, String line) {
        assertThatThrownBy(() -> of(key, value))
                .isInstanceOf(ConfigException.class)
                .hasMessage(key + "=" + value + ": " + line);
    }

    @Test
    void sizesAndDurationsCanHaveUnits() {
        BrokerConfig config = of(
                "ring.max.bytes",
                "128mb",
                "connections.max.idle.ms",
                "2min",
                "log.retention.hours",
                "2d",
                "offsets.retention.minutes",
                "1h");
        assertThat(config.ring().maxBytes()).isEqualTo(128L << 20);
        assertThat(config.network().limits().idleMs()).isEqualTo(120_000);
        assertThat(config.group().offsetsRetentionMs()).isEqualTo(3_600_000);
        assertThat(config.settings().required(TopicSettings.RETENTION_MS.named("log.retention.hours")))
                .isEqualTo("48");
    }

    @Test
    void messagesContainTheKeyTheValueAndARemedy() {
        refused("num.partitions", "0", "expected a whole number, at least 1");
        refused("num.partitions", "many", "expected a whole number, at least 1");
        refused("log.retention.ms", "soon", "expected a whole number of ms, at least -1, such as 30000 or 30s");
        refused("log.roll.hours", "90min", "expected a whole number of hours, at least 1, such as 168 or 7d");
        refused(
                "log.segment.bytes",
                "1kb",
                "expected a whole number of bytes, at least 1048576, such as 67108864 or 64mb");
        refused("compression.lz4.level", "18", "expected a whole number from 1 to 17");
        refused("log.cleanup.policy", "shred", "'shred' is not compact or delete");
        refused("log.message.timestamp.type", "createtime", "expected CreateTime or LogAppendTime");
        refused("auto.create.topics.enable", "yes", "expected true or false");
        refused("ring.slots", "1000", "expected a power of two, such as 512");
        refused(
                "queued.max.request.bytes",
                "1000",
                "expected -1, or at least socket.request.max.bytes, which is 104857600");
        refused(
                "group.max.session.timeout.ms",
                "5000",
                "expected at least group.min.session.timeout.ms, which is 6000");
    }

    @Test
    void unknownKeysAreRejectedWithASuggestion() {
        refused("log.retention.mss", "1", "there is no such setting; did you mean log.retention.ms?");
        refused("num.partition", "3", "there is no such setting; did you mean num.partitions?");
        refused("rign.slots", "8", "there is no such setting; did you mean ring.slots?");
        refused(
                "retention.ms",
                "1",
                "this is a topic setting; to set the default for all topics, use log.retention.ms");
        refused("x", "1", "there is no such setting; remove it");
    }

    @Test
    void settingsWithoutEffectAreListedInOneWarning() {
        BrokerConfig config = of("num.io.threads", "8", "log.cleaner.threads", "2", "num.partitions", "3");
        assertThat(config.numPartitions()).isEqualTo(3);
        assertThat(config.warnings())
                .containsExactly("these Kafka settings have no effect: log.cleaner.threads, num.io.threads");
    }

    @Test
    void allErrorsAreReportedTogether() {
        assertThatThrownBy(() -> of(
                        "num.partitions", "0",
                        "ring.slots", "3",
                        "log.retention.mss", "1",
                        "quota.producer.default", "1",
                        "listeners", "TLS://h:1",
                        "log.dirs", "/a,/b"))
                .isInstanceOfSatisfying(
                        ConfigException.class, e -> assertThat(e.count()).isEqualTo(6))
                .message()
                .satisfies(message -> assertThat(message.lines())
                        .extracting(line -> line.substring(0, line.indexOf('=')))
                        .containsExactly(
                                "log.retention.mss",
                                "num.partitions",
                                "quota.producer.default",
                                "log.dirs",
                                "listeners",
                                "ring.slots"));
    }

    @Test
    void settingsForSecurityOrDurabilityAreRejected() {
        for (String key : new String[] {
            "sasl.login.class",
            "ssl.provider",
            "listener.name.external.ssl.engine.factory.class",
            "client.quota.callback.class",
            "remote.log.storage.manager.class.name",
        }) {
            assertThatThrownBy(() -> of(key, "something"))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("remove it");
        }
        refused("remote.log.storage.system.enable", "true", "is not supported yet; remove it");
        assertThat(of("remote.log.storage.system.enable", "false").warnings()).hasSize(1);
    }

    @Test
    void settingsOfAuthorizationThatWouldNotWorkAreReported() {
        assertThatThrownBy(() -> of("authorizer.class.name", "com.example.Own"))
                .hasMessageContaining("plug-ins are not supported");
        assertThatThrownBy(() -> of("super.users", "admin")).hasMessageContaining("User:admin");
        assertThat(of("super.users", "User:admin").warnings()).hasSize(1);
    }

    @Test
    void secretsAreNotShown() {
        assertThatThrownBy(() -> of("delegation.token.secret.key", "hunter2"))
                .hasMessageStartingWith("delegation.token.secret.key=[hidden]")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void defaultsAreKafkasExceptWhereTheTableSaysWhy() {
        Properties kafka = new Properties();
        try (var in = BrokerConfigTest.class.getResourceAsStream("kafka-4.4-broker-defaults.properties")) {
            kafka.load(in);
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        Map<String, String> differing = new HashMap<>();
        for (Setting setting : BrokerSettings.all().values()) {
            String theirs = kafka.getProperty(setting.name());
            String ours = setting.defaultText() == null ? "null" : setting.defaultText();
            if (theirs != null && !theirs.equals(ours)) {
                differing.put(setting.name(), ours);
            }
        }
        assertThat(differing)
                .containsOnlyKeys(
                        "node.id",
                        "socket.send.buffer.bytes",
                        "socket.receive.buffer.bytes",
                        "sasl.enabled.mechanisms",
                        "sasl.mechanism.controller.protocol",
                        "sasl.mechanism.inter.broker.protocol",
                        "broker.session.timeout.ms",
                        "broker.heartbeat.interval.ms",
                        "controller.quorum.election.timeout.ms",
                        "controller.quorum.election.backoff.max.ms",
                        "controller.quorum.append.linger.ms",
                        "controller.quorum.auto.join.enable",
                        "metadata.log.segment.bytes",
                        "replica.selector.class",
                        "listeners",
                        "num.network.threads",
                        "max.connections",
                        "log.dir",
                        "log.cleaner.dedupe.buffer.size",
                        "group.initial.rebalance.delay.ms",
                        "group.consumer.assignment.interval.ms",
                        "group.streams.assignment.interval.ms",
                        "group.share.assignment.interval.ms",
                        "share.coordinator.state.topic.num.partitions",
                        "group.streams.initial.rebalance.delay.ms",
                        "offsets.topic.num.partitions",
                        "transaction.state.log.num.partitions");
    }
}
