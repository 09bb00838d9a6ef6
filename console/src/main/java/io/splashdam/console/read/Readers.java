package io.splashdam.console.read;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.record.RecordView;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.User;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Limits the requests that read records: their number, and with it their memory, and their CPU time. Thread-safe. */
public final class Readers {
    private static final int MAX_ACTIVE = 2;
    private static final long MAX_WAIT_MS = 1_000;

    /** A thread of the broker that wakes up on the same core may have to wait this long. */
    private static final long WORK_NS = 250_000;

    /** Longer work has mostly waited for the disk or the network. */
    private static final long MAX_REST_NS = 50_000_000;

    private final Broker broker;
    private final Semaphore permits = new Semaphore(MAX_ACTIVE, true);

    /** Creates the limits of a node. */
    public Readers(Broker broker) {
        this.broker = broker;
    }

    /** Returns a condition that is true for the given time. */
    public static BooleanSupplier timer(long durationMs) {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
        return () -> System.nanoTime() - endNs < 0;
    }

    /** Returns a topic on which the user may perform an operation. Other users do not learn whether it exists. */
    public TopicImage topic(User user, AclOperation operation, String name) {
        user.require(operation, ResourceType.TOPIC, name);
        TopicImage topic = broker.image().topic(name);
        if (topic == null) {
            throw Refusal.notFound("The topic " + name + " does not exist.");
        }
        return topic;
    }

    /** Runs the work of a request, or refuses it if too many others are reading. */
    public <T> T with(TopicImage topic, Function<TopicReader, T> work) {
        if (!acquire()) {
            throw Refusal.unavailable("Too many searches are running, so try again.");
        }
        try {
            return work.apply(open(topic));
        } catch (UnavailableException e) {
            throw Refusal.unavailable("Cannot read " + topic.name() + ": " + e.reason() + ".");
        } finally {
            permits.release();
        }
    }

    /** Converts one record, or refuses the request if it does not exist. */
    public <T> T find(TopicImage topic, int partition, long offset, BiFunction<RecordView, Outcome, T> convert) {
        return with(topic, reader -> Optional.ofNullable(reader.find(partition, offset, convert)))
                .orElseThrow(() -> Refusal.notFound("Partition " + partition + " has no message at offset " + offset
                        + "; it may have been deleted."));
    }

    private boolean acquire() {
        try {
            return permits.tryAcquire(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns a reader for a caller that limits its own concurrency. */
    public TopicReader open(TopicImage topic) {
        return new TopicReader(broker, topic, new Rest());
    }

    /** Pauses a reader, so that all requests together use at most half a core. */
    private final class Rest implements Runnable {
        private long resumedNs = System.nanoTime();

        @Override
        public void run() {
            long workedNs = System.nanoTime() - resumedNs;
            if (workedNs >= WORK_NS) {
                int active = Math.max(1, MAX_ACTIVE - permits.availablePermits());
                LockSupport.parkNanos(Math.min(MAX_REST_NS, workedNs) * (2 * active - 1));
                resumedNs = System.nanoTime();
            }
        }
    }
}
