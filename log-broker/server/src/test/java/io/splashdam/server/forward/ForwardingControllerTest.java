package io.splashdam.server.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Features;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigChange.Op;
import io.splashdam.broker.controller.MetadataMemory;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.limit.Budgets;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what is sent to the controller, and when. The test plays the controller's side of the protocol. */
@Timeout(60)
class ForwardingControllerTest {
    private final BlockingQueue<ByteBuffer> requests = new LinkedBlockingQueue<>();
    private final CompletableFuture<ByteBuffer> response = new CompletableFuture<>();
    private volatile ClusterImage image = cluster(3, 3);
    private final ForwardingController controller =
            new ForwardingController((bytes, caller) -> receive(bytes), () -> image, CompletableFuture::new, () -> 0);

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 1, 2", "3, 3, 3", "4, 5, 3"})
    void defaultReplicationFactorCountsFencedBrokers(int brokers, int voters, short factor) throws Exception {
        image = cluster(brokers, voters);

        assertThat(topics(Map.of()).findOrCreate("t")).isNotDone();

        assertThat(requestedTopic().replicationFactor()).isEqualTo(factor);
    }

    @Test
    void creationWaitsForTheBrokersOfANewCluster() throws Exception {
        image = cluster(1, 3);

        assertThat(topics(Map.of()).findOrCreateOffsets()).isNotDone();
        assertThat(requests).isEmpty();
        image = cluster(3, 3);
        controller.onImageApplied();

        assertThat(requestedTopic().replicationFactor()).isEqualTo((short) 3);
    }

    @Test
    void configuredFactorIsNotLowered() throws Exception {
        var creation = topics(
                        Map.of("transaction.state.log.replication.factor", "5", "transaction.state.log.min.isr", "4"))
                .findOrCreateTransactions();
        CreatableTopic topic = requestedTopic();
        respond(new CreatableTopicResult().setErrorCode(ErrorCode.INVALID_REPLICATION_FACTOR.code()));

        assertThat(topic.replicationFactor()).isEqualTo((short) 5);
        assertThat(topic.configs().find("min.insync.replicas").value()).isEqualTo("4");
        assertThat(creation.get().message())
                .isEqualTo("Replication factor was 5, but there are 3 brokers; use at most 3, or add brokers.");
    }

    @Test
    void creationCompletesWhenTheImageHasTheTopic() throws Exception {
        var creation = topics(Map.of()).findOrCreate("t");
        respond(new CreatableTopicResult().setTopicId(new Uuid(7, 7)));
        assertThat(creation).isNotDone();

        image = image.withTopic(new TopicImage(new UUID(7, 7), "t", 1, Map.of(), 0));
        controller.onImageApplied();

        assertThat(creation.get().topic()).isSameAs(image.topic("t"));
    }

    @Test
    void onlyTheChangesAreSentInCanonicalForm() throws Exception {
        image = image.withTopic(new TopicImage(new UUID(7, 7), "t", 1, Map.of("segment.ms", "5"), 0));
        List<ConfigChange> changes = List.of(
                new ConfigChange(Op.SET, "retention.ms", "1h"),
                new ConfigChange(Op.APPEND, "cleanup.policy", " compact"),
                new ConfigChange(Op.DELETE, "flush.ms", null));

        assertThat(topics(Map.of()).alterConfigs("t", changes, false)).isNotDone();

        assertThat(next(new IncrementalAlterConfigsRequestData())
                        .resources()
                        .iterator()
                        .next()
                        .configs())
                .extracting(config -> Op.of(config.configOperation()) + " " + config.name() + " " + config.value())
                .containsExactly("SET retention.ms 3600000", "APPEND cleanup.policy compact", "DELETE flush.ms null");
    }

    @Test
    void missingControllerIsAnOutcome() throws Exception {
        response.completeExceptionally(new TimeoutException());

        assertThat(topics(Map.of()).delete("t").get().error()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    }

    private Topics topics(Map<String, String> settings) {
        return new Topics(
                controller,
                new DynamicBrokerConfig(BrokerConfig.of(settings)),
                () -> image,
                new MetadataMemory(Budgets.unlimited(), () -> image),
                false);
    }

    private CompletableFuture<ByteBuffer> receive(ByteBuffer request) {
        requests.add(request);
        return response;
    }

    private CreatableTopic requestedTopic() throws InterruptedException {
        return next(new CreateTopicsRequestData()).topics().iterator().next();
    }

    private <Q extends ApiMessage> Q next(Q request) throws InterruptedException {
        ByteBufferAccessor in = new ByteBufferAccessor(requests.take());
        request.read(in, new RequestHeaderData(in, (short) 2).requestApiVersion());
        return request;
    }

    private void respond(CreatableTopicResult result) {
        CreateTopicsResponseData body = new CreateTopicsResponseData();
        body.topics().add(result);
        response.complete(ByteBuffer.allocate(1024)
                .put(MessageUtil.toByteBufferAccessor(new ResponseHeaderData(), (short) 1)
                        .buffer())
                .put(MessageUtil.toByteBufferAccessor(body, (short) 7).buffer())
                .flip());
    }

    /** Returns a cluster in which all brokers but the first are fenced. */
    private static ClusterImage cluster(int brokerCount, int voterCount) {
        Map<Integer, BrokerImage> brokers = new HashMap<>();
        for (int id = 1; id <= brokerCount; id++) {
            brokers.put(id, new BrokerImage(id, 1, Map.of(), null, id > 1, false));
        }
        return ClusterImage.ofCluster(
                "c",
                1,
                new Membership(0, brokers, voterCount),
                List.of(),
                Map.of(),
                Map.of(),
                new Features(Map.of(), 0));
    }
}
