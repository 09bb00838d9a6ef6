package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Backpressure;
import io.splashdam.broker.record.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Writes numbered batches of one record to a partition over one connection, and retries until they are acknowledged. */
final class PipeliningProducer {
    static final int BATCH_BYTES = 500;

    /** Like {@code request.timeout.ms} and {@code replica.lag.time.max.ms} by default, the two times are equal. */
    private static final int TIMEOUT_MS = SimulatedBroker.MAX_LAG_MS;

    private static final int BACKOFF_MS = 10;
    private static final int HEADER_BYTES = 78;

    /** {@code connection.queued.max.requests} */
    private static final int MAX_SERVED = 128;

    /** Specifies the client whose defaults a producer has. */
    enum Kind {
        /** Sends all that it has, and waits for responses without a limit. */
        KCAT(Integer.MAX_VALUE, AppendRule.ACKS_ALL),
        JAVA_IDEMPOTENT(5, AppendRule.ACKS_ALL),
        JAVA_PLAIN(5, AppendRule.ACKS_ALL),
        JAVA_ACKS_1(5, AppendRule.ACKS_LEADER);

        private final int maxInFlight;
        private final AppendRule acks;

        Kind(int maxInFlight, AppendRule acks) {
            this.maxInFlight = maxInFlight;
            this.acks = acks;
        }
    }

    private final Cluster cluster;
    private final Timeline time;
    private final TopicPartition partition;
    private final Kind kind;
    private final long producerId;
    private final NavigableSet<Integer> unacknowledged = new TreeSet<>();
    private final NavigableSet<Integer> unsent = new TreeSet<>();
    private Connection connection = new Connection();
    private long retryAtMs;
    private int written;
    private int offered;
    private int failures;

    private record Sent(int number, CompletableFuture<ErrorCode> response) {}

    PipeliningProducer(Cluster cluster, TopicPartition partition, Kind kind) {
        this.cluster = cluster;
        this.time = cluster.time;
        this.partition = partition;
        this.kind = kind;
        producerId = cluster.nextId();
    }

    void write() {
        offered++;
        unacknowledged.add(written);
        unsent.add(written++);
        send();
    }

    int backlog() {
        return unacknowledged.size();
    }

    /** Returns the number of batches that were written, or sent again after the producer's own timeout. */
    int offered() {
        return offered;
    }

    int written() {
        return written;
    }

    /** Returns the number of errors and timeouts. */
    int failures() {
        return failures;
    }

    private void send() {
        while (time.nowMs() >= retryAtMs
                && !unsent.isEmpty()
                && unsent.first() - unacknowledged.first() < kind.maxInFlight) {
            connection.send(unsent.pollFirst());
        }
    }

    private void backOff() {
        failures++;
        retryAtMs = time.nowMs() + BACKOFF_MS;
        cluster.clients.after(BACKOFF_MS, this::send);
    }

    private ServedProduce.Request request(int number) {
        BatchBuilder builder = new BatchBuilder();
        if (kind == Kind.JAVA_IDEMPOTENT) {
            builder.producer(producerId, (short) 0, number);
        }
        builder.begin(ByteBuffer.allocate(2 * BATCH_BYTES));
        builder.append(Cluster.START_WALL_MS, new byte[Long.BYTES], new byte[BATCH_BYTES - HEADER_BYTES]);
        return new ServedProduce.Request(partition, builder.build(), kind.acks, null);
    }

    /** Holds both ends of a connection. The broker's end reads and responds in order, as the server does. */
    private final class Connection {
        private final Backpressure.Sender sender = new Backpressure.Sender();
        private final Deque<Integer> inFlight = new ArrayDeque<>();
        private final Deque<Integer> unread = new ArrayDeque<>();
        private final Deque<Sent> served = new ArrayDeque<>();
        private int responses;
        private boolean isPaused;
        private boolean isDraining;

        /** The broker only notices that the client is gone when it writes a response. */
        private boolean isReset;

        void send(int number) {
            inFlight.add(number);
            unread.add(number);
            int awaited = responses + inFlight.size();
            if (kind != Kind.KCAT) {
                cluster.clients.after(TIMEOUT_MS, () -> {
                    if (connection == this && responses < awaited) {
                        time.count("client timed out", partition);
                        offered += inFlight.size();
                        close();
                    }
                });
            }
            leader().process.after(1, this::read);
        }

        private SimulatedBroker leader() {
            return cluster.machine(cluster.history.of(partition).state().leader())
                    .broker();
        }

        private void read() {
            while (!isPaused && !isDraining && !isReset && !unread.isEmpty() && served.size() < MAX_SERVED) {
                int number = unread.remove();
                isPaused = true;
                var source = new ServedProduce.Source(sender, TIMEOUT_MS, isAdmitted -> {
                    isPaused = false;
                    isDraining = !isAdmitted;
                    leader().process.after(0, this::read);
                });
                var response = ServedProduce.serve(leader(), cluster.history, request(number), source)
                        .toCompletableFuture();
                served.add(new Sent(number, response));
                response.thenRun(() -> leader().process.after(1, this::respond));
            }
        }

        private void respond() {
            while (!served.isEmpty() && served.element().response().isDone()) {
                Sent answered = served.remove();
                isReset = connection != this;
                if (!isReset) {
                    onResponse(answered.number(), answered.response().join());
                }
            }
            if (isDraining && served.isEmpty() && connection == this) {
                time.count("request refused", partition);
                close();
            }
            read();
        }

        private void onResponse(int number, ErrorCode error) {
            responses++;
            inFlight.remove();
            if (error.isNone()) {
                unacknowledged.remove(number);
                PipeliningProducer.this.send();
            } else {
                time.count(error.name(), partition);
                unsent.add(number);
                backOff();
            }
        }

        private void close() {
            unsent.addAll(inFlight);
            connection = new Connection();
            backOff();
        }
    }
}
