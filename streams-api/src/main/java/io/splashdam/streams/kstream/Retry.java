package io.splashdam.streams.kstream;

import io.splashdam.streams.errors.TopologyException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how often an operator is retried for a record: {@code Retry.after(Duration.ofSeconds(1),
 * Duration.ofMinutes(1)).withDeadLetters("orders-dead")}. Immutable. Kafka Streams does not have this class.
 *
 * <p>Errors of the topology itself, such as a wrong serde, are never retried. A later join gives the record the row that is current at
 * the retry, unless the table is versioned.
 *
 * <p>A repeated record and its results have the headers {@code splashdam.retry.attempt}, {@code .reason}, {@code .origin} and
 * {@code .name}. A dead letter also has {@code .step}, {@code .id}, {@code .timestamp}, and the {@code __streams.errors.*} headers of
 * Kafka Streams. With {@code withTypes}, collections, generic records and rankings are replayed from the headers {@code .key.type} and
 * {@code .value.type}. An edit of such a value has no effect. Dead letters from before a recalculation or a {@code reset} are refused.
 *
 * @param pauses the pause before each attempt after the first
 * @param isRetried returns true for the exceptions that are retried
 * @param deadLetterTopic receives the records whose last attempt has failed; if null, the processing exception
 *     handler decides
 */
public record Retry(
        List<Duration> pauses,
        Predicate<Throwable> isRetried,
        @Nullable String deadLetterTopic) {

    /** Throws a {@link TopologyException} if there is no pause, or a negative one. */
    public Retry {
        pauses = List.copyOf(pauses);
        if (pauses.isEmpty() || pauses.stream().anyMatch(Duration::isNegative)) {
            throw new TopologyException("a retry is to be made after " + pauses
                    + "; expected a pause for each attempt after the first, none of them negative");
        }
    }

    /** Makes one more attempt after each of these pauses. */
    public static Retry after(Duration first, Duration... others) {
        return new Retry(Stream.concat(Stream.of(first), Stream.of(others)).toList(), failure -> true, null);
    }

    /** Retries only the exceptions for which the predicate is true. */
    public Retry on(Predicate<Throwable> failures) {
        return new Retry(pauses, failures, deadLetterTopic);
    }

    /**
     * Writes records whose last attempt has failed to a topic, which must exist. They have the headers of a {@link
     * io.splashdam.streams.errors.DeadLetter}. The application's handlers are not called. The console and {@code splashdam dead-letters} can pass them to the step again.
     */
    public Retry withDeadLetters(String topic) {
        return new Retry(pauses, isRetried, topic);
    }
}
