package io.splashdam.streams.kstream;

import io.splashdam.streams.errors.AsyncFailure;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Configures the calls of {@code mapAsync}, for example
 * {@code Async.perKey().withMaxInFlight(200).withTimeout(Duration.ofSeconds(2)).withRetries(3)}.
 *
 * <p>A commit stores the records of open calls. It waits for the calls instead in these cases:
 *
 * <ul>
 *   <li>The guarantee is {@code at_least_once}, or a waiting record and its source record together exceed 256 KiB.
 *   <li>A waiting record has no serde. Strings, numbers and byte arrays need none. A record of another branch can wait before a
 *       join, and then needs the serde of its source, or a default serde and {@code equals}.
 *   <li>A later operator observes the order, and is a processor without watermarks, is in a cycle, or joins a table that is restored
 *       from its topic.
 *   <li>A later operator observes the order, and any store of the topology has a time to live.
 * </ul>
 *
 * <p>A single window after the call makes all branches of the call wait for a slow call.
 *
 * <p>{@code call.id()} names the source record, as in {@code orders-3-1024-TOPIC_ID}, and survives repartitionings, delays, joins with
 * a table, and a reset. Aggregates, cached updates of tables, and the results of stream joins and punctuations have no id. A topic
 * that is created again gives new ids.
 *
 * <p>A slow call blocks other keys only with {@code ordered}, if a later operator such as a window observes the order, or if 8,192
 * records wait for their keys. The console and the log name such a call. {@code close} waits 5 seconds for open calls.
 *
 * <p>While open calls are stored, a start with changed operators is refused. If a call always fails, change its function in the
 * previous version, or set {@code processing.exception.handler}. To give waiting records serdes, use
 * {@code mapAsync(mapper, how, Held.with(keys, values))}.
 *
 * @param maxInFlight the maximum number of calls per task that have started and whose results have not been forwarded.
 *     The task stops reading when the same number of further calls could start.
 * @param timeoutMs the timeout of each attempt
 * @param retries the number of attempts after the first one
 * @param firstBackoffMs the backoff before the first retry; it doubles with each further retry
 * @param maxBackoffMs the upper limit of the backoff
 * @param isRetried selects the failures that are retried
 */
public record Async(
        Order order,
        int maxInFlight,
        long timeoutMs,
        int retries,
        long firstBackoffMs,
        long maxBackoffMs,
        Predicate<Throwable> isRetried) {
    private static final int MAX_IN_FLIGHT = 100;
    private static final long TIMEOUT_MS = 5_000;
    private static final long FIRST_BACKOFF_MS = 100;
    private static final long MAX_BACKOFF_MS = 1_000;

    /** Determines the order in which results are forwarded. */
    public enum Order {
        /** Results keep the order of the records. Calls run concurrently, even for the same key. */
        ORDERED,
        /**
         * Calls for the same key run one after the other, in record order. Different keys do not wait for each other.
         */
        PER_KEY,
        /** Results are forwarded as soon as they arrive. */
        UNORDERED
    }

    /** Validates the settings. */
    public Async {
        expect(maxInFlight >= 1, "maxInFlight", "at least 1", maxInFlight);
        expect(timeoutMs >= 1, "timeout", "at least 1 ms", timeoutMs);
        expect(retries >= 0, "retries", "at least 0", retries);
        expect(firstBackoffMs >= 0, "firstBackoff", "at least 0 ms", firstBackoffMs);
        expect(maxBackoffMs >= firstBackoffMs, "maxBackoff", "at least firstBackoff", maxBackoffMs);
    }

    private static void expect(boolean condition, String what, String wanted, long found) {
        if (!condition) {
            throw new IllegalArgumentException(
                    "mapAsync: expected " + what + " to be " + wanted + ", but found " + found);
        }
    }

    private static Async of(Order order) {
        return new Async(order, MAX_IN_FLIGHT, TIMEOUT_MS, 0, FIRST_BACKOFF_MS, MAX_BACKOFF_MS, failure -> true);
    }

    /**
     * Returns the default configuration: order per key, 100 calls in flight, a timeout of 5 seconds and no retries.
     * Keys are compared by their serialized bytes, or with {@code equals} if they have no serde.
     */
    public static Async perKey() {
        return of(Order.PER_KEY);
    }

    /** Returns a configuration with the default limits that forwards results in the order of the records. */
    public static Async ordered() {
        return of(Order.ORDERED);
    }

    /** Returns a configuration with the default limits that forwards results as soon as they arrive, unless a later operator can observe their order. */
    public static Async unordered() {
        return of(Order.UNORDERED);
    }

    /** Returns a copy that allows the given number of calls in flight per task. */
    public Async withMaxInFlight(int calls) {
        return new Async(order, calls, timeoutMs, retries, firstBackoffMs, maxBackoffMs, isRetried);
    }

    /** Returns a copy in which an attempt fails after the given time. A later result is ignored. */
    public Async withTimeout(Duration timeout) {
        return new Async(order, maxInFlight, timeout.toMillis(), retries, firstBackoffMs, maxBackoffMs, isRetried);
    }

    /**
     * Returns a copy that retries a failed call up to {@code attempts} times. The backoff starts at 100 ms and doubles
     * up to one second.
     */
    public Async withRetries(int attempts) {
        return withRetries(attempts, Duration.ofMillis(FIRST_BACKOFF_MS), Duration.ofMillis(MAX_BACKOFF_MS));
    }

    /**
     * Returns a copy that retries failed calls with a backoff that starts at {@code first} and doubles up to
     * {@code max}.
     */
    public Async withRetries(int attempts, Duration first, Duration max) {
        return new Async(order, maxInFlight, timeoutMs, attempts, first.toMillis(), max.toMillis(), isRetried);
    }

    /** Returns a copy that retries only matching failures. A timeout is reported as an {@link AsyncFailure}. */
    public Async retryingOn(Predicate<Throwable> failures) {
        return new Async(order, maxInFlight, timeoutMs, retries, firstBackoffMs, maxBackoffMs, failures);
    }

    /** Returns the backoff after an attempt, counted from 1, or -1 if no retry is left. */
    public long backoffMs(int attempt) {
        if (attempt > retries) {
            return -1;
        }
        return Math.min(maxBackoffMs, firstBackoffMs << Math.min(attempt - 1, 20));
    }
}
