package io.splashdam.server.api;

import io.splashdam.broker.Broker;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.quota.ClientQuotas;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.net.Connection;
import io.splashdam.server.net.Frame;
import io.splashdam.server.net.FrameHandler;
import io.splashdam.server.net.Payload;
import io.splashdam.server.net.PendingResponse;
import io.splashdam.server.wire.ApiVersionsResponse;
import io.splashdam.server.wire.DecodedRequest;
import io.splashdam.server.wire.RequestDecoder;
import io.splashdam.server.wire.RequestHeader;
import io.splashdam.server.wire.ResponseEncoder;
import io.splashdam.server.wire.ResponseErrors;
import io.splashdam.server.wire.SupportedApis;
import io.splashdam.server.wire.ThrottleTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Passes each request to the class that implements its API, and encodes the response. Called on the event loops of the
 * connections. Does not keep requests.
 */
public final class ApiRouter implements FrameHandler {
    private static final RepeatLog log = RepeatLog.of(ApiRouter.class);

    /** JoinGroup and SyncGroup, whose responses wait for other members of the group. */
    private static final Set<Short> WAITS_FOR_GROUP = Set.of((short) 11, (short) 14);

    private final Supplier<ClusterImage> images;
    private final AdvertisedListener listener;
    private final PartitionLookup lookup;
    private final Authorizer authorizer;
    private final ClientQuotas quotas;
    private final SupportedApis apis;
    private final RequestDecoder decoder;
    private final Map<Short, Route<?>> routes = new HashMap<>();
    private final RequestTimer watch;
    private final Produce produce;
    private final Fetch fetch;
    private final SharedThreads sharedThreads;
    private final RemoteReports reports;

    /**
     * Creates the classes that implement the APIs of one listener, and passes each the components that it needs.
     *
     * @param listenerName the name of the listener, such as PLAINTEXT
     * @param node returns this broker's node with the address that the listener advertises
     * @param sessions the fetch sessions of all listeners
     * @param watch measures how long requests take
     */
    public ApiRouter(
            Broker broker,
            String listenerName,
            Supplier<Node> node,
            FetchSessions sessions,
            ClientQuotas quotas,
            RequestTimer watch) {
        this.quotas = quotas;
        this.watch = watch;
        DynamicBrokerConfig config = broker.dynamicConfig();
        authorizer = broker.authorizer();
        images = broker::image;
        listener = new AdvertisedListener(listenerName, node, images, broker.controlPlane());
        lookup = new PartitionLookup(images, broker.partitions(), broker.controlPlane(), config);
        apis = broker.image().isCluster() ? SupportedApis.ALL : SupportedApis.SINGLE_NODE;
        decoder = new RequestDecoder(apis);
        produce = new Produce(lookup, listener, broker);
        fetch = new Fetch(
                new FetchSources(lookup, listener, sessions, config, broker.controlPlane()),
                broker::onFollowerFetch,
                broker.clock());
        sharedThreads = new SharedThreads(broker);
        reports = broker.remoteReports();
        routePartitions(broker);
        routeTopics(broker);
        routeGroups(broker);
        routeTransactions(broker);
        routeConfigs(broker);
        routeSecurity(broker);
        routeCluster(broker);
        routeReports(broker);
        // Last, because it replaces the routes of a single node.
        routeToControllers(broker);
    }

    private void routePartitions(Broker broker) {
        var pages =
                broker.controlPlane() == null ? null : new StateChangePages(broker.directory(), broker.maintenance());
        route(2, ListOffsetsRequestData.class, new ListOffsets(lookup));
        route(
                21,
                DeleteRecordsRequestData.class,
                new DeleteRecords(
                        lookup, broker.ring(), broker.directory(), broker.maintenance(), broker.dynamicConfig()));
        route(23, OffsetForLeaderEpochRequestData.class, new OffsetForLeaderEpoch(lookup));
        if (broker.controlPlane() != null) {
            var moves = new AlterReplicaLogDirs(images, broker.partitions(), broker.directory());
            route(34, AlterReplicaLogDirsRequestData.class, moves);
        }
        route(
                35,
                DescribeLogDirsRequestData.class,
                new DescribeLogDirs(images, broker.partitions(), broker.directory(), pages, broker.site()));
        route(
                61,
                DescribeProducersRequestData.class,
                new DescribeProducers(images, broker.partitions(), broker.ring()));
    }

