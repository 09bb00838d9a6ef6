package io.splashdam.registry;

import static io.splashdam.registry.Rest.avro;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.record.BatchBuilder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The topic {@code __schemas}, and the memory of the registry. */
@Timeout(180)
class StorageIT {
    private static final String TOPIC = "__schemas";

    @TempDir
    Path directory;

    @Test
    void everythingSurvivesARestart() {
        List<String> paths = List.of("/schemas?deleted=true", "/config", "/mode/frozen");
        List<?> before;
        try (Splashdam splashdam = open(Map.of())) {
            var rest = new Rest(splashdam.schemaRegistryUrl());
            rest.put("/config", "{'compatibility':'NONE'}").json();
            rest.put("/mode/frozen", "{'mode':'READONLY'}").json();
            List.of("a", "größe", "c")
                    .forEach(field -> rest.register("s", avro(field)).id());
            rest.delete("/subjects/s/versions/1").json();
            rest.delete("/subjects/s/versions/3").json();
            rest.delete("/subjects/s/versions/3?permanent=true").json();
            before = paths.stream().map(path -> rest.get(path).json()).toList();
        }
        try (Splashdam splashdam = open(Map.of())) {
            var rest = new Rest(splashdam.schemaRegistryUrl());
            rest.get("/schemas/ids/2/schema").is(avro("größe"));
            assertThat(paths.stream().map(path -> rest.get(path).json())).isEqualTo(before);
            rest.register("s", avro("d")).is("{'id':4}");
        }
    }

