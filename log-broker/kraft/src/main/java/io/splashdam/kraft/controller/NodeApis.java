package io.splashdam.kraft.controller;

import io.splashdam.kraft.raft.RaftNode;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.EndpointType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.ControllerRegistrationRequestData;
import org.apache.kafka.common.message.ControllerRegistrationResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UnregisterControllerResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.controller.BrokerSessions;
import org.apache.kafka.controller.QuorumController;

/** Handles the requests that register, describe and remove brokers (KIP-631) and controllers (KIP-919). */
record NodeApis(RaftNode raft, QuorumController controller, FailureDetector detector) {
    CompletableFuture<BrokerRegistrationResponseData> registerBroker(Request request) {
        var registration = request.data(BrokerRegistrationRequestData.class);
        if (!detector.isConnected(registration.brokerId())) {
            BrokerSessions.expireIfFenced(controller, registration.brokerId());
        }
        return controller
                .registerBroker(request.context(), registration)
                .thenApply(reply -> new BrokerRegistrationResponseData().setBrokerEpoch(reply.epoch()));
    }

    CompletableFuture<BrokerHeartbeatResponseData> heartbeat(Request request) {
        var heartbeat = request.data(BrokerHeartbeatRequestData.class);
        detector.onHeartbeat(heartbeat.brokerId(), heartbeat.brokerEpoch(), request.connection());
        return controller
                .processBrokerHeartbeat(request.context(), heartbeat)
                .thenApply(reply -> new BrokerHeartbeatResponseData()
                        .setIsCaughtUp(reply.isCaughtUp())
                        .setIsFenced(reply.isFenced())
                        .setShouldShutDown(reply.shouldShutDown()));
    }

    CompletableFuture<UnregisterBrokerResponseData> unregisterBroker(Request request) {
        int id = request.data(UnregisterBrokerRequestData.class).brokerId();
        return controller.unregisterBroker(request.context(), id).thenApply(done -> new UnregisterBrokerResponseData());
    }

    CompletableFuture<ControllerRegistrationResponseData> registerController(Request request) {
        return controller
                .registerController(request.context(), request.data(ControllerRegistrationRequestData.class))
                .thenApply(done -> new ControllerRegistrationResponseData());
    }

    CompletableFuture<UnregisterControllerResponseData> unregisterController(Request request) {
        int id = request.data(UnregisterControllerRequestData.class).controllerId();
        return controller
                .unregisterController(request.context(), id)
                .thenApply(done -> new UnregisterControllerResponseData());
    }

    CompletableFuture<DescribeClusterResponseData> describeCluster(Request request) {
        if (request.data(DescribeClusterRequestData.class).endpointType() != EndpointType.CONTROLLER.id()) {
            Errors error =
                    request.header().apiVersion() == 0 ? Errors.INVALID_REQUEST : Errors.MISMATCHED_ENDPOINT_TYPE;
            throw error.exception("This is the port of a controller. Connect to a broker instead.");
        }
        var response = new DescribeClusterResponseData()
                .setEndpointType(EndpointType.CONTROLLER.id())
                .setClusterId(raft.identity().requiredClusterId())
                .setControllerId(raft.leader().map(Node::id).orElse(-1));
        for (Node voter : raft.voters()) {
            response.brokers()
                    .add(new DescribeClusterResponseData.DescribeClusterBroker()
                            .setBrokerId(voter.id())
                            .setHost(voter.host())
                            .setPort(voter.port()));
        }
        return CompletableFuture.completedFuture(response);
    }
}
