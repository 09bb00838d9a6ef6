package io.splashdam.server;

import static io.splashdam.broker.cluster.ApplicationsTopic.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.ApplicationsTopic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Eve has the documented ACLs for her application "eve", which reads "orders" and writes "results"
 * (docs/internals/design/security.md).
 */
class ApplicationsTopicIT {
    private final AuthorizedBroker node = new AuthorizedBroker();

    @BeforeEach
    void allow() {
        SecurityFixtures.addAcls(
                node.broker,
                "ALLOW eve CREATE TOPIC " + NAME,
                "ALLOW eve READ TOPIC " + NAME,
                "ALLOW eve WRITE TOPIC " + NAME,
                "ALLOW eve ALL GROUP eve",
                "ALLOW eve DESCRIBE GROUP shop",
                "ALLOW eve ALL TRANSACTIONAL_ID eve-*",
                "ALLOW eve READ TOPIC orders",
                "ALLOW eve WRITE TOPIC results");
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void recordRequiresTheGroupOfItsKey() throws Exception {
        create("eve", new NewTopic(NAME, 2, (short) 1));
        try (var eve = producer("eve", Map.of("enable.idempotence", false))) {
            for (String key : List.of("shop", "shop/stopped", "shop/instance/eve", "eve2", "/eve", "")) {
                assertRefused(eve.send(new ProducerRecord<>(NAME, 0, key, null)), GroupAuthorizationException.class);
                assertRefused(eve.send(new ProducerRecord<>(NAME, 1, key, "1")), GroupAuthorizationException.class);
            }
            assertThat(eve.send(new ProducerRecord<>(NAME, 0, "eve", null))
                            .get()
                            .offset())
                    .isZero();
            assertThat(eve.send(new ProducerRecord<>(NAME, 1, "eve/instance/1", "1"))
                            .get()
                            .offset())
                    .isZero();
        }
    }

    @Test
    void foreignKeyCannotHideInACompressedBatch() throws Exception {
        create("eve", new NewTopic(NAME, 2, (short) 1));
        try (var eve = producer("eve", Map.of("linger.ms", 60_000))) {
            var own = eve.send(new ProducerRecord<>(NAME, 0, "eve", null));
            var foreign = eve.send(new ProducerRecord<>(NAME, 0, "shop", null));
            eve.flush();
            assertRefused(own, GroupAuthorizationException.class);
            assertRefused(foreign, GroupAuthorizationException.class);
        }
    }

    @Test
    void summaryNamesOnlyTopicsThatItsUserMayUse() throws Exception {
        create("eve", new NewTopic(NAME, 2, (short) 1));
        String own = "repartitions=by-key\n0.inputs=orders\n0.outputs=by-key\n1.inputs=by-key\n1.outputs=results\n"
                + "2.outputs=\nclaimed=results\n";
        List<String> inventions = List.of(
                "0.inputs=orders,secret",
                "1.outputs=orders",
                "x=\r3.outputs=secret",
                "claimed=secret",
                "repartitions=by-key,secret\nclaimed=secret",
                "repartitions=secret\n0.inputs=secret\nrepartitions=by-key");
        try (var eve = producer("eve", Map.of("enable.idempotence", false))) {
            for (String invention : inventions) {
                assertRefused(
                        eve.send(new ProducerRecord<>(NAME, 0, "eve", own + invention)),
                        TopicAuthorizationException.class);
            }
            assertThat(eve.send(new ProducerRecord<>(NAME, 0, "eve", own)).get().offset())
                    .isZero();
        }
    }

    @Test
    void transactionCannotHoldBackTheAnnouncementsOfOthers() throws Exception {
        create("eve", new NewTopic(NAME, 2, (short) 1));
        try (var eve = producer("eve", Map.of("transactional.id", "eve-1"))) {
            eve.initTransactions();
            eve.beginTransaction();
            assertRefused(eve.send(new ProducerRecord<>(NAME, 0, "eve", null)), InvalidRecordException.class);
        }
    }

    @Test
    void superUserWritesAnyKeyButNoHugeRecord() throws Exception {
        create("root", new NewTopic(NAME, 2, (short) 1));
        try (var root = producer("root", Map.of("max.request.size", 10_000_000))) {
            assertThat(root.send(new ProducerRecord<>(NAME, 0, "shop", null))
                            .get()
                            .offset())
                    .isZero();
            String huge = "x".repeat(ApplicationsTopic.MAX_BATCH_BYTES);
            assertRefused(root.send(new ProducerRecord<>(NAME, 0, "shop", huge)), RecordTooLargeException.class);
        }
    }

    @Test
    void creatorCannotChooseTheSettings() throws Exception {
        create("eve", new NewTopic(NAME, 1, (short) 1).configs(Map.of("retention.ms", "1", "max.message.bytes", "1")));
        assertStandardTopic();
    }

    @Test
    void automaticCreationHasTheSameSettings() {
        try (var eve = producer("eve", Map.of())) {
            assertThat(eve.partitionsFor(NAME)).isNotEmpty();
        }
        assertStandardTopic();
    }

    @Test
    void superUserChoosesTheSettings() throws Exception {
        Map<String, String> settings = Map.of("cleanup.policy", "compact", "min.insync.replicas", "1");
        create("root", new NewTopic(NAME, 2, (short) 1).configs(settings));
        assertThat(node.broker.image().topic(NAME).configs()).isEqualTo(settings);
    }

    @Test
    void documentedAclAllowsNoOtherChange() throws Exception {
        create("eve", new NewTopic(NAME, 2, (short) 1));
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, NAME);
        var expiry = new AlterConfigOp(new ConfigEntry("cleanup.policy", "delete"), AlterConfigOp.OpType.SET);
        try (Admin eve = Admin.create(SecurityFixtures.clientSettings(node.bootstrap, "eve"))) {
            List<Future<Void>> changes = List.of(
                    eve.deleteRecords(Map.of(new TopicPartition(NAME, 0), RecordsToDelete.beforeOffset(-1)))
                            .all(),
                    eve.incrementalAlterConfigs(Map.of(resource, List.of(expiry)))
                            .all(),
                    eve.createPartitions(Map.of(NAME, NewPartitions.increaseTo(3)))
                            .all(),
                    eve.deleteTopics(List.of(NAME)).all());
            changes.forEach(change -> assertRefused(change, TopicAuthorizationException.class));
        }
        assertStandardTopic();
    }

    private void assertStandardTopic() {
        assertThat(node.broker.image().topic(NAME).partitions()).isEqualTo(ApplicationsTopic.PARTITIONS);
        assertThat(node.broker.image().topic(NAME).configs()).isEqualTo(ApplicationsTopic.SETTINGS);
    }

    private static void assertRefused(Future<?> result, Class<? extends Exception> cause) {
        assertThatThrownBy(result::get).hasCauseInstanceOf(cause);
    }

    private void create(String user, NewTopic topic) throws Exception {
        try (Admin admin = Admin.create(SecurityFixtures.clientSettings(node.bootstrap, user))) {
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    private KafkaProducer<String, String> producer(String user, Map<String, Object> more) {
        Map<String, Object> settings = SecurityFixtures.clientSettings(node.bootstrap, user);
        settings.put("compression.type", "gzip");
        settings.putAll(more);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
