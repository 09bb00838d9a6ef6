package io.splashdam.tests.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.server.RawClient;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same matrix of user, API, version and resource to Apache Kafka 4.4 and to Splashdam, and compares the responses. */
@Tag("soak")
@Timeout(900)
class AuthorizationMatrixIT {
    private static final Map<String, List<String>> USERS = users();

    /** Patterns of "request; field; Kafka; ours". docs/reference/compatibility.md gives the reasons. */
    private static final List<String> ALLOWED = List.of(
            "Metadata( creating)?; .*-new].(errorCode; 3; 0|partitions.*|topicId; none.*)",
            "Fetch.*abortedTransactions(; absent; null|.count; 0; absent)",
            "Fetch as replica; .*(errorCode; 6; 0|currentLeader.*|(Watermark|Offset); -1; .*|records; ; .*)",
            "CreateTopics; .*(configs.count; 37; 38|durability.*|min.insync.replicas].configSource; 3; 5|topicId; <an id>; none)",
            "AlterShareGroupOffsets; responses\\[secret].topicId; <an id>; none",
            "DescribeProducers; .*activeProducers.*",
            "DescribeQuorum; .*(listeners|logEndOffset|highWatermark).*",
            "ListConfigResources; .*resourceType; [48]; [48]");

    private final Map<String, Set<String>> unexplained = new TreeMap<>();
    private final Set<String> needed = new HashSet<>();
    private int requestCount;
    private int differingCount;

