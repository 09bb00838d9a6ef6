package io.splashdam.kraft.rpc;

import io.splashdam.broker.access.Caller;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.EnvelopeRequestData;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.EnvelopeRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/** Sends encoded requests to the controller, with the identity that it has to authorize. */
public final class Forwarding {
    private static final DefaultKafkaPrincipalBuilder PRINCIPALS = new DefaultKafkaPrincipalBuilder(null, null);

    private Forwarding() {}

    /** Sends a client's request in an envelope (KIP-590), and returns the header and body of the response. */
    public static CompletableFuture<ByteBuffer> sendFor(Caller caller, ControllerChannel channel, ByteBuffer request) {
        byte[] principal = PRINCIPALS.serialize(new KafkaPrincipal(caller.type(), caller.user()));
        return channel.sendFor(
                        caller.owner(),
                        new EnvelopeRequest.Builder(
                                request.slice(), principal, caller.address().getAddress()))
                .thenApply(message -> {
                    var response = (EnvelopeResponseData) message;
                    Errors.forCode(response.errorCode()).maybeThrow();
                    return response.responseData();
                });
    }

    /** Sends a request of this broker without an envelope, so that the principal of its connection applies. */
    public static CompletableFuture<ByteBuffer> sendOwn(ControllerChannel channel, ByteBuffer request) {
        ByteBuffer bytes = request.slice();
        RequestHeader header = RequestHeader.parse(bytes);
        AbstractRequest body = AbstractRequest.parseRequest(
                        header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes))
                .request;
        var builder = new AbstractRequest.Builder<AbstractRequest>(header.apiKey(), header.apiVersion()) {
            @Override
            public AbstractRequest build(short version) {
                return body;
            }
        };
        var head = header.toResponseHeader();
        return channel.send(builder)
                .thenApply(response ->
                        RequestUtils.serialize(head.data(), head.headerVersion(), response, header.apiVersion()));
    }

    /** Returns the client that an envelope names. Throws Kafka's exception if it is malformed. */
    public static Caller callerOf(EnvelopeRequestData envelope, String listener) {
        try {
            return new Caller(
                    PRINCIPALS.deserialize(envelope.requestPrincipal()).toString(),
                    InetAddress.getByAddress(envelope.clientHostAddress()),
                    listener);
        } catch (UnknownHostException e) {
            throw Errors.INVALID_REQUEST.exception("The client's address in the envelope is invalid.");
        } catch (RuntimeException e) {
            throw Errors.PRINCIPAL_DESERIALIZATION_FAILURE.exception();
        }
    }
}
