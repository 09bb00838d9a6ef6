package io.splashdam.worker;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;

class SerialConnectionsTest {
    private final AtomicInteger buffers = new AtomicInteger();
    private final AtomicInteger releases = new AtomicInteger();
    private final CompletableFuture<Void> continued = new CompletableFuture<>();

    /** Stops each thread that releases the buffer of the request, as the scheduler of the system may. */
    private final class StoppingPool extends ByteBufferPool.NonPooling {
        @Override
        public RetainableByteBuffer acquire(int size, boolean isDirect) {
            RetainableByteBuffer buffer = super.acquire(size, isDirect);
            if (buffers.getAndIncrement() > 0) {
                return buffer;
            }
            return new RetainableByteBuffer.Wrapper(buffer) {
                @Override
                public boolean release() {
                    releases.incrementAndGet();
                    continued.join();
                    return super.release();
                }
            };
        }
    }

    @Test
    void theBufferOfAMalformedRequestIsReleasedOnce() throws Exception {
        var server = new Server(null, null, new StoppingPool());
        var port = new ServerConnector(server);
        port.setHost("127.0.0.1");
        SerialConnections.useIn(port);
        server.addConnector(port);
        server.start();
        try (var socket = new Socket(InetAddress.getByName("127.0.0.1"), port.getLocalPort())) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\nno header\r\n\r\n".getBytes(US_ASCII));

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> releases.get() > 1 || releases.get() == 1 && isAThreadWaitingToRead());

            assertThat(releases).hasValue(1);
            assertThat(new String(socket.getInputStream().readNBytes(12), US_ASCII))
                    .isEqualTo("HTTP/1.1 400");
        } finally {
            continued.complete(null);
            server.stop();
        }
    }

    private static boolean isAThreadWaitingToRead() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getState() == Thread.State.BLOCKED)
                .flatMap(thread -> Arrays.stream(thread.getValue()).limit(1))
                .anyMatch(frame -> frame.getMethodName().equals("onFillable"));
    }
}
