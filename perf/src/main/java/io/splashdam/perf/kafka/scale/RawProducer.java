package io.splashdam.perf.kafka.scale;

import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.PreciseWait;
import io.splashdam.shell.measure.Meter;
import io.splashdam.shell.measure.Pace;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends Produce requests over many connections. Kafka's producer cannot be used for this: it needs a thread for each
 * connection, and its batches depend on the number of partitions, so a curve would show the client and not the broker.
 * One thread calls the methods, and a thread of this class reads the responses.
 */
public final class RawProducer implements AutoCloseable {
    /** The maximum number of unanswered requests of all connections together. */
    public static final int MAX_IN_FLIGHT = 32;

    private static final long TIMEOUT_S = 120;
    private static final long WRITE_RETRY_NS = 50_000;

    private final InetSocketAddress address;
    private final RequestShape shape;
    private final ProduceRequests requests;
    private final Selector selector = Selector.open();
    private final List<Connection> connections = new ArrayList<>();
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    private volatile Meter meter = new Meter();
    private long sentRequests;

    /** Creates a producer, which opens each connection when it first uses it. */
    public RawProducer(String bootstrap, String topic, RequestShape shape) throws IOException {
        URI broker = URI.create("kafka://" + bootstrap);
        this.address = new InetSocketAddress(broker.getHost(), broker.getPort());
        this.shape = shape;
        this.requests = new ProduceRequests(topic, shape);
        Thread receiver = new Thread(this::receive, "perf-responses");
        receiver.setDaemon(true);
        receiver.start();
    }

    /** @param dueTimesNs when each unanswered request was due */
    private record Connection(SocketChannel channel, ByteBuffer responses, Queue<Long> dueTimesNs) {}

    /** Uses each connection and each partition once. */
    public void touchAll() throws IOException, LoadFailure, InterruptedException {
        while (sentRequests < Math.max(shape.connections(), shape.partitions())) {
            send(System.nanoTime());
        }
        awaitResponses();
    }

    /**
     * Sends requests for a time, and blocks until all are acknowledged.
     *
     * @param requestsPerS 0 for as fast as possible
     * @return the acknowledged records, with latencies that count from when each request was due
     */
    public Meter run(double requestsPerS, long durationNs) throws IOException, LoadFailure, InterruptedException {
        meter = new Meter();
        var pace = new Pace(System.nanoTime(), requestsPerS);
        for (long index = 0; System.nanoTime() - pace.startNs() < durationNs; index++) {
            long dueNs = pace.dueNs(index, System.nanoTime());
            PreciseWait.until(dueNs);
            send(dueNs);
        }
        awaitResponses();
        return meter;
    }

    /** Returns the number of records that all calls have sent. */
    public long sentRecords() {
        return sentRequests * shape.recordsPerRequest();
    }

    private void send(long dueNs) throws IOException, LoadFailure, InterruptedException {
        acquire(1);
        if (connections.size() < shape.connections()) {
            connections.add(connect());
        }
        Connection connection = connections.get((int) (sentRequests % shape.connections()));
        connection.dueTimesNs().add(dueNs);
        ByteBuffer request = requests.to((int) (sentRequests++ % shape.partitions()));
        while (request.hasRemaining()) {
            if (connection.channel().write(request) == 0) {
                LockSupport.parkNanos(WRITE_RETRY_NS);
            }
        }
    }

    private Connection connect() throws IOException {
        SocketChannel channel = SocketChannel.open(address).setOption(StandardSocketOptions.TCP_NODELAY, true);
        var connection = new Connection(
                channel, ByteBuffer.allocate(MAX_IN_FLIGHT * requests.responseBytes()), new ConcurrentLinkedQueue<>());
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, connection);
        selector.wakeup();
        return connection;
    }

    private void awaitResponses() throws LoadFailure, InterruptedException {
        acquire(MAX_IN_FLIGHT);
        inFlight.release(MAX_IN_FLIGHT);
    }

    private void acquire(int permits) throws LoadFailure, InterruptedException {
        if (!inFlight.tryAcquire(permits, TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new LoadFailure("the broker did not respond within " + TIMEOUT_S + " s", null);
        }
        Throwable failure = meter.failure();
        if (failure != null) {
            throw new LoadFailure("a request failed: " + failure.getMessage(), failure);
        }
    }

    private void receive() {
        try {
            while (selector.isOpen()) {
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    read((Connection) key.attachment());
                }
                selector.selectedKeys().clear();
            }
        } catch (IOException | RuntimeException e) {
            meter.onFailed(e);
            inFlight.release(MAX_IN_FLIGHT);
        }
    }

    private void read(Connection connection) throws IOException {
        ByteBuffer responses = connection.responses();
        if (connection.channel().read(responses) < 0) {
            throw new EOFException("the broker has closed a connection");
        }
        for (responses.flip(); responses.remaining() >= requests.responseBytes(); inFlight.release()) {
            Errors.forCode(requests.readError(responses)).maybeThrow();
            meter.onCompleted(
                    shape.recordsPerRequest(),
                    System.nanoTime() - connection.dueTimesNs().remove());
        }
        responses.compact();
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (Connection connection : connections) {
            connection.channel().close();
        }
    }
}