    private void routeTopics(Broker broker) {
        Topics topics = broker.topics();
        DynamicBrokerConfig config = broker.dynamicConfig();
        route(3, MetadataRequestData.class, new Metadata(listener, images, topics, config));
        route(19, CreateTopicsRequestData.class, new CreateTopics(images, topics, config));
        route(20, DeleteTopicsRequestData.class, new DeleteTopics(images, topics, config));
        route(37, CreatePartitionsRequestData.class, new CreatePartitions(images, topics));
        route(75, DescribeTopicPartitionsRequestData.class, new DescribeTopicPartitions(listener, config));
    }

    private void routeGroups(Broker broker) {
        GroupCoordinator groups = broker.groups();
        GroupAdmin admin = broker.groups().admin();
        Topics topics = broker.topics();
        var topicCreation = new StreamsTopicCreation(topics);
        route(8, OffsetCommitRequestData.class, new OffsetCommit(images, groups));
        route(9, OffsetFetchRequestData.class, new OffsetFetch(lookup, groups));
        route(
                10,
                FindCoordinatorRequestData.class,
                new FindCoordinator(listener, images, topics, groups, broker.transactions()));
        route(11, JoinGroupRequestData.class, new JoinGroup(groups));
        route(12, HeartbeatRequestData.class, new Heartbeat(groups));
        route(13, LeaveGroupRequestData.class, new LeaveGroup(groups));
        route(14, SyncGroupRequestData.class, new SyncGroup(groups));
        route(15, DescribeGroupsRequestData.class, new DescribeGroups(admin));
        route(16, ListGroupsRequestData.class, new ListGroups(admin));
        route(42, DeleteGroupsRequestData.class, new DeleteGroups(admin));
        route(47, OffsetDeleteRequestData.class, new OffsetDelete(images, groups));
        route(68, ConsumerGroupHeartbeatRequestData.class, new ConsumerGroupHeartbeat(groups));
        route(69, ConsumerGroupDescribeRequestData.class, new ConsumerGroupDescribe(images, admin));
        route(
                88,
                StreamsGroupHeartbeatRequestData.class,
                new StreamsGroupHeartbeat(images, groups, topicCreation, reports));
        route(
                89,
                StreamsGroupDescribeRequestData.class,
                new StreamsGroupDescribe(images, admin, reports.descriptions()));
    }

    private void routeTransactions(Broker broker) {
        TransactionCoordinator transactions = broker.transactions();
        Topics topics = broker.topics();
        route(22, InitProducerIdRequestData.class, new InitProducerId(broker.controller(), transactions));
        route(24, AddPartitionsToTxnRequestData.class, new AddPartitionsToTxn(images, transactions));
        route(25, AddOffsetsToTxnRequestData.class, new AddOffsetsToTxn(topics, broker.groups(), transactions));
        route(26, EndTxnRequestData.class, new EndTxn(transactions));
        route(27, WriteTxnMarkersRequestData.class, new WriteTxnMarkers(broker.markers()));
        route(28, TxnOffsetCommitRequestData.class, new TxnOffsetCommit(images, topics, broker.verifier()));
        route(65, DescribeTransactionsRequestData.class, new DescribeTransactions(transactions));
        route(66, ListTransactionsRequestData.class, new ListTransactions(transactions, broker.clock()));
    }

    private void routeConfigs(Broker broker) {
        var changes = new ConfigChanges(
                broker.topics(),
                broker.brokers(),
                broker.groupSettings(),
                broker.image().nodeId());
        route(32, DescribeConfigsRequestData.class, new DescribeConfigs(listener, images, broker.dynamicConfig()));
        route(33, AlterConfigsRequestData.class, new AlterConfigs(changes));
        route(44, IncrementalAlterConfigsRequestData.class, new IncrementalAlterConfigs(changes));
        route(74, ListConfigResourcesRequestData.class, new ListConfigResources(listener, images));
    }

