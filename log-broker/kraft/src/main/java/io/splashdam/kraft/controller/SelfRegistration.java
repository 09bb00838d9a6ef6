package io.splashdam.kraft.controller;

import io.splashdam.broker.config.security.SecurityProtocol;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.kraft.concurrent.TaskThread;
import io.splashdam.kraft.metadata.FeatureLevels;
import io.splashdam.kraft.rpc.ControllerChannel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ControllerRegistrationRequestData;
import org.apache.kafka.common.message.ControllerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ControllerRegistrationRequest;

/** Registers the address and the features of this controller (KIP-919). Features can only be changed when all have done so. */
public final class SelfRegistration {
    private static final long RETRY_MS = 1_000;

    private final ControllerRegistrationRequestData request = new ControllerRegistrationRequestData();
    private final ControllerChannel channel;
    private final TaskThread thread;

    /** Prepares the registration of a controller with this advertised address. */
    public SelfRegistration(
            int nodeId, Endpoint address, SecurityProtocol protocol, ControllerChannel channel, TaskThread thread) {
        this.channel = channel;
        this.thread = thread;
        request.setControllerId(nodeId).setIncarnationId(Uuid.randomUuid());
        request.listeners()
                .add(new ControllerRegistrationRequestData.Listener()
                        .setName(address.name())
                        .setHost(address.host())
                        .setPort(address.port())
                        .setSecurityProtocol(protocol.id()));
        FeatureLevels.ofController()
                .forEach((name, range) -> request.features()
                        .add(new ControllerRegistrationRequestData.Feature()
                                .setName(name)
                                .setMinSupportedVersion(range.min())
                                .setMaxSupportedVersion(range.max())));
    }

    /** Sends the registration in the background until it is accepted. */
    public void send() {
        thread.whenComplete(channel.send(new ControllerRegistrationRequest.Builder(request)), (response, failure) -> {
            if (failure != null || ((ControllerRegistrationResponseData) response).errorCode() != Errors.NONE.code()) {
                thread.after(RETRY_MS, this::send);
            }
        });
    }
}
