package io.splashdam.kraft.lifecycle;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.kraft.concurrent.Waiting;
import io.splashdam.kraft.formation.JoinRefusedException;
import io.splashdam.kraft.formation.NodeIdentity;
import io.splashdam.kraft.metadata.FeatureLevels;
import io.splashdam.kraft.rpc.ControllerChannel;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;

/** Registers a broker with the active controller. */
public final class Registration {
    /** An earlier process keeps the id until its session expires. Kafka's takes 9 s, and starts again at a failover. */
    private static final long MIN_DUPLICATE_TIMEOUT_MS = 20_000;

    private Registration() {}

    /**
     * Returns the request of a broker.
     *
     * @param incarnationId is new for each process
     * @param previousEpoch see {@link io.splashdam.kraft.formation.PreviousEpoch}
     */
    public static BrokerRegistrationRequestData request(
            BrokerConfig config, NodeIdentity identity, Uuid incarnationId, long previousEpoch) throws IOException {
        var request = new BrokerRegistrationRequestData()
                .setBrokerId(config.nodeId())
                .setClusterId(identity.requiredClusterId())
                .setIncarnationId(incarnationId)
                .setRack(config.rack())
                .setLogDirs(List.of(identity.requiredDirectoryId()))
                .setPreviousBrokerEpoch(previousEpoch);
        for (ListenerConfig listener : config.network().listeners()) {
            Endpoint address = listener.advertised();
            request.listeners()
                    .add(new BrokerRegistrationRequestData.Listener()
                            .setName(listener.name())
                            .setHost(listener.advertisedHost())
                            .setPort(address.port() == 0 ? listener.bind().port() : address.port())
                            .setSecurityProtocol(config.authentication()
                                    .protocol(listener.name())
                                    .id()));
        }
        FeatureLevels.ofBroker()
                .forEach((name, range) -> request.features()
                        .add(new BrokerRegistrationRequestData.Feature()
                                .setName(name)
                                .setMinSupportedVersion(range.min())
                                .setMaxSupportedVersion(range.max())));
        return request;
    }

    /** Sends the request until it is accepted or refused. Returns the broker epoch. */
    public static long send(
            BrokerRegistrationRequestData request, ControllerChannel channel, Waiting waiting, int sessionTimeoutMs)
            throws IOException {
        long deadlineMs = Long.MAX_VALUE;
        while (true) {
            BrokerRegistrationResponseData response =
                    waiting.until(attempt(request, channel), "no active controller has answered the registration");
            Errors error = Errors.forCode(response.errorCode());
            if (error == Errors.NONE) {
                return response.brokerEpoch();
            }
            if (error == Errors.DUPLICATE_BROKER_REGISTRATION) {
                deadlineMs = Math.min(
                        deadlineMs, waiting.elapsedMs() + Math.max(MIN_DUPLICATE_TIMEOUT_MS, 2L * sessionTimeoutMs));
                if (waiting.elapsedMs() > deadlineMs) {
                    throw new JoinRefusedException(
                            "node.id=" + request.brokerId()
                                    + " is in use by a running node of this cluster: choose another --node-id, or stop that node");
                }
                waiting.pause("an earlier process with node.id=" + request.brokerId() + " still has a session");
            } else if (error.exception() instanceof RetriableException) {
                waiting.pause("no active controller has answered the registration");
            } else {
                throw new JoinRefusedException("the controller has rejected node.id=" + request.brokerId() + " with "
                        + error + ": " + remedy(error));
            }
        }
    }

    private static String remedy(Errors error) {
        return switch (error) {
            case CLUSTER_AUTHORIZATION_FAILED -> "add this node's principal to super.users of the controllers";
            case INCONSISTENT_CLUSTER_ID -> "choose another directory, or the addresses of the directory's cluster";
            case UNSUPPORTED_VERSION -> "use a version of Splashdam that supports the features of the cluster";
            case INVALID_REGISTRATION -> "if this directory is a copy of another node's, start with an empty one";
            default -> "remove the cause that the active controller has logged, and start again";
        };
    }

    private static CompletableFuture<BrokerRegistrationResponseData> attempt(
            BrokerRegistrationRequestData request, ControllerChannel channel) {
        return channel.send(new BrokerRegistrationRequest.Builder(request))
                .handle((response, failure) -> failure == null
                        ? (BrokerRegistrationResponseData) response
                        : new BrokerRegistrationResponseData()
                                .setErrorCode((failure instanceof TimeoutException
                                                ? Errors.REQUEST_TIMED_OUT
                                                : Errors.forException(failure))
                                        .code()));
    }
}
