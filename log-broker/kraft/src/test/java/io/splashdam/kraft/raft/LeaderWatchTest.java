package io.splashdam.kraft.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.MetadataLogConfig;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.internals.KafkaRaftLog;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.util.KafkaScheduler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows runs no cluster.")
class LeaderWatchTest {
    private static final ListenerName LISTENER = new ListenerName("CONTROLLER");

    private final List<VoteRequestData> votes = new ArrayList<>();

    @Test
    void voterThatLosesItsLeaderAsksForPreVotesBeforeTheFetchTimeout(@TempDir Path directory) throws Exception {
        var config = new QuorumConfig(new AbstractConfig(
                QuorumConfig.CONFIG_DEF, Map.of("controller.quorum.fetch.timeout.ms", "3600000"), false));
        var logConfig = new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, Map.of(), false));
        Map<Integer, InetSocketAddress> voters = new TreeMap<>();
        IntStream.of(1, 2, 3).forEach(id -> voters.put(id, InetSocketAddress.createUnresolved("host", id)));
        var election =
                new FileQuorumStateStore(directory.resolve("quorum-state").toFile());
        election.writeElectionState(
                ElectionState.withElectedLeader(5, 1, Optional.empty(), voters.keySet()), KRaftVersion.KRAFT_VERSION_0);
        var watch = new LeaderWatch(new Disconnected(), voters.keySet(), config, Time.SYSTEM);

        try (var log = KafkaRaftLog.createLog(
                        Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                        Uuid.METADATA_TOPIC_ID,
                        directory.resolve("__cluster_metadata-0").toFile(),
                        Time.SYSTEM,
                        new KafkaScheduler(1),
                        logConfig,
                        2);
                var client = new KafkaRaftClient<>(
                        OptionalInt.of(2),
                        Uuid.randomUuid(),
                        MetadataRecordSerde.INSTANCE,
                        watch,
                        log,
                        Time.SYSTEM,
                        null,
                        new LogContext(),
                        true,
                        "cluster",
                        List.of(),
                        Endpoints.fromInetSocketAddresses(Map.of(LISTENER, voters.get(2))),
                        Feature.KRAFT_VERSION.supportedVersionRange(),
                        config)) {
            client.initialize(voters, election, new Metrics(), ignored -> {});
            watch.watch(client);
            for (int polls = 0; polls < 20 && votes.isEmpty(); polls++) {
                client.poll();
            }
            assertThat(votes)
                    .isNotEmpty()
                    .allMatch(vote -> vote.topics().get(0).partitions().get(0).preVote());
            assertThat(client.leaderAndEpoch().epoch()).isEqualTo(5);
        }
    }

    /** Fails all requests, as Kafka's channel does when it cannot connect. */
    private final class Disconnected implements NetworkChannel {
        private int correlationId;

        @Override
        public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
            if (request.data() instanceof VoteRequestData vote) {
                votes.add(vote);
            }
            ApiMessage error =
                    RaftUtil.errorResponse(ApiKeys.forId(request.data().apiKey()), Errors.BROKER_NOT_AVAILABLE);
            return CompletableFuture.completedFuture(
                    new RaftResponse.Inbound(request.correlationId(), error, request.destination()));
        }

        @Override
        public int newCorrelationId() {
            return correlationId++;
        }

        @Override
        public ListenerName listenerName() {
            return LISTENER;
        }

        @Override
        public void close() {}
    }
}
