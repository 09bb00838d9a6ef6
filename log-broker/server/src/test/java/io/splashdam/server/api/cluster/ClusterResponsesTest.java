package io.splashdam.server.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Features;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.server.api.request.ListenerView;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestThrottle;
import io.splashdam.server.wire.ResponseErrors;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks responses for a cluster in which broker 2 is fenced, 3 lacks the listener, and 4 is not registered. */
class ClusterResponsesTest {
    private static final List<Integer> REPLICAS = List.of(1, 2, 3, 4);

    private final TopicImage topic =
            new TopicImage(new UUID(1, 1), "t", Map.of(), List.of(ledBy(1), ledBy(3), ledBy(-1)));

    @Test
    void onlyBrokersWithTheListenerAreListed() {
        assertThat(viewAt(1).brokers(false))
                .extracting(broker -> broker.node().id())
                .containsExactly(1);
        assertThat(viewAt(1).brokers(true))
                .extracting(broker -> broker.node().id())
                .containsExactly(1, 2);
    }

    @Test
    void fencedBrokerNamesAnotherAsTheController() {
        assertThat(viewAt(2).controllerId()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "13, 0, 1, NONE, 4",
        "13, 1, -1, LISTENER_NOT_FOUND, 4",
        "5, 1, -1, LEADER_NOT_AVAILABLE, 4",
        "13, 2, -1, LEADER_NOT_AVAILABLE, 4",
        "0, 0, 1, REPLICA_NOT_AVAILABLE, 1"
    })
    void errorOfAPartitionDependsOnTheVersion(
            short version, int number, int leader, ErrorCode error, int replicaCount) {
        var partition = TopicMetadata.of(viewAt(1), topic, version).partitions().get(number);

        assertThat(partition.leaderId()).isEqualTo(leader);
        assertThat(partition.errorCode()).isEqualTo(error.code());
        assertThat(partition.replicaNodes()).hasSize(replicaCount);
        assertThat(partition.offlineReplicas()).containsExactly(2, 3, 4);
    }

    @Test
    void everyForwardedApiTimesOutWithoutAController() {
        Permissions all = new Authorizer(
                        BrokerConfig.defaults().authorizer(), () -> null, new AuditLog(InstantSource.system()))
                .permissionsOf(new Caller(Caller.ANONYMOUS, InetAddress.getLoopbackAddress(), ""));
        ForwardedApi forwarded =
                new ForwardedApi((request, caller) -> CompletableFuture.failedFuture(new TimeoutException()));
        for (int key : ForwardedApi.KEYS) {
            ApiMessageType api = ApiMessageType.fromApiKey((short) key);
            for (short version = 0; version <= api.highestSupportedVersion(false); version++) {
                ApiMessage response = forwarded
                        .handle(
                                requestOf(api),
                                new RequestContext(version, "", "", all, RequestThrottle.NONE, null, ""))
                        .toCompletableFuture()
                        .join();

                ApiMessage received = api.newResponse();
                received.read(MessageUtil.toByteBufferAccessor(response, version), version);
                List<Short> errors = new ArrayList<>();
                ResponseErrors.visit(received, errors::add);
                assertThat(errors).as("%s %d", api, version).containsOnly(ErrorCode.REQUEST_TIMED_OUT.code());
            }
        }
    }

    private static ApiMessage requestOf(ApiMessageType api) {
        ApiMessage request = api.newRequest();
        if (request instanceof ElectLeadersRequestData election) {
            election.topicPartitions().add(new ElectLeadersRequestData.TopicPartitions().setPartitions(List.of(0)));
        }
        return request;
    }

    private ListenerView viewAt(int nodeId) {
        Membership membership = new Membership(
                0, Map.of(1, broker(1, "OUTER", false), 2, broker(2, "OUTER", true), 3, broker(3, "INNER", false)), 3);
        ClusterImage image = ClusterImage.ofCluster(
                "c", nodeId, membership, List.of(topic), Map.of(), Map.of(), new Features(Map.of(), 0));
        return new ListenerView(image, "OUTER", Node.unreachable(nodeId));
    }

    private static BrokerImage broker(int id, String listener, boolean isFenced) {
        return new BrokerImage(id, 1, Map.of(listener, new Node(id, "host", 9092)), null, isFenced, false);
    }

    private static PartitionImage ledBy(int leader) {
        return new PartitionImage(REPLICAS, List.of(1, 3), leader, 0, 0);
    }
}
