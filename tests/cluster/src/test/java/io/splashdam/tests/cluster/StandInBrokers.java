package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Registers brokers that have no process, and sends their heartbeats. They do not fetch metadata or records. Methods are
 * synchronized, because the test and the timer share one connection to the active controller.
 */
final class StandInBrokers implements AutoCloseable {
    private static final long HEARTBEAT_INTERVAL_MS = 2_000;

    private final NodeConnection controller;
    private final Map<Integer, Long> epochs = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    StandInBrokers(NodeProcess activeController) throws IOException {
        controller = NodeConnection.open(activeController.controllerAddress(), Eventually.LIMIT);
    }

    /** Registers and unfences a broker that supports the same features as the controller. */
    synchronized void register(String clusterId, int id, int port) {
        var request = new BrokerRegistrationRequestData()
                .setBrokerId(id)
                .setClusterId(clusterId)
                .setRack(null)
                .setIncarnationId(Uuid.randomUuid())
                .setLogDirs(List.of(Uuid.randomUuid()));
        request.listeners()
                .add(new BrokerRegistrationRequestData.Listener()
                        .setName("PLAINTEXT")
                        .setHost("127.0.0.1")
                        .setPort(port));
        var versions = (ApiVersionsResponseData)
                ask(new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1"), 4);
        for (var feature : versions.supportedFeatures()) {
            request.features()
                    .add(new BrokerRegistrationRequestData.Feature()
                            .setName(feature.name())
                            .setMinSupportedVersion(feature.minVersion())
                            .setMaxSupportedVersion(feature.maxVersion()));
        }
        epochs.put(id, ((BrokerRegistrationResponseData) ask(request, 4)).brokerEpoch());
        heartbeat(id, false);
        var _ = timer.scheduleWithFixedDelay(
                () -> heartbeat(id, false), HEARTBEAT_INTERVAL_MS, HEARTBEAT_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns when the controllers have committed that a broker is fenced. */
    synchronized void fence(int id) {
        heartbeat(id, true);
        epochs.remove(id);
    }

    synchronized void create(List<CreatableTopic> topics) {
        var request = new CreateTopicsRequestData();
        request.topics().addAll(topics);
        ask(request, 7);
    }

    private synchronized void heartbeat(int id, boolean wantsFence) {
        Long epoch = epochs.get(id);
        if (epoch != null) {
            ask(
                    new BrokerHeartbeatRequestData()
                            .setBrokerId(id)
                            .setBrokerEpoch(epoch)
                            .setCurrentMetadataOffset(epoch)
                            .setWantFence(wantsFence),
                    1);
        }
    }

    private ApiMessage ask(ApiMessage request, int version) {
        try {
            var response = controller.ask(request, version);
            assertThat(response.errorCounts()).containsOnlyKeys(Errors.NONE);
            return response.data();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        timer.shutdownNow();
        controller.close();
    }
}
