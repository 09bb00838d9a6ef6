package io.splashdam.kraft.controller;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.kraft.raft.RaftNode;
import io.splashdam.kraft.rpc.Forwarding;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.EnvelopeRequestData;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.controller.Reassignments;

/**
 * Routes the requests of the controller listener, in all versions of Kafka 4.4. Delegation tokens are left out.
 * Thread-safe.
 */
public final class ControllerApis {
    private static final Set<ApiKeys> RAFT = EnumSet.of(
            ApiKeys.FETCH,
            ApiKeys.FETCH_SNAPSHOT,
            ApiKeys.VOTE,
            ApiKeys.BEGIN_QUORUM_EPOCH,
            ApiKeys.END_QUORUM_EPOCH,
            ApiKeys.DESCRIBE_QUORUM,
            ApiKeys.ADD_RAFT_VOTER,
            ApiKeys.REMOVE_RAFT_VOTER,
            ApiKeys.UPDATE_RAFT_VOTER);
    private static final Map<ApiKeys, Route> ROUTES = new EnumMap<>(ApiKeys.class);

    static {
        RAFT.forEach(key -> ROUTES.put(
                key,
                (apis, request) ->
                        apis.raft.handle(request.header(), request.body().data())));
        ROUTES.put(ApiKeys.ENVELOPE, ControllerApis::envelope);
        ROUTES.put(ApiKeys.DESCRIBE_CLUSTER, (apis, request) -> apis.nodes.describeCluster(request));
        ROUTES.put(ApiKeys.BROKER_REGISTRATION, (apis, request) -> apis.nodes.registerBroker(request));
        ROUTES.put(ApiKeys.BROKER_HEARTBEAT, (apis, request) -> apis.nodes.heartbeat(request));
        ROUTES.put(ApiKeys.UNREGISTER_BROKER, (apis, request) -> apis.nodes.unregisterBroker(request));
        ROUTES.put(ApiKeys.CONTROLLER_REGISTRATION, (apis, request) -> apis.nodes.registerController(request));
        ROUTES.put(ApiKeys.UNREGISTER_CONTROLLER, (apis, request) -> apis.nodes.unregisterController(request));
        ROUTES.put(ApiKeys.CREATE_TOPICS, (apis, request) -> apis.creation.createTopics(request));
        ROUTES.put(ApiKeys.CREATE_PARTITIONS, (apis, request) -> apis.creation.createPartitions(request));
        ROUTES.put(ApiKeys.DELETE_TOPICS, (apis, request) -> apis.deletion.deleteTopics(request));
        ROUTES.put(ApiKeys.ALTER_CONFIGS, (apis, request) -> apis.configs.replace(request));
        ROUTES.put(ApiKeys.INCREMENTAL_ALTER_CONFIGS, (apis, request) -> apis.configs.alter(request));
        ROUTES.put(ApiKeys.CREATE_ACLS, (apis, request) -> SecurityApis.createAcls(apis.controller, request));
        ROUTES.put(ApiKeys.DELETE_ACLS, (apis, request) -> SecurityApis.deleteAcls(apis.controller, request));
        ROUTES.put(ApiKeys.ALTER_CLIENT_QUOTAS, (apis, request) -> SecurityApis.alterQuotas(apis.controller, request));
        direct(
                ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                AlterUserScramCredentialsRequestData.class,
                Controller::alterUserScramCredentials);
        direct(ApiKeys.ALTER_PARTITION, AlterPartitionRequestData.class, Controller::alterPartition);
        direct(ApiKeys.ALLOCATE_PRODUCER_IDS, AllocateProducerIdsRequestData.class, Controller::allocateProducerIds);
        direct(
                ApiKeys.ASSIGN_REPLICAS_TO_DIRS,
                AssignReplicasToDirsRequestData.class,
                Controller::assignReplicasToDirs);
        direct(ApiKeys.ELECT_LEADERS, ElectLeadersRequestData.class, Controller::electLeaders);
        direct(ApiKeys.UPDATE_FEATURES, UpdateFeaturesRequestData.class, Controller::updateFeatures);
        direct(
                ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                AlterPartitionReassignmentsRequestData.class,
                Reassignments::alter);
        direct(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                ListPartitionReassignmentsRequestData.class,
                Controller::listPartitionReassignments);
    }

    private final RaftNode raft;
    private final QuorumController controller;
    private final FailureDetector detector;
    private final NodeApis nodes;
    private final TopicCreation creation;
    private final TopicDeletion deletion;
    private final ConfigApis configs;
    private final ControllerAccess access;

    private interface Route {
        CompletableFuture<? extends ApiMessage> handle(ControllerApis apis, Request request);
    }

    private interface Operation<T> {
        CompletableFuture<? extends ApiMessage> call(
                QuorumController controller, ControllerRequestContext context, T request);
    }

    /** Creates the routes to a running controller. */
    public ControllerApis(BrokerConfig config, RaftNode raft, QuorumController controller, FailureDetector detector) {
        this.raft = raft;
        this.controller = controller;
        this.detector = detector;
        nodes = new NodeApis(raft, controller, detector);
        access = new ControllerAccess(config.authorizer(), raft.image(), new AuditLog(InstantSource.system()));
        creation = new TopicCreation(controller, access);
        deletion = new TopicDeletion(controller, access, config.isDeleteTopicEnabled());
        configs = new ConfigApis(controller, access);
    }

    /** Adds an API whose request and response Kafka's controller handles as they are. */
    private static <T extends ApiMessage> void direct(ApiKeys key, Class<T> type, Operation<T> operation) {
        ROUTES.put(key, (apis, request) -> operation.call(apis.controller, request.context(), request.data(type)));
    }

    static Set<ApiKeys> keys() {
        return ROUTES.keySet();
    }

    /** Returns the error after which the sender of a request tries another controller. */
    static RuntimeException notStarted(ApiKeys key) {
        return (RAFT.contains(key) ? Errors.BROKER_NOT_AVAILABLE : Errors.NOT_CONTROLLER).exception();
    }

    RaftNode raft() {
        return raft;
    }

    ControllerAccess access() {
        return access;
    }

    void onDisconnected() {
        detector.wakeUp();
    }

    CompletableFuture<ApiMessage> handle(Request request) {
        try {
            access.check(request);
            return Objects.requireNonNull(ROUTES.get(request.header().apiKey()))
                    .handle(this, request)
                    .thenApply(response -> {
                        access.audit(request, response);
                        return response;
                    });
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Handles a forwarded request (KIP-590). NOT_CONTROLLER is reported for the envelope, so that the broker retries. */
    private CompletableFuture<EnvelopeResponseData> envelope(Request envelope) {
        if (!controller.isActive()) {
            throw Errors.NOT_CONTROLLER.exception();
        }
        ByteBuffer bytes =
                envelope.data(EnvelopeRequestData.class).requestData().duplicate();
        RequestHeader header = RequestHeader.parse(bytes);
        if (!header.apiKey().forwardable || !keys().contains(header.apiKey())) {
            throw new InvalidRequestException(header.apiKey().name + " cannot be forwarded");
        }
        Caller caller = Forwarding.callerOf(envelope.data(EnvelopeRequestData.class), Request.LISTENER);
        Request request = Request.parse(envelope.connection(), header, bytes, caller);
        return handle(request)
                .exceptionally(failure -> {
                    if (Errors.forException(failure) == Errors.NOT_CONTROLLER) {
                        throw Errors.NOT_CONTROLLER.exception();
                    }
                    return request.errorResponse(failure);
                })
                .thenApply(response -> new EnvelopeResponseData().setResponseData(ResponseBytes.of(header, response)));
    }
}
