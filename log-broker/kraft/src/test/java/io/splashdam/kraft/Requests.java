package io.splashdam.kraft;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** Sends single requests with the classes of kafka-clients, which the packaged jar does not accept. */
final class Requests {
    private Requests() {}

    static Socket connect(String address) throws IOException {
        var socket = new Socket("127.0.0.1", Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        socket.setSoTimeout(100_000);
        return socket;
    }

    /** Writes a record of the given size to partition 0 with {@code acks=all}. */
    static Errors produce(Socket socket, String topic, int bytes) throws IOException {
        var records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[bytes]));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(600_000);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        var response = (ProduceResponseData) exchange(socket, request, 9);
        return Errors.forCode(response.responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorCode());
    }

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
