package io.splashdam.kraft.rpc;

import io.splashdam.server.login.ClientLogin;
import io.splashdam.server.login.ClientSecurity;
import io.splashdam.server.tls.TlsContexts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.Authenticator;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelMetadataRegistry;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.PlaintextTransportLayer;
import org.apache.kafka.common.network.ReauthenticationContext;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.network.SslTransportLayer;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.utils.Time;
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

        private record Call(Send request, NetworkReceive response) {
            static Call of(ByteBuffer request) {
                return new Call(ByteBufferSend.sizePrefixed(request), new NetworkReceive(MAX_RESPONSE_BYTES, ""));
            }
        }

        Login(TransportLayer transport, @Nullable ClientLogin login) {
            this.transport = transport;
            this.login = login;
            call = login == null ? null : Call.of(login.firstFrame());
        }

        @Override
        public void authenticate() throws IOException {
            while (login != null && call != null && advance(call)) {
                ByteBuffer next = login.nextFrame(call.response().payload().rewind());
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
