package io.splashdam.perf.kafka.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;

/** Sends the bursts of a {@link Flow} when they are due. One thread runs it; any thread may read its progress. */
final class FlowProducer {
    /**
     * The producer pauses while a reader is this far behind, so that retention cannot delete unread records on an
     * overloaded machine. The pause counts as latency.
     */
    private static final long MAX_UNREAD_RECORDS = 10_000;

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int BURSTS_PER_ABORT = 10;

    /** A producer that is late sends several bursts together, so that it catches up. */
    private static final int MAX_BURSTS_AT_ONCE = 21;

    private final Flow flow;
    private final Map<String, Object> settings;
    private final List<Check> checks;
    private volatile long sent;

    /** @param checks those of all readers of the flow */
    FlowProducer(Flow flow, Map<String, Object> settings, List<Check> checks) {
        this.flow = flow;
        this.settings = Map.copyOf(settings);
        this.checks = List.copyOf(checks);
    }

    /** Produces until the workers are stopped. The first burst is due at {@code startNs}. */
    void run(Clients clients, Workers workers, long startNs) throws InterruptedException, ExecutionException {
        boolean isTransactional = settings.containsKey("transactional.id");
        try (Producer<byte[], byte[]> producer = clients.producer(settings)) {
            if (isTransactional) {
                producer.initTransactions();
            }
            long next = 0;
            while (workers.awaitTime(startNs + TimeUnit.MILLISECONDS.toNanos(flow.dueAfterMs(next)))) {
                if (unread() > MAX_UNREAD_RECORDS) {
                    workers.awaitTime(System.nanoTime() + PAUSE_NS);
                    continue;
                }
                long dueBursts = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) / flow.intervalMs() + 1;
                long end = Math.min(dueBursts * flow.burst(), next + (long) MAX_BURSTS_AT_ONCE * flow.burst());
                if (isTransactional) {
                    commit(producer, next, end);
                } else {
                    send(producer, flow, next, end);
                }
                next = end;
                sent = next;
            }
        }
    }

    /** Some bursts are aborted before they are committed. A reader of an aborted burst would report duplicates. */
    private void commit(Producer<byte[], byte[]> producer, long first, long end)
            throws InterruptedException, ExecutionException {
        if (first / flow.burst() % BURSTS_PER_ABORT == 0) {
            producer.beginTransaction();
            send(producer, flow, first, end);
            producer.abortTransaction();
        }
        producer.beginTransaction();
        send(producer, flow, first, end);
        producer.commitTransaction();
    }

    /** Sends the records from {@code first} to before {@code end}, and blocks until they are acknowledged. */
    static void send(Producer<byte[], byte[]> producer, Flow flow, long first, long end)
            throws InterruptedException, ExecutionException {
        List<Future<?>> acknowledgements = new ArrayList<>();
        for (long index = first; index < end; index++) {
            acknowledgements.add(producer.send(flow.record(index)));
        }
        producer.flush();
        for (Future<?> acknowledgement : acknowledgements) {
            acknowledgement.get();
        }
    }

    String topic() {
        return flow.topic();
    }

    /** Returns the number of acknowledged records, without aborted ones. */
    long sent() {
        return sent;
    }

    /** Returns by how many records the slowest reader is behind. */
    long unread() {
        return checks.stream()
                .mapToLong(check -> sent - check.accounted())
                .max()
                .orElse(0);
    }

    /** Returns whether each reader has accounted for exactly the records that were sent. */
    boolean isBalanced() {
        return checks.stream().allMatch(check -> check.accounted() == sent);
    }
}
