package io.splashdam.console.read;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.broker.record.RecordView;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.User;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Limits the requests that read records: their number, and with it their memory, and their CPU time. Thread-safe. */
public final class Readers {
    private static final int MAX_ACTIVE = 2;
    private static final long MAX_WAIT_MS = 5_000;

    /** A thread of the broker that wakes up on the same core may have to wait this long. */
    private static final long WORK_NS = 250_000;

    /** Longer work has mostly waited for the disk or the network. */
    private static final long MAX_REST_NS = 50_000_000;

    private final Topics topics;

    /** The users who are reading. Changed with the lock of this object. */
    private final Set<Owner> active = ConcurrentHashMap.newKeySet();

    /** Creates the limits of a node. */
    public Readers(Topics topics) {
        this.topics = topics;
    }

    public Topics topics() {
        return topics;
    }

    /** Returns a condition that is true for the given time. */
    public static BooleanSupplier timer(long durationMs) {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
        return () -> System.nanoTime() - endNs < 0;
    }

    /** Returns a topic on which the user may perform an operation. Other users do not learn whether it exists. */
    public TopicImage topic(User user, AclOperation operation, String name) {
        user.require(operation, ResourceType.TOPIC, name);
        TopicImage topic = topics.find(name);
        if (topic == null) {
            throw Refusal.notFound("The topic " + name + " does not exist.");
        }
        return topic;
    }

    /** Runs the work of a request within the quota of its user, or refuses it if too many others are reading. */
    public <T> T with(User user, TopicImage topic, Function<TopicReader, T> work) {
        try {
            return inTurn(user, () -> work.apply(open(user, topic)));
        } catch (UnavailableException e) {
            throw Refusal.unavailable("Cannot read " + topic.name() + ": " + e.reason() + ".");
        }
    }

    /** Runs one request of a user at a time, so that slow ones leave room for other users. */
    public <T> T inTurn(User user, Supplier<T> work) {
        Owner owner = user.caller().owner();
        if (!acquire(owner)) {
            throw Refusal.unavailable("Too many searches are running, so try again.");
        }
        try {
            user.admit(QuotaType.FETCH, 0);
            return work.get();
        } finally {
            release(owner);
        }
    }

    /** Converts one record, or refuses the request if it does not exist. */
    public <T> T find(
            User user, TopicImage topic, int partition, long offset, BiFunction<RecordView, Outcome, T> convert) {
        return with(user, topic, reader -> Optional.ofNullable(reader.find(partition, offset, convert)))
                .orElseThrow(() -> Refusal.notFound("Partition " + partition + " has no message at offset " + offset
                        + "; it may have been deleted."));
    }

    private synchronized boolean acquire(Owner owner) {
        try {
            BooleanSupplier hasTime = timer(MAX_WAIT_MS);
            while (active.size() == MAX_ACTIVE || active.contains(owner)) {
                if (!hasTime.getAsBoolean()) {
                    return false;
                }
                wait(MAX_WAIT_MS / 10);
            }
            return active.add(owner);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void release(Owner owner) {
        active.remove(owner);
        notifyAll();
    }

    /** Returns a reader for the console's own work, whose caller limits its concurrency. */
    public TopicReader open(TopicImage topic) {
        return topics.open(topic, new Rest());
    }

    /** Returns a reader whose batches count for the quota of a user. Must be used {@link #inTurn}. */
    public TopicReader open(User user, TopicImage topic) {
        return topics.open(topic, new Rest().andThen(bytes -> user.charge(QuotaType.FETCH, bytes)));
    }

    /** Pauses a reader, so that all requests together use at most half a core. */
    private final class Rest implements IntConsumer {
        private long resumedNs = System.nanoTime();

        @Override
        public void accept(int bytes) {
            long workedNs = System.nanoTime() - resumedNs;
            if (workedNs >= WORK_NS) {
                int readers = Math.max(1, active.size());
                LockSupport.parkNanos(Math.min(MAX_REST_NS, workedNs) * (2 * readers - 1));
                resumedNs = System.nanoTime();
            }
        }
    }
}
