package io.splashdam.server.api;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.server.net.Connection;
import io.splashdam.server.net.Frame;
import io.splashdam.server.net.FrameHandler;
import io.splashdam.server.net.ListenerSettings;
import io.splashdam.server.net.SharedLimits;
import io.splashdam.server.net.SocketListener;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** All connections belong to one client. The thread decides no request until the test lets it. */
class SharedThreadTest implements FrameHandler {
    private static final String REQUEST = "\0\0\0\1r";
    private static final String WORK = "\0\0\0\1w";

    private final SharedThread thread = new SharedThread((response, task) -> response.thenRun(task));
    private final CompletableFuture<Boolean> decided = new CompletableFuture<>();
    private final AtomicInteger received = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final AtomicInteger turns = new AtomicInteger();

    /** The number of turns that had passed when each request was admitted. */
    private final List<Integer> admitted = new CopyOnWriteArrayList<>();

    private final List<Socket> sockets = new ArrayList<>();
    private final ListenerSettings settings = ListenerSettings.defaults(1, 0);
    private final SocketListener listener =
            SocketListener.start("127.0.0.1", 0, settings, new SharedLimits(settings), this);

    SharedThreadTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        listener.abort();
        closeSockets();
    }

    @Test
    void requestsDoNotWaitForTheTurnsOfBusyConnections() throws IOException {
        send(10, REQUEST);
        until(() -> received.get() == 10);
        send(8, WORK.repeat(200));
        until(() -> turns.get() > 16);

        decided.complete(true);

        until(() -> admitted.size() == 10);
        assertThat(admitted.get(9) - admitted.get(1)).isLessThan(24);
    }

    @Test
    void closedConnectionsLeaveOneRequestInTheQueue() throws IOException {
        send(10, REQUEST);
        until(() -> received.get() == 10);
        for (Socket socket : sockets) {
            // Only a reset ends a connection that is not read from. Otherwise its request is still processed.
            socket.setSoLinger(true, 0);
        }
        closeSockets();
        until(() -> closed.get() == 10);
        send(1, REQUEST);
        until(() -> received.get() == 11);
        assertThat(admitted).hasSize(1);

        decided.complete(true);

        until(() -> admitted.size() == 2);
    }

    private void send(int connections, String frames) throws IOException {
        for (int i = 0; i < connections; i++) {
            Socket socket = new Socket(
                    listener.address().getAddress(), listener.address().getPort());
            sockets.add(socket);
            socket.getOutputStream().write(frames.getBytes(US_ASCII));
        }
    }

    private void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(2)).until(condition);
    }

    @Override
    public void onFrame(Connection connection, Frame frame) {
        boolean isWork = frame.bytes().readByte() == 'w';
        frame.release();
        if (isWork) {
            LockSupport.parkNanos(Duration.ofMillis(6).toNanos());
            turns.incrementAndGet();
            return;
        }
        thread.admit(connection, () -> {
            admitted.add(turns.get());
            return decided;
        });
        received.incrementAndGet();
    }

    @Override
    public void onOpen(Connection connection) {}

    @Override
    public void onClose(Connection connection) {
        thread.onClose(connection);
        closed.incrementAndGet();
    }
}
