package io.splashdam.server.api;

import io.splashdam.broker.Broker;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.quota.ClientQuotas;
import io.splashdam.broker.share.SharePartitions;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.api.cluster.ClusterApis;
import io.splashdam.server.api.config.ConfigApis;
import io.splashdam.server.api.group.GroupApis;
import io.splashdam.server.api.record.Fetch;
import io.splashdam.server.api.record.FetchSessions;
import io.splashdam.server.api.record.FetchSources;
import io.splashdam.server.api.record.Produce;
import io.splashdam.server.api.record.RecordApis;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.ClientSession;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.RequestThrottle;
import io.splashdam.server.api.request.RequestTimer;
import io.splashdam.server.api.request.Routes;
import io.splashdam.server.api.security.SecurityApis;
import io.splashdam.server.api.share.ShareApis;
import io.splashdam.server.api.topic.TopicApis;
import io.splashdam.server.api.transaction.TransactionApis;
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
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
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

    /** JoinGroup and SyncGroup, whose responses wait for other members of the group, and ShareFetch. */
    private static final Set<Short> WAITS_BY_DESIGN = Set.of((short) 11, (short) 14, (short) 78);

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
    private final SharePartitions shares;
    private final SharedThreads sharedThreads;
    private final RemoteReports reports;

    private volatile boolean isClosing;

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
        Supplier<ClusterImage> images = broker::image;
        listener = new AdvertisedListener(listenerName, node, images, broker.controlPlane());
        lookup = new PartitionLookup(images, broker.partitions(), broker.controlPlane(), config);
        apis = broker.image().isCluster() ? SupportedApis.ALL : SupportedApis.SINGLE_NODE;
        decoder = new RequestDecoder(apis);
        produce = new Produce(lookup, listener, broker);
        fetch = new Fetch(
                new FetchSources(lookup, listener, sessions, config, broker.controlPlane()),
                broker::onFollowerFetch,
                broker.clock());
        shares = broker.shares();
        sharedThreads = new SharedThreads(broker);
        reports = broker.remoteReports();
        Routes table = this::route;
        RecordApis.addTo(table, broker, lookup);
        TopicApis.addTo(table, broker, listener);
        GroupApis.addTo(table, broker, listener, lookup);
        TransactionApis.addTo(table, broker);
        ShareApis.addTo(table, broker, listener, lookup, () -> isClosing);
        ConfigApis.addTo(table, broker, listener);
        SecurityApis.addTo(table, broker);
        ClusterApis.addTo(table, broker, listener, apis);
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
        timedRequest.ended(WAITS_BY_DESIGN.contains(header.apiKey()) ? Long.MAX_VALUE : 0);
    }

    @Override
    public void onClose(Connection connection) {
        fetch.onClose(connection);
        shares.onClose(connection);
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
     * Completes all waiting Fetch and ShareFetch requests. Later ones do not wait. To be called before the listener
     * closes.
     */
    public void completeWaitingFetches() {
        isClosing = true;
        fetch.close();
        shares.completeWaitingFetches();
    }
}