    @Test
    void theDefaultsOfTheBrokerDoNotEndangerTheTopic() {
        try (Splashdam splashdam = open(Map.of(
                "durability",
                "os",
                "log.retention.ms",
                "1",
                "log.cleanup.policy",
                "compact",
                "message.max.bytes",
                "100"))) {
            new Rest(splashdam.schemaRegistryUrl()).register("s", avro("a")).id();
            assertThat(TopicConfig.ofExisting(
                                    Broker.of(splashdam).config(),
                                    Broker.of(splashdam).image().topic(TOPIC))
                            .overrides())
                    .containsAllEntriesOf(
                            Map.of("durability", "fsync", "retention.ms", "-1", "cleanup.policy", "delete"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void clientsCannotChangeTheTopic(boolean isCluster) throws Exception {
        var node = Splashdam.node(directory).listen(FreePorts.nextAddress()).set("schemas.listener", "127.0.0.1:0");
        try (Splashdam splashdam = (isCluster ? node.quorum("1@127.0.0.1:" + FreePorts.next()) : node).open();
                Admin admin = Admin.create(Map.of("bootstrap.servers", splashdam.listen(0)));
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", splashdam.listen(0)),
                        new StringSerializer(),
                        new StringSerializer())) {
            isRefused(
                    admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 1)))
                            .all(),
                    "schema registry");
            var rest = new Rest(splashdam.schemaRegistryUrl());
            rest.register("s", avro("a")).is("{'id':1}");

            isRefused(admin.deleteTopics(List.of(TOPIC)).all(), "cannot be deleted");
            isRefused(
                    admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2)))
                            .all(),
                    "more partitions");
            isRefused(set(admin, "retention.ms", "1"), "schema registry");
            set(admin, "leader.replication.throttled.replicas", "0:1").get();
            assertThatThrownBy(() -> admin.deleteRecords(
                                    Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(1)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidTopicException.class);
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>(TOPIC, "k", "v")).get())
                    .hasCauseInstanceOf(InvalidTopicException.class);
            assertThat(Broker.of(splashdam)
                            .topics()
                            .replaceConfigs(TOPIC, Map.of(), false)
                            .join()
                            .isDone())
                    .isFalse();
            assertThat(Broker.of(splashdam).client().deleteRecordsBefore(TOPIC, 0, 1))
                    .isCompletedExceptionally();
            assertThat(admin.listTopics().names().get()).isEmpty();
            rest.register("t", avro("b")).is("{'id':2}");
        }
    }

    private static KafkaFuture<Void> set(Admin admin, String key, String value) {
        return admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all();
    }

    private static void isRefused(KafkaFuture<?> result, String reason) {
        assertThatThrownBy(result::get).hasMessageContaining(reason);
    }

    @Test
    void aNewerFormatStopsTheRegistryAndForeignRecordsDoNot() {
        try (Splashdam splashdam = open(Map.of())) {
            var rest = new Rest(splashdam.schemaRegistryUrl());
            rest.get("/subjects").is("[]");
            Broker.of(splashdam).client().append(TOPIC, 0, batch("other", "text"));
            rest.register("s", avro("a")).is("{'id':1}");

            Broker.of(splashdam).client().append(TOPIC, 0, batch("splashdam.schemas.2", "{}"));
            rest.get("/schemas/ids/2").isRefused(50001, "newer version", "offset 2");
            rest.register("t", avro("b")).isRefused(50001);
            assertThat(splashdam.client().endOffset(TOPIC, 0)).isEqualTo(3);
        }
    }

    /** These records were written by the first version. Their schema is invalid, which replay does not notice. */
    @Test
    void theFirstFormatIsReadWithoutParsingSchemas() {
        try (Splashdam splashdam = open(Map.of())) {
            var rest = new Rest(splashdam.schemaRegistryUrl());
            rest.get("/subjects").is("[]");
            List<String> changes = List.of(
                    "'register':{'subject':'s','version':2,'schema':{'id':7,'type':'JSON','text':'?',"
                            + "'references':[{'name':'n','subject':'r','version':1}],'digest':'d'}}",
                    "'delete':{'subject':'s','versions':[2],'permanent':false}",
                    "'configure':{'subject':'','settings':{'compatibility':'FULL','normalize':true,'mode':'IMPORT'}}");
            for (int i = 0; i < changes.size(); i++) {
                String value = "{'revision':" + i + ",'owner':5,'change':{" + changes.get(i) + "}}";
                Broker.of(splashdam).client().append(TOPIC, 0, batch("splashdam.schemas.1", value.replace('\'', '"')));
            }
            rest.get("/schemas?deleted=true")
                    .is("[{'subject':'s','version':2,'id':7,'schemaType':'JSON','schema':'?','deleted':true,"
                            + "'references':[{'name':'n','subject':'r','version':1}]}]");
            rest.get("/config").is("{'compatibilityLevel':'FULL','normalize':true}");
        }
    }

    @Test
    void theMemoryIsLimitedAndAPermanentDeletionReleasesIt() {
        try (Splashdam splashdam = open(Map.of("schemas.max.bytes", "20000"))) {
            var rest = new Rest(splashdam.schemaRegistryUrl());
            rest.register("s", large("a", 10_000)).is("{'id':1}");
            rest.register("same", large("a", 10_000)).is("{'id':1}");
            rest.register("t", large("b", 10_000)).isRefused(42205, "schemas.max.bytes=20000");
            for (String subject : List.of("s", "same")) {
                rest.delete("/subjects/" + subject).json();
                rest.delete("/subjects/" + subject + "?permanent=true").json();
            }
            assertThat(Broker.of(splashdam).budgets().schemas().used()).isBetween(1L, 500L);
            rest.register("t", large("b", 10_000)).is("{'id':2}");
        }
    }

    @Test
    void aListIsLimitedAndCanBePaged() {
        try (Splashdam splashdam = open(Map.of())) {
            var rest = new Rest(splashdam.schemaRegistryUrl());
            for (int i = 0; i < 25; i++) {
                rest.register("s" + i, large("a", 200_000)).id();
            }
            rest.get("/schemas").isRefused(400, "limit");
            assertThat(rest.get("/schemas?offset=20&limit=10").json()).hasSize(5);
        }
    }

    private static String large(String name, int chars) {
        return "{'type':'record','name':'" + name + "','doc':'" + "x".repeat(chars) + "','fields':[]}";
    }

    private Splashdam open(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("schemas.listener", "127.0.0.1:0");
        return Splashdam.open(directory, all);
    }

    private static ByteBuffer batch(String key, String value) {
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(1_000));
        batch.append(1, key.getBytes(UTF_8), value.getBytes(UTF_8));
        return batch.build();
    }
}
