package io.splashdam.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.channel.epoll.Epoll;
import io.netty.handler.ssl.SslContext;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Checks that one client cannot take the memory, the event loop or the connections of the others. */
@Timeout(60)
class ClientShareTest {
    private static final int MIB = 1 << 20;
    private static final byte[] WORK = {'w'};
    private static final byte[] PRODUCE = {'p'};
    private static final byte[] LARGE = {'l'};
    private static final ListenerSettings SETTINGS = new ListenerSettings(
            1,
            4 * MIB,
            80,
            80,
            60_000,
            400,
            8 * MIB,
            4 * MIB,
            128,
            8 * MIB,
            0,
            new ListenerSettings.Sockets(64, 4096, MIB));

    private final SharedLimits limits = new SharedLimits(SETTINGS, 4 * MIB);
    private final AtomicInteger worked = new AtomicInteger();
    private final AtomicInteger postponed = new AtomicInteger();
    private final List<Integer> written = new CopyOnWriteArrayList<>();
    private final SocketListener listener = SocketListener.start("127.0.0.1", 0, SETTINGS, limits, new Handler());
    private final List<Frames> peers = new ArrayList<>();
    private volatile Connection paused;
    private volatile Runnable afterClose = () -> {};

    ClientShareTest() throws IOException {}

    @AfterEach
    void everythingIsReleased() throws IOException {
        for (Frames peer : peers) {
            peer.close();
        }
        await().pollInterval(Duration.ofMillis(5))
                .until(() -> used().values().stream().allMatch(used -> used == 0));
        listener.close();
    }

    @Test
    void expensiveRequestsLetOtherClientsIn() throws IOException {
        Frames alice = connect('a');
        Frames eve = connect('e').send(repeated(WORK, 60));
        eve.receive();

        alice.send(new byte[1]).receive();

        assertThat(worked).hasValueLessThan(60);
    }

    @Test
    void requestsThatWaitForTheirTurnAreProcessedAfterTheClientHasClosed() throws IOException {
        Frames peer = connect('a').send(repeated(WORK, 10));
        peer.socket().shutdownOutput();

        await().pollInterval(Duration.ofMillis(5)).until(() -> worked.get() == 10);
    }

    @Test
    void unreadResponsesAreLimitedForAllConnections() throws IOException {
        List<Frames> lazy = new ArrayList<>();
        for (int i = 0; i < 27; i++) {
            lazy.add(connect('e'));
        }
        for (Frames peer : lazy) {
            peer.send(repeated(LARGE, 8));
        }

        assertThat(connect('a').send(LARGE).receive()).hasSize(MIB);
        assertThat(used().get("queued.max.response.bytes")).isLessThan(7L * MIB);
        await("a connection that does not read is closed").until(() -> listener.connectionCount() < 28);
    }

    @Test
    void announcedRequestsLeaveMemoryForOtherClients() throws IOException {
        List<Frames> announcing = new ArrayList<>();
        for (int i = 0; i < 32; i++) {
            announcing.add(connect('e'));
        }
        for (Frames peer : announcing) {
            peer.raw(ByteBuffer.allocate(4).putInt(MIB / 4).array());
        }

        connect('a').send(new byte[MIB / 2]).receive();
    }

    @Test
    void waitingFetchesLeaveHeapForOtherRequestsOfTheirClient() throws IOException {
        connect('a').send(new byte[] {'f'});
        await().pollInterval(Duration.ofMillis(5)).until(() -> worked.get() == 1);

        connect('a').send(new byte[] {'c'}).receive();
    }

    @Test
    void writesWaitForHeapAndKeepTheirOrder() throws IOException {
        Frames holder = fillHeap();
        Frames producer = connect('a').send(PRODUCE, Arrays.copyOf(PRODUCE, MIB), PRODUCE);
        await().pollInterval(Duration.ofMillis(5)).until(() -> postponed.get() == 1);
        connect('b').send(PRODUCE).receive();
        connect('a').send(new byte[] {'c'}).receive();
        assertThat(written).containsExactly(1);

        holder.close();

        for (int i = 0; i < 3; i++) {
            producer.receive();
        }
        assertThat(written).containsExactly(1, 1, MIB, 1);
    }

    @Test
    void writesThatWaitForHeapAreNotLostIfTheClientCloses() throws IOException {
        Frames holder = fillHeap();
        Frames producer = connect('a').send(PRODUCE, PRODUCE, PRODUCE);
        await().pollInterval(Duration.ofMillis(5)).until(() -> postponed.get() == 1);

        producer.socket().shutdownOutput();
        connect('b').send(new byte[1]).receive();
        holder.close();

        await().pollInterval(Duration.ofMillis(5)).until(() -> written.size() == 3);
    }

    @Test
    void writesOfAPausedConnectionAreNotLostIfTheClientCloses() throws IOException {
        Frames producer = connect('a');
        producer.send(new byte[] {'s'}).receive();
        producer.send(repeated(PRODUCE, 300)).socket().shutdownOutput();
        connect('b').send(new byte[1]).receive();

        paused.resume();

        await().pollInterval(Duration.ofMillis(5)).until(() -> written.size() == 300);
    }

    @Test
    void receivedWritesOfAPausedConnectionSurviveAReset() throws IOException {
        Frames producer = connect('a').send(new byte[] {'s'}, PRODUCE);
        producer.receive();
        producer.socket().setSoLinger(true, 0);
        producer.close();
        connect('b').send(new byte[1]).receive();

        paused.resume();

        await().pollInterval(Duration.ofMillis(5)).until(() -> written.size() == 1);
    }

