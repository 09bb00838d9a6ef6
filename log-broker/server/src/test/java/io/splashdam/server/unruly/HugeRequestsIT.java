package io.splashdam.server.unruly;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends requests with very many small elements to a broker with a small heap, as a client without any permission. */
@Timeout(60)
class HugeRequestsIT {
    private static final int SESSION_ID_POSITION = 10;

    private static LimitedBroker broker;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        broker = LimitedBroker.start(
                directory,
                "-n 1024",
                "journal.bytes=8mb",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    }

    @AfterAll
    static void stop() throws Exception {
        broker.close();
    }

    @Test
    void metadataRequestForCountlessTopicsIsNotDecoded() throws IOException {
        int topics = 999_999;
        ByteBuffer request = header(3, 1).putInt(topics);
        for (int i = 0; i < topics; i++) {
            putString(request, Integer.toHexString(i));
        }

        assertThat(ask(request).hasRemaining()).isFalse();
        assertThat(broker.output()).contains("fields; send smaller").doesNotContain("OutOfMemoryError");
    }

    @Test
    void fetchRequestForCountlessPartitionsIsNotDecoded() throws IOException {
        assertThat(ask(fetchWithNewSession(340_000)).hasRemaining()).isFalse();
        assertThat(broker.output()).contains("partitions; send smaller").doesNotContain("OutOfMemoryError");
    }

    @Test
    void fetchSessionsKeepOnlyAPartOfTheHeap() throws IOException {
        assertThat(ask(fetchWithNewSession(4_000)).getInt(SESSION_ID_POSITION)).isNotZero();

        assertThat(ask(fetchWithNewSession(4_000)).getInt(SESSION_ID_POSITION)).isZero();
    }

    private static ByteBuffer fetchWithNewSession(int partitions) {
        // The replica id, the wait, two sizes, the isolation level, and the id and epoch of the session.
        ByteBuffer request = header(1, 7)
                .putInt(-1)
                .putInt(0)
                .putInt(0)
                .putInt(1)
                .put((byte) 0)
                .putInt(0)
                .putInt(0);
        putString(request.putInt(1), "secret");
        request.putInt(partitions);
        for (int i = 0; i < partitions; i++) {
            request.putInt(i).putLong(0).putLong(0).putInt(1);
        }
        return request.putInt(0);
    }

    private static ByteBuffer header(int apiKey, int version) {
        return ByteBuffer.allocate(8 << 20)
                .putShort((short) apiKey)
                .putShort((short) version)
                .putInt(1)
                .putShort((short) -1);
    }

    private static void putString(ByteBuffer to, String text) {
        to.putShort((short) text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the response, which is empty if the broker has closed the connection. */
    private static ByteBuffer ask(ByteBuffer request) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), broker.port())) {
            socket.setSoTimeout(30_000);
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.position());
            out.write(request.array(), request.arrayOffset(), request.position());
            var in = new DataInputStream(socket.getInputStream());
            return ByteBuffer.wrap(in.readNBytes(in.readInt()));
        } catch (EOFException closed) {
            return ByteBuffer.allocate(0);
        }
    }
}
