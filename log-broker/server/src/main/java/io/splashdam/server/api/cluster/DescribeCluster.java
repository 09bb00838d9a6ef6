package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.peer.Peers;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.AuthorizedOperations;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.ListenerView;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.TaggedFields;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeCluster (key 60), versions 0 to 2: returns the brokers of the cluster (KIP-700).
 *
 * <p>From version 1, clients can ask for brokers or controllers; only brokers are supported. From version 2, they can
 * ask for fenced brokers (KIP-1073). Other brokers ask for the system time with a tagged field
 * (docs/internals/design/cluster.md).
 *
 * <p>Requires no permission.
 */
record DescribeCluster(AdvertisedListener listener, InstantSource clock)
        implements RequestHandler<DescribeClusterRequestData> {
    private static final byte BROKERS = 1;
    private static final byte CONTROLLERS = 2;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeClusterRequestData request, RequestContext requestContext) {
        DescribeClusterResponseData response = new DescribeClusterResponseData();
        if (request.endpointType() != BROKERS) {
            ErrorCode error = request.endpointType() == CONTROLLERS
                    ? ErrorCode.MISMATCHED_ENDPOINT_TYPE
                    : ErrorCode.UNSUPPORTED_ENDPOINT_TYPE;
            return Futures.completed(response.setErrorCode(error.code())
                    .setErrorMessage("This listener supports endpoint type 1 (brokers), but not endpoint type "
                            + request.endpointType() + "."));
        }
        if (request.includeClusterAuthorizedOperations()) {
            response.setClusterAuthorizedOperations(AuthorizedOperations.ofCluster(requestContext.permissions()));
        }
        if (TaggedFields.find(request, Peers.WALL_CLOCK_TAG).isPresent()) {
            byte[] time =
                    ByteBuffer.allocate(Long.BYTES).putLong(clock.millis()).array();
            TaggedFields.add(response, Peers.WALL_CLOCK_TAG, time);
        }
        ListenerView view = listener.view();
        response.setClusterId(view.image().clusterId())
                .setControllerId(view.controllerId())
                .setEndpointType(BROKERS);
        for (ListenerView.ListedBroker broker : view.brokers(request.includeFencedBrokers())) {
            Node node = broker.node();
            response.brokers()
                    .add(new DescribeClusterBroker()
                            .setBrokerId(node.id())
                            .setHost(node.host())
                            .setPort(node.port())
                            .setRack(broker.rack())
                            .setIsFenced(broker.isFenced()));
        }
        return Futures.completed(response);
    }
}