    /** The connection is never resumed, so its write waits in vain for ten seconds. */
    @Test
    void writesThatAResetDropsAreLogged() throws IOException {
        assumeTrue(Epoll.isAvailable(), "NIO notices a reset only while it reads");
        var logger = (Logger) LoggerFactory.getLogger("io.splashdam.server.net");
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        RepeatLog.flush();
        logger.addAppender(lines);
        try {
            Frames producer = connect('a').send(new byte[] {'s'}, PRODUCE);
            producer.receive();
            producer.socket().setSoLinger(true, 0);

            producer.close();

            await().atMost(Duration.ofSeconds(60)).until(() -> used().get("logged-in connections") == 0);
            assertThat(lines.list).anyMatch(line -> line.getFormattedMessage().contains("acks=0 are lost"));
        } finally {
            logger.detachAppender(lines);
        }
    }

    /** Epoll reads a socket that has been reset even if reading has been stopped. */
    @Test
    void resetsDoNotMoveWholeSocketBuffersIntoMemory() throws IOException {
        assumeTrue(Epoll.isAvailable(), "NIO notices a reset only while it reads");
        List<Connection> connections = new ArrayList<>();
        for (int i = 0; i < 64; i++) {
            Frames eve = connect('e');
            eve.send(new byte[] {'s'}).receive();
            connections.add(paused);
            eve.send(new byte[400_000]).socket().setSoLinger(true, 0);
        }
        ClientShare share = limits.join("User:" + (int) 'e');
        List<Long> readAheadBytes = new CopyOnWriteArrayList<>();
        afterClose = () -> readAheadBytes.add(share.readAheadBytes().get());
        var allAreReset = new CompletableFuture<Void>();
        paused.execute(allAreReset::join);

        for (Frames eve : peers) {
            eve.close();
        }
        allAreReset.complete(null);

        await().until(() -> connections.stream().noneMatch(Connection::isOpen));
        connections.forEach(Connection::resume);
        limits.leave(share);
        await().until(() -> readAheadBytes.size() == 64);
        assertThat(Collections.max(readAheadBytes)).isLessThan(9L * MIB);
    }

    private Frames fillHeap() throws IOException {
        Frames holder = connect('a').send(new byte[] {'h'});
        await().pollInterval(Duration.ofMillis(5)).until(() -> worked.get() == 1);
        return holder;
    }

    @Test
    void userCannotTakeAllConnections() throws IOException {
        for (int i = 0; i < 70; i++) {
            connect('e');
        }
        try (Frames further = new Frames(listener)) {
            assertThat(further.send(new byte[] {'u', 'e'}).isClosedByPeer()).isTrue();
        }

        connect('a');
    }

    private Frames connect(char user) throws IOException {
        Frames peer = new Frames(listener);
        peers.add(peer);
        peer.send(new byte[] {'u', (byte) user}).receive();
        return peer;
    }

    private Map<String, Long> used() {
        Map<String, Long> used = new HashMap<>();
        limits.report((name, bytes, limit) -> used.put(name, bytes));
        return used;
    }

    private static byte[][] repeated(byte[] frame, int count) {
        byte[][] frames = new byte[count][];
        Arrays.fill(frames, frame);
        return frames;
    }

    /** Logs in a user, pauses, works for a turn, holds heap or sends a large response, depending on the first byte. */
    private final class Handler implements SecuredHandler {
        @Override
        public void onFrame(Connection connection, Frame frame) {
            byte kind = frame.bytes().readByte();
            if (kind == PRODUCE[0]) {
                produce(connection, frame);
                return;
            } else if (kind == 'u') {
                connection.loggedIn("User:" + frame.bytes().readByte());
            } else if (kind == 's') {
                connection.pause();
                paused = connection;
            } else if (kind == WORK[0]) {
                for (long startNs = System.nanoTime(); System.nanoTime() - startNs < TurnQueue.TURN_NS; ) {
                    Thread.onSpinWait();
                }
                worked.incrementAndGet();
            }
            frame.release();
            PendingResponse pending = connection.expectResponse();
            if (kind == 'f') {
                while (pending.tryHoldSpare(MIB)) {
                    // Stands for as many waiting fetches as the client gets.
                }
                worked.incrementAndGet();
                return;
            } else if (kind == 'h') {
                pending.hold(Runtime.getRuntime().maxMemory() / 5 * 9 / 10);
                worked.incrementAndGet();
                return;
            } else if (kind == 'c') {
                pending.holdOrClose(MIB);
            }
            int bytes = kind == LARGE[0] ? MIB : 0;
            Payload payload = Payload.withHead(bytes);
            payload.head().writeZero(bytes);
            pending.send(payload);
        }

        private void produce(Connection connection, Frame frame) {
            PendingResponse pending = connection.expectResponseOrPostpone(frame, MIB);
            if (pending == null) {
                postponed.incrementAndGet();
                return;
            }
            written.add(frame.sizeBytes() + 1);
            frame.release();
            pending.send(Payload.withHead(0));
        }

        @Override
        public LoginLimits loginLimits() {
            return new LoginLimits(60_000, 8, 1_024);
        }

        @Override
        public SslContext tlsContext() {
            return null;
        }

        @Override
        public void onHandshake(Connection connection, SSLSession session) {}

        @Override
        public void onHandshakeFailed(Connection connection, SSLException cause) {}

        @Override
        public void onOpen(Connection connection) {}

        @Override
        public void onClose(Connection connection) {
            afterClose.run();
        }
    }
}