    private void routeSecurity(Broker broker) {
        Controller controller = broker.controller();
        route(17, ApiMessage.class, new UnexpectedSasl());
        route(29, DescribeAclsRequestData.class, new DescribeAcls(images, authorizer));
        route(30, CreateAclsRequestData.class, new CreateAcls(broker.securityChanges(), authorizer));
        route(31, DeleteAclsRequestData.class, new DeleteAcls(controller, authorizer));
        route(36, ApiMessage.class, new UnexpectedSasl());
        route(48, DescribeClientQuotasRequestData.class, new DescribeClientQuotas(images));
        route(49, AlterClientQuotasRequestData.class, new AlterClientQuotas(broker.securityChanges()));
        route(50, DescribeUserScramCredentialsRequestData.class, new DescribeUserScramCredentials(images));
        route(51, AlterUserScramCredentialsRequestData.class, new AlterUserScramCredentials(broker.securityChanges()));
    }

    private void routeCluster(Broker broker) {
        Controller controller = broker.controller();
        route(18, ApiVersionsRequestData.class, new ApiVersions(images, apis, reports));
        route(43, ElectLeadersRequestData.class, new ElectLeaders(images));
        route(45, ApiMessage.class, new Reassignments(images));
        route(46, ApiMessage.class, new Reassignments(images));
        route(55, DescribeQuorumRequestData.class, new DescribeQuorum(listener, images, controller, broker.clock()));
        route(57, UpdateFeaturesRequestData.class, new UpdateFeatures(images, controller));
        route(60, DescribeClusterRequestData.class, new DescribeCluster(listener, broker.clock()));
    }

    private void routeReports(Broker broker) {
        route(
                GetTelemetrySubscriptions.KEY,
                GetTelemetrySubscriptionsRequestData.class,
                new GetTelemetrySubscriptions(reports));
        route(PushTelemetry.KEY, PushTelemetryRequestData.class, new PushTelemetry(reports));
        route(
                93,
                StreamsGroupTopologyDescriptionUpdateRequestData.class,
                new StreamsGroupTopologyDescriptionUpdate(broker.groups().admin(), reports));
    }

    private void routeToControllers(Broker broker) {
        var controlPlane = broker.controlPlane();
        if (controlPlane != null) {
            ForwardedApi forwarded = new ForwardedApi(controlPlane::forward);
            ForwardedApi.KEYS.forEach(key -> route(key, ApiMessage.class, forwarded));
        }
    }

    private <Q extends ApiMessage> void route(int key, Class<Q> request, RequestHandler<Q> requestHandler) {
        routes.put((short) key, new Route<>(request, requestHandler));
    }

    private record Route<Q extends ApiMessage>(Class<Q> request, RequestHandler<Q> api) {
        CompletionStage<?> respond(
                Connection connection,
                PendingResponse pendingResponse,
                RequestHeader header,
                ApiMessage body,
                RequestContext requestContext,
                RequestTimer.TimedRequest timedRequest) {
            return api.handle(request.cast(body), requestContext).whenComplete((response, failure) -> {
                int throttleMs = requestContext.throttle().throttleMs();
                if (throttleMs > 0 && response != null) {
                    ThrottleTime.set(response, throttleMs);
                }
                send(connection, pendingResponse, header, response, failure);
                reportErrors(timedRequest, header, response);
            });
        }
    }

    /** Initializes the schemas of all messages, which the first response does otherwise. */
    @SuppressWarnings("ReturnValueIgnored")
    public static void preload() {
        ApiKeys.values();
    }

    @Override
    public void onOpen(Connection connection) {}

    @Override
    public void onFrame(Connection connection, Frame frame) {
        if (quotas.isEmpty()) {
            dispatch(connection, frame);
            return;
        }
        long startNs = watch.nowNs();
        RequestThrottle throttle = dispatch(connection, frame);
        throttle.chargeTime(watch.nowNs() - startNs);
    }

