package io.splashdam.tests.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.server.wire.SupportedApis;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends every supported API in every version without any permission. A new API fails here until it authorizes. */
@Timeout(120)
class EveryApiAuthorizesIT {
    /** The APIs that disclose and change nothing, and those of delegation tokens, which refuse everyone. */
    private static final Pattern PUBLIC = Pattern.compile("ApiVersions|DescribeCluster|Sasl.*|.*DelegationToken");

    private static final Pattern FILTERED =
            Pattern.compile("(ListGroups|ListTransactions|Metadata all|DescribeTopicPartitions all) .*");
    private static final Set<String> REFUSALS = Set.of("29", "30", "31", "53");

    @Test
    void clientWithoutAclsIsRefusedAndChangesNothing() {
        try (var splashdam = Splashdam.inMemory(Map.of("authorizer.class.name", AuthorizerConfig.STANDARD));
                var side = new Side(splashdam.listen(0))) {
            AccessCase.TOPICS.forEach(topic -> splashdam.client().createTopic(topic, 1, Map.of()));
            ClusterImage before = Broker.of(splashdam).image();
            Function<String, Uuid> ids = name -> {
                UUID id = before.topic(name).id();
                return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
            };
            for (AccessCase each : allCases()) {
                if (!PUBLIC.matcher(each.api().name).matches()) {
                    check(
                            each,
                            side.ask(new Step("", each.version(), any -> each.request(ids), (any, response) -> {})));
                }
            }
            assertThat(Broker.of(splashdam).image()).isSameAs(before);
            assertThat(Broker.of(splashdam).partitions().all()).allMatch(partition -> partition.endOffset() == 0);
        }
    }

    static List<AccessCase> allCases() {
        List<AccessCase> cases = new ArrayList<>();
        for (short key : SupportedApis.SINGLE_NODE.keys()) {
            for (short version : ApiKeys.forId(key).allVersions()) {
                // The APIs for metrics have no error for a missing permission. ClientReportsTest checks them.
                if (SupportedApis.SINGLE_NODE.isSupported(key, version)
                        && !ApiKeys.forId(key).name.contains("Telemetry")) {
                    cases.addAll(AccessCase.of(ApiKeys.forId(key), version));
                }
            }
        }
        return cases;
    }

    private static void check(AccessCase request, Map<String, String> fields) {
        // Old versions of DescribeLogDirs have no error code.
        boolean isFiltered = FILTERED.matcher(request.toString()).matches()
                || (request.api() == ApiKeys.DESCRIBE_LOG_DIRS && request.version() < 3);
        if (isFiltered || request.variant().equals("by id")) {
            assertThat(fields.toString()).as("%s", request).doesNotContain("open", "secret", "logDir", "closed");
        }
        if (!isFiltered) {
            String unknownId = String.valueOf(ErrorCode.UNKNOWN_TOPIC_ID.code());
            assertThat(fields.entrySet())
                    .as("%s v%s", request, request.version())
                    .filteredOn(field -> field.getKey().matches(".*[eE]rrorCode")
                            && !field.getValue().equals("0"))
                    .isNotEmpty()
                    .allMatch(field -> REFUSALS.contains(field.getValue())
                            || (field.getValue().equals(unknownId)
                                    && request.topic().endsWith("missing")));
        }
    }
}
