package io.splashdam.kraft.rpc;

import io.splashdam.login.ClientLogin;
import io.splashdam.login.ClientSecurity;
import io.splashdam.shaded.kafka.common.KafkaException;
import io.splashdam.shaded.kafka.common.memory.MemoryPool;
import io.splashdam.shaded.kafka.common.network.Authenticator;
import io.splashdam.shaded.kafka.common.network.ChannelBuilder;
import io.splashdam.shaded.kafka.common.network.ChannelMetadataRegistry;
import io.splashdam.shaded.kafka.common.network.KafkaChannel;
import io.splashdam.shaded.kafka.common.network.NetworkReceive;
import io.splashdam.shaded.kafka.common.network.PlaintextTransportLayer;
import io.splashdam.shaded.kafka.common.network.ReauthenticationContext;
import io.splashdam.shaded.kafka.common.network.Send;
import io.splashdam.shaded.kafka.common.network.SslTransportLayer;
import io.splashdam.shaded.kafka.common.network.TransportLayer;
import io.splashdam.shaded.kafka.common.protocol.ApiKeys;
import io.splashdam.shaded.kafka.common.protocol.ApiMessage;
import io.splashdam.shaded.kafka.common.protocol.SendBuilder;
import io.splashdam.shaded.kafka.common.requests.AbstractResponse;
import io.splashdam.shaded.kafka.common.requests.RequestHeader;
import io.splashdam.shaded.kafka.common.security.auth.KafkaPrincipal;
import io.splashdam.shaded.kafka.common.security.auth.KafkaPrincipalSerde;
import io.splashdam.shaded.kafka.common.utils.Time;
import io.splashdam.tls.TlsContexts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives Kafka's network client connections with this node's certificates and credentials. Kafka's own builders would register
 * security providers for the whole JVM, and would not notice new certificates.
 */
record SecuredChannels(ClientSecurity security) implements ChannelBuilder {
    @Override
    public KafkaChannel buildChannel(
            String id, SelectionKey key, int maxReceiveBytes, MemoryPool memory, ChannelMetadataRegistry registry) {
        try {
            TlsContexts tls = security.tls();
            var address = (InetSocketAddress) ((SocketChannel) key.channel()).getRemoteAddress();
            TransportLayer transport = tls == null
                    ? new PlaintextTransportLayer(key)
                    : SslTransportLayer.create(
                            id, key, tls.clientEngine(address.getHostString(), address.getPort()), registry);
            return new KafkaChannel(
                    id, transport, () -> new Login(transport, security.newLogin()), maxReceiveBytes, memory, registry);
        } catch (IOException e) {
            throw new KafkaException(e);
        }
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}

    /** Runs one login without blocking. The client has one request in flight at most, so no other response can arrive. */
    private static final class Login implements Authenticator {
        private static final int MAX_RESPONSE_BYTES = 64 << 10;

        private final TransportLayer transport;
        private final @Nullable ClientLogin login;
        private @Nullable Call call;
        private @Nullable Long repeatAtNs;

        private record Call(RequestHeader header, Send request, NetworkReceive response) {
            static Call of(ApiMessage request) {
                var header = new RequestHeader(ApiKeys.forId(request.apiKey()), ClientLogin.VERSION, "splashdam", 0);
                return new Call(
                        header,
                        SendBuilder.buildRequestSend(header, request),
                        new NetworkReceive(MAX_RESPONSE_BYTES, ""));
            }
        }

        Login(TransportLayer transport, @Nullable ClientLogin login) {
            this.transport = transport;
            this.login = login;
            call = login == null ? null : Call.of(login.first());
        }

        @Override
        public void authenticate() throws IOException {
            while (login != null && call != null && advance(call)) {
                ApiMessage next = login.next(
                        AbstractResponse.parseResponse(call.response().payload().rewind(), call.header())
                                .data());
                call = next == null ? null : Call.of(next);
                repeatAtNs = Time.SYSTEM.nanoseconds() + login.validForNs();
            }
        }

        /** Writes and reads as much as possible, and returns whether the response is complete. */
        private boolean advance(Call current) throws IOException {
            if (!current.request().completed()) {
                current.request().writeTo(transport);
            }
            if (!current.request().completed()) {
                transport.addInterestOps(SelectionKey.OP_WRITE);
                return false;
            }
            transport.removeInterestOps(SelectionKey.OP_WRITE);
            current.response().readFrom(transport);
            return current.response().complete();
        }

        @Override
        public boolean complete() {
            return call == null;
        }

        @Override
        public @Nullable Long clientSessionReauthenticationTimeNanos() {
            return repeatAtNs;
        }

        /** The selector calls {@link #authenticate} next, because the socket is writable. */
        @Override
        public void reauthenticate(ReauthenticationContext context) {
            transport.addInterestOps(SelectionKey.OP_WRITE);
        }

        @Override
        public KafkaPrincipal principal() {
            return KafkaPrincipal.ANONYMOUS;
        }

        @Override
        public Optional<KafkaPrincipalSerde> principalSerde() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }
}