    private RequestThrottle dispatch(Connection connection, Frame frame) {
        int bytes = frame.sizeBytes();
        ClientSession session = ClientSession.of(connection, listener, authorizer, quotas, lookup);
        DecodedRequest decodedRequest = decoder.decode(frame);
        if (decodedRequest instanceof DecodedRequest.Produce toProduce) {
            PendingResponse pending = connection.expectResponseOrPostpone(frame, toProduce.heapBytes());
            if (pending == null) {
                return RequestThrottle.NONE;
            }
            RequestContext requestContext = session.begin(toProduce.header(), false, watch);
            requestContext.throttle().chargeProduce(bytes);
            produce.handle(
                    session, pending, frame, toProduce, requestContext, watch.begin(toProduce.header(), connection));
            return requestContext.throttle();
        }
        frame.release();
        if (decodedRequest instanceof DecodedRequest.Fetch toFetch) {
            RequestContext requestContext =
                    session.begin(toFetch.header(), toFetch.request().replicaId() >= 0, watch);
            fetch.handle(
                    connection,
                    connection.expectResponse(),
                    toFetch,
                    requestContext,
                    watch.begin(toFetch.header(), connection));
            return requestContext.throttle();
        } else if (decodedRequest instanceof DecodedRequest.Request request) {
            RequestContext requestContext = session.begin(request.header(), isBetweenBrokers(request.body()), watch);
            respond(connection, session, request, requestContext);
            return requestContext.throttle();
        } else if (decodedRequest instanceof DecodedRequest.UnsupportedApiVersions versions) {
            connection.expectResponse().send(ApiVersionsResponse.createForUnsupportedVersion(apis, versions.header()));
        } else if (decodedRequest instanceof DecodedRequest.Invalid invalid) {
            connection.close(invalid.reason());
        }
        return RequestThrottle.NONE;
    }

    private static boolean isBetweenBrokers(ApiMessage request) {
        return request instanceof WriteTxnMarkersRequestData
                || (request instanceof AddPartitionsToTxnRequestData add
                        && !add.transactions().isEmpty())
                || (request instanceof ListOffsetsRequestData list && list.replicaId() >= 0)
                || (request instanceof OffsetForLeaderEpochRequestData epochs && epochs.replicaId() >= 0);
    }

    private void respond(
            Connection connection,
            ClientSession session,
            DecodedRequest.Request request,
            RequestContext requestContext) {
        Route<?> route = routes.get(request.header().apiKey());
        if (route == null) {
            throw new IllegalStateException("Expected a route for every supported API, but there is none for key "
                    + request.header().apiKey());
        }
        RequestHeader header = request.header();
        PendingResponse pending = connection.expectResponse();
        if (pending.holdOrClose(request.heapBytes())) {
            var timedRequest = watch.begin(header, connection);
            sharedThreads.admit(
                    connection,
                    request,
                    () -> route.respond(connection, pending, header, request.body(), requestContext, timedRequest));
        }
        if (!pending.isComplete()) {
            session.unanswered().add(pending, () -> connection.close("this broker has handed over its partitions"));
        }
        if (request.body() instanceof MetadataRequestData && lookup.partitions().hasHandedOver()) {
            // The response may name this broker as a leader. The client would keep asking on this connection.
            connection.drain();
        }
    }

    /**
     * Sends the response. If it failed, closes the connection instead, so that the client reconnects and tries again.
     */
    private static void send(
            Connection connection,
            PendingResponse pendingResponse,
            RequestHeader header,
            @Nullable ApiMessage response,
            @Nullable Throwable failure) {
        try {
            if (response == null) {
                throw new IllegalStateException("Expected a response, but there was a failure", failure);
            }
            Payload payload = ResponseEncoder.encode(header, response);
            pendingResponse.send(payload);
        } catch (RuntimeException | OutOfMemoryError unexpected) {
            log.error("Cannot respond to API key {} version {}", header.apiKey(), header.version(), unexpected);
            connection.close("the request with API key " + header.apiKey() + " version " + header.version()
                    + " failed; see the error above");
        }
    }

    private static void reportErrors(
            RequestTimer.TimedRequest timedRequest, RequestHeader header, @Nullable ApiMessage response) {
        if (response == null) {
            timedRequest.error(ErrorCode.UNKNOWN_SERVER_ERROR);
        } else {
            ResponseErrors.visit(response, timedRequest::error);
        }
        timedRequest.ended(WAITS_FOR_GROUP.contains(header.apiKey()) ? Long.MAX_VALUE : 0);
    }

    @Override
    public void onClose(Connection connection) {
        fetch.onClose(connection);
        sharedThreads.onClose(connection);
        reports.onClose(connection);
        ClientSession.of(connection, listener, authorizer, quotas, lookup).onClose();
    }

    /** Returns the number of Fetch requests that wait for records. */
    public int waitingFetchCount() {
        return fetch.waitingCount();
    }

    /** Returns the number of fetch sessions. */
    public int fetchSessionCount() {
        return fetch.sessionCount();
    }

    /**
     * Completes all waiting Fetch requests with the records that are available. To be called before the listener
     * closes.
     */
    public void completeWaitingFetches() {
        fetch.close();
    }
}
