package io.splashdam.kraft;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** Sends single requests with the classes of kafka-clients, which the packaged jar does not accept. */
final class Requests {
    private Requests() {}

    static ApiMessage exchange(Socket socket, ApiMessage request, int version) throws IOException {
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "", 0);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, header.apiVersion());
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                        .putInt(bytes.remaining())
                        .put(bytes)
                        .array());
        var in = new DataInputStream(socket.getInputStream());
        ByteBuffer received = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        ResponseHeader.parse(received, header.toResponseHeader().headerVersion());
        ApiMessage response = header.apiKey().messageType.newResponse();
        response.read(new ByteBufferAccessor(received), header.apiVersion());
        return response;
    }
}
