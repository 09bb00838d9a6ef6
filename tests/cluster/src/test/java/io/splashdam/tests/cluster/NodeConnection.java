package io.splashdam.tests.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Exchanges frames with one node, without the routing and the retries of a client. Not thread-safe. */
record NodeConnection(Socket socket) implements AutoCloseable {
    static NodeConnection open(String address, Duration timeout) throws IOException {
        String[] parts = address.split(":", 2);
        Socket socket = new Socket(parts[0], Integer.parseInt(parts[1]));
        socket.setSoTimeout((int) timeout.toMillis());
        socket.setTcpNoDelay(true);
        return new NodeConnection(socket);
    }

    AbstractResponse ask(ApiMessage request, int version) throws IOException {
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "test", 1);
        write(RequestUtils.serialize(header.data(), header.headerVersion(), request, header.apiVersion()));
        return AbstractResponse.parseResponse(read(), header);
    }

    void write(ByteBuffer frame) throws IOException {
        int bytes = frame.remaining();
        socket.getOutputStream()
                .write(ByteBuffer.allocate(4 + bytes).putInt(bytes).put(frame).array());
    }

    ByteBuffer read() throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
