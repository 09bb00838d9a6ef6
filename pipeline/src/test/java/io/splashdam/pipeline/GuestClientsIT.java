package io.splashdam.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs three chained applications on a cluster that belongs to someone else, with the ACLs of the documentation. */
@Tag("soak")
@Timeout(280)
class GuestClientsIT {
    private static final int MAX_CLIENTS = 25;
    private static final List<String> OPENED = new CopyOnWriteArrayList<>();
    private static final List<String> CLOSED = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    /** Each client creates one. */
    public static final class Counter implements MetricsReporter {
        private String id = "";

        @Override
        public void configure(Map<String, ?> settings) {
            // The registry of an application's own metrics is not a client.
            if (settings.containsKey("bootstrap.servers")) {
                id = String.valueOf(settings.get("client.id"));
                OPENED.add(id);
            }
        }

        @Override
        public void init(List<KafkaMetric> metrics) {}

        @Override
        public void metricChange(KafkaMetric metric) {}

        @Override
        public void metricRemoval(KafkaMetric metric) {}

        @Override
        public void close() {
            if (!id.isEmpty()) {
                CLOSED.add(id);
                // An Admin client closes its reporters twice.
                id = "";
            }
        }
    }

    @Test
    void aStartOpensFewClientsAndDoesNotWarn() throws Exception {
        Map<String, String> settings =
                Map.of("authorizer.class.name", AuthorizerConfig.STANDARD, "allow.everyone.if.no.acl.found", "true");
        try (Splashdam broker = Splashdam.inMemory(settings)) {
            String bootstrap = broker.listen(0);
            prepare(bootstrap);
            serve(bootstrap, 1, _ -> {});
        }
    }

    @Test
    void anIdleServiceOnApacheKafkaOpensNoClient() throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(
                directory,
                "authorizer.class.name=" + AuthorizerConfig.STANDARD,
                "allow.everyone.if.no.acl.found=true",
                "group.initial.rebalance.delay.ms=0")) {
            prepare(kafka.bootstrap());
            serve(kafka.bootstrap(), 1, _ -> {});
            serve(kafka.bootstrap(), 2, admin -> {
                List<String> before = List.copyOf(OPENED);
                awaitRenewals(admin);
                assertThat(OPENED).isEqualTo(before);
            });
        }
    }

    private interface WhileIdle {
        void check(Admin admin) throws Exception;
    }

    /** The renewal of the announcements, once a minute, is the rarest work of an idle application. */
    private static void awaitRenewals(Admin admin) throws Exception {
        var renewals = new TopicPartition("__splashdam_applications", 1);
        Callable<Long> end = () -> admin.listOffsets(Map.of(renewals, OffsetSpec.latest()))
                .partitionResult(renewals)
                .get()
                .offset();
        long before = end.call();
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> end.call() >= before + 3);
    }

    private void serve(String bootstrap, long run, WhileIdle whileIdle) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", bootstrap);
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("cards", "4711", "ada")).get();
            producer.send(new ProducerRecord<>("payments", "4711", "tea")).get();
        }
        OPENED.clear();
        CLOSED.clear();
        var log = new LogCapture();
        try (log;
                Admin admin = Admin.create(client);
                Pipeline pipeline = fraud().build(
                                LogConnection.to(bootstrap, Map.of("metric.reporters", Counter.class.getName())))) {
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();

            assertThat(pipeline.app("totals").<String, Long>store("totals").get("ada"))
                    .isEqualTo(run);
            assertThat(OPENED).hasSizeBetween(1, MAX_CLIENTS);
            assertThat(pipeline.app("totals").metrics().keySet())
                    .extracting(MetricName::name)
                    .contains("alive-stream-threads", "process-total", "records-consumed-total", "record-send-total");
            whileIdle.check(admin);
        }
        assertThat(CLOSED).hasSameSizeAs(OPENED);
        assertThat(log.text()).doesNotContain(" WARN ", " ERROR ");
    }

    private PipelineBuilder fraud() {
        return Pipeline.builder("fraud")
                .set("state.dir", directory.resolve("state"))
                .application("owners", GuestClientsIT::owners)
                .application("totals", GuestClientsIT::totals)
                .application(
                        "alerts",
                        builder -> builder.stream("fraud-totals", Consumed.with(Serdes.String(), Serdes.Long()))
                                .filter((owner, total) -> total > 1)
                                .to("fraud-alerts", Produced.with(Serdes.String(), Serdes.Long())))
                .sink("fraud-alerts", _ -> (records, offsets) -> {});
    }

    private static void owners(StreamsBuilder builder) {
        Consumed<String, String> texts = Consumed.with(Serdes.String(), Serdes.String());
        builder.stream("payments", texts)
                .join(builder.table("cards", texts, Materialized.as("cards")), (payment, owner) -> owner)
                .to("fraud-owners", Produced.with(Serdes.String(), Serdes.String()));
    }

    private static void totals(StreamsBuilder builder) {
        builder.stream("fraud-owners", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((card, owner) -> owner, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("totals"))
                .toStream()
                .to("fraud-totals", Produced.with(Serdes.String(), Serdes.Long()));
    }

    /** Creates the inputs, and then leaves the anonymous user only the documented ACLs. */
    private static void prepare(String bootstrap) throws Exception {
        List<AclBinding> acls = new ArrayList<>();
        for (String input : List.of("cards", "payments")) {
            // The test writes these topics as the same user.
            acls.addAll(allow(
                    ResourceType.TOPIC, input, AclOperation.READ, AclOperation.DESCRIBE_CONFIGS, AclOperation.WRITE));
        }
        acls.addAll(allow(ResourceType.TOPIC, "fraud-*", AclOperation.ALL));
        acls.addAll(allow(ResourceType.GROUP, "fraud*", AclOperation.ALL));
        acls.addAll(allow(ResourceType.TRANSACTIONAL_ID, "fraud-*", AclOperation.ALL));
        acls.addAll(allow(
                ResourceType.TOPIC,
                "__splashdam_applications",
                AclOperation.CREATE,
                AclOperation.READ,
                AclOperation.WRITE));
        // Apache Kafka's broker is the same user to its controller.
        acls.addAll(allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.CLUSTER_ACTION));
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
            var all = new ResourcePattern(type, ResourcePattern.WILDCARD_RESOURCE, PatternType.LITERAL);
            acls.add(new AclBinding(
                    all, new AccessControlEntry("User:admin", "*", AclOperation.ALL, AclPermissionType.ALLOW)));
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(Set.of(new NewTopic("cards", 4, (short) 1), new NewTopic("payments", 4, (short) 1)))
                    .all()
                    .get();
            // The coordinators create their topics on behalf of the broker.
            acls.addAll(allow(ResourceType.TOPIC, "__consumer_offsets", AclOperation.CREATE));
            acls.addAll(allow(ResourceType.TOPIC, "__transaction_state", AclOperation.CREATE));
            admin.createAcls(acls).all().get();
        }
    }

    private static List<AclBinding> allow(ResourceType type, String name, AclOperation... operations) {
        var pattern = new ResourcePattern(
                type, name.replace("*", ""), name.endsWith("*") ? PatternType.PREFIXED : PatternType.LITERAL);
        return Stream.of(operations)
                .map(operation -> new AclBinding(
                        pattern, new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW)))
                .toList();
    }
}