    @Test
    void responsesAreEqualToKafkas(@TempDir Path directory) throws Exception {
        Map<String, String> settings = SecurityFixtures.brokerSettings();
        settings.put("log.retention.ms", "-1");
        settings.put(
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", SecurityFixtures.jaas("root", USERS.keySet()));
        try (var process = startKafka(directory);
                var splashdam = Splashdam.open(directory.resolve("ours"), settings);
                var kafka = new Target(process.bootstrap());
                var ours = new Target(splashdam.listen(0))) {
            List<AccessCase> cases = EveryApiAuthorizesIT.allCases();
            // The APIs of logins do not authorize. Requests that create or delete topics come last.
            cases.removeIf(each -> each.api().name.matches("ApiVersions|Sasl.*"));
            cases.sort(Comparator.comparing(each -> each.createsTopic() || each.api() == ApiKeys.DELETE_TOPICS));
            for (AccessCase each : cases) {
                USERS.keySet().forEach(user -> compare(each, user, kafka, ours));
            }
        }
        System.out.println("matrix: " + USERS.size() + " users, " + requestCount + " requests, " + differingCount
                + " responses differ");
        unexplained.forEach((difference, where) -> System.out.println("matrix: " + difference + " " + where));
        assertThat(unexplained).isEmpty();
        assertThat(needed).hasSameElementsAs(ALLOWED);
    }

    private void compare(AccessCase original, String user, Target kafka, Target ours) {
        requestCount++;
        AccessCase each =
                original.createsTopic() ? original.withTopic(original.topic() + "-new" + requestCount) : original;
        var step = new Step((each.api().name + " " + each.variant()).strip(), each.version(), null, null);
        List<Difference> found = Difference.between(step, null, kafka.ask(user, each), ours.ask(user, each));
        differingCount += found.isEmpty() ? 0 : 1;
        for (Difference difference : found) {
            String line = String.join(
                    "; ",
                    step.name(),
                    difference.path().replaceAll("-new\\d+", "-new"),
                    difference.kafka(),
                    difference.ours());
            ALLOWED.stream()
                    .filter(line::matches)
                    .findFirst()
                    .ifPresentOrElse(
                            needed::add,
                            () -> unexplained
                                    .computeIfAbsent(line, absent -> new TreeSet<>())
                                    .addAll(List.of(user, "v" + each.version())));
        }
    }

    /** One user for each operation on the open resources, one for each on the cluster, and some combinations. */
    private static Map<String, List<String>> users() {
        Map<String, List<String>> users =
                new TreeMap<>(Map.of("root", List.of("DENY %s ALL TOPIC *"), "nobody", List.of()));
        for (String operation : List.of(
                "READ", "WRITE", "CREATE", "DELETE", "ALTER", "DESCRIBE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS", "ALL")) {
            users.put(operation, onEachType("ALLOW %s " + operation, "open*"));
        }
        for (String operation : List.of(
                "CREATE",
                "DELETE",
                "ALTER",
                "DESCRIBE",
                "CLUSTER_ACTION",
                "DESCRIBE_CONFIGS",
                "ALTER_CONFIGS",
                "IDEMPOTENT_WRITE")) {
            users.put("cluster_" + operation, List.of("ALLOW %s " + operation + " CLUSTER"));
        }
        for (String denied : List.of("ALL", "DESCRIBE")) {
            users.put(
                    "denied_" + denied,
                    Stream.concat(
                                    onEachType("ALLOW %s ALL", "*").stream(),
                                    onEachType("DENY %s " + denied, "s*").stream())
                            .toList());
        }
        return users;
    }

    private static List<String> onEachType(String rule, String name) {
        return Stream.of("TOPIC", "GROUP", "TRANSACTIONAL_ID")
                .map(type -> rule + " " + type + " " + name)
                .toList();
    }

    private static KafkaProcess startKafka(Path directory) throws Exception {
        return KafkaProcess.start(
                directory,
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT",
                "inter.broker.listener.name=PLAINTEXT",
                "sasl.enabled.mechanisms=PLAIN",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "listener.name.plaintext.plain.sasl.jaas.config=" + SecurityFixtures.jaas("root", USERS.keySet()),
                "authorizer.class.name=" + AuthorizerConfig.STANDARD,
                "super.users=User:root;User:ANONYMOUS",
                "log.retention.ms=-1",
                "offsets.topic.num.partitions=4",
                "share.coordinator.state.topic.num.partitions=4",
                "transaction.state.log.num.partitions=4");
    }

    /** One of the brokers, with a connection for each user. */
    private static final class Target implements AutoCloseable {
        private final Map<String, Side> sides = new HashMap<>();
        private final Side root;

        Target(String bootstrap) {
            USERS.keySet()
                    .forEach(user -> sides.put(user, new Side(bootstrap, () -> new RawClient(bootstrap).as(user))));
            root = sides.get("root");
            var request = new CreateAclsRequestData();
            USERS.forEach((user, rules) ->
                    rules.forEach(rule -> request.creations().add(toWire(SecurityFixtures.acl(rule.formatted(user))))));
            request.creations().add(toWire(SecurityFixtures.acl("ALLOW other READ TOPIC open")));
            send(root, request, 3);
            AccessCase.TOPICS.forEach(this::create);
            root.awaitCoordinator("open", "secret");
            root.awaitProducerIds();
            ShareStateSteps.awaitCoordinators(root, root.idOf("open"));
            AccessCase.TOPICS.forEach(root::awaitTransactions);
        }

        private static CreateAclsRequestData.AclCreation toWire(Acl acl) {
            return new CreateAclsRequestData.AclCreation()
                    .setResourceType(acl.type().code())
                    .setResourceName(acl.name())
                    .setResourcePatternType(acl.patternCode())
                    .setPrincipal(acl.principal())
                    .setHost(acl.host())
                    .setOperation(acl.operation().code())
                    .setPermissionType(acl.permissionCode());
        }

        private void create(String topic) {
            var request = new CreateTopicsRequestData();
            request.topics()
                    .add(new CreateTopicsRequestData.CreatableTopic()
                            .setName(topic)
                            .setNumPartitions(1)
                            .setReplicationFactor((short) 1));
            root.ask(new Step(
                    "",
                    7,
                    any -> request,
                    (side, response) -> side.note(
                            "id of " + topic,
                            ((CreateTopicsResponseData) response)
                                    .topics()
                                    .find(topic)
                                    .topicId())));
        }

        Map<String, String> ask(String user, AccessCase request) {
            Map<String, String> fields = send(sides.get(user), request.request(root::idOf), request.version());
            if (request.api() == ApiKeys.DELETE_TOPICS
                    && "0".equals(fields.get("responses[" + request.topic() + "].errorCode"))) {
                create(request.topic());
            }
            return fields;
        }

        private static Map<String, String> send(Side side, ApiMessage request, int version) {
            return side.ask(new Step("", version, any -> request, (any, response) -> {}));
        }

        @Override
        public void close() {
            sides.values().forEach(Side::close);
        }
    }
}
