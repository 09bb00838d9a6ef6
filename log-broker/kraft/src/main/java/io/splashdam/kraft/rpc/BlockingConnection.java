package io.splashdam.kraft.rpc;

import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.server.login.ClientLogin;
import io.splashdam.server.login.ClientSecurity;
import io.splashdam.server.tls.TlsContexts;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.jspecify.annotations.Nullable;

/** Sends single requests to a broker or controller while a node starts. Not thread-safe. */
public final class BlockingConnection implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int READ_TIMEOUT_MS = 3_000;
    private static final int MAX_RESPONSE_BYTES = 16 << 20;

    /** The first version with features and tagged fields. */
    private static final short API_VERSIONS_VERSION = 3;

    private Socket socket = new Socket();
    private final ApiVersionsResponseData versions;

    /**
     * Connects, logs in, and asks for the versions.
     *
     * @throws ProtocolException if the other side does not speak Kafka's protocol, is not trusted, or rejects the login
     */
    public BlockingConnection(Endpoint address, ClientSecurity security) throws IOException {
        try {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_TIMEOUT_MS);
            socket.setSoTimeout(READ_TIMEOUT_MS);
            socket.setTcpNoDelay(true);
            TlsContexts tls = security.tls();
            socket = tls == null ? socket : tls.clientSocket(socket, address.host());
            logIn(security.newLogin());
            var request = new ApiVersionsRequestData()
                    .setClientSoftwareName("splashdam")
                    .setClientSoftwareVersion("unknown");
            versions = (ApiVersionsResponseData) exchange(request, API_VERSIONS_VERSION);
        } catch (IOException e) {
            socket.close();
            throw explained(e);
        }
    }

    private void logIn(@Nullable ClientLogin login) throws IOException {
        if (login != null) {
            ByteBuffer request = login.firstFrame();
            while (request != null) {
                request = login.nextFrame(exchange(request));
            }
        }
    }

    private static IOException explained(IOException failure) {
        if (failure.getCause() instanceof CertificateException) {
            return new ProtocolException("its certificate is not trusted (" + failure.getMessage() + ")");
        }
        return failure instanceof EOFException || failure instanceof SSLException
                ? new EOFException("it has closed the connection (" + FailureText.of(failure)
                        + "); it may have other security settings")
                : failure;
    }

    /** Returns the response to ApiVersions. */
    public ApiVersionsResponseData versions() {
        return versions;
    }

    /**
     * Sends a request and waits for the response.
     *
     * @throws ProtocolException if the other side does not support the version
     */
    public ApiMessage send(ApiMessage request, int version) throws IOException {
        var supported = versions.apiKeys().find(request.apiKey());
        if (supported == null || supported.maxVersion() < version) {
            throw new ProtocolException(
                    "it does not support " + ApiKeys.forId(request.apiKey()).name + " version " + version);
        }
        return exchange(request, (short) version);
    }

    private ApiMessage exchange(ApiMessage request, short version) throws IOException {
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), version, "splashdam", 0);
        ByteBuffer response = exchange(RequestUtils.serialize(header.data(), header.headerVersion(), request, version));
        try {
            return AbstractResponse.parseResponse(response, header).data();
        } catch (RuntimeException e) {
            throw new ProtocolException("its response is not valid in Kafka's protocol");
        }
    }

    private ByteBuffer exchange(ByteBuffer request) throws IOException {
        byte[] frame = new byte[Integer.BYTES + request.remaining()];
        ByteBuffer.wrap(frame).putInt(request.remaining()).put(request);
        socket.getOutputStream().write(frame);
        return readFrame();
    }

    private ByteBuffer readFrame() throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length < 0 || length > MAX_RESPONSE_BYTES) {
            throw new ProtocolException("it requires TLS, or does not speak Kafka's protocol");
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
