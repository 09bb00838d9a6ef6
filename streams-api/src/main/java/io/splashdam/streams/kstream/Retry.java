package io.splashdam.streams.kstream;

import io.splashdam.streams.errors.TopologyException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How often a step is tried again with a record at which it threw: {@code Retry.after(Duration.ofSeconds(1), Duration.ofMinutes(1),
 * Duration.ofHours(1)).on(failure -> failure instanceof IOException).withDeadLetters("orders-dead")}.
 *
 * @param pauses before each attempt after the first
 * @param isRetried which failures are worth another attempt
 * @param deadLetterTopic gets what has failed for good; null: the handler of processing exceptions decides
 */
public record Retry(
        List<Duration> pauses,
        Predicate<Throwable> isRetried,
        @Nullable String deadLetterTopic) {
    public Retry {
        pauses = List.copyOf(pauses);
        if (pauses.isEmpty() || pauses.stream().anyMatch(Duration::isNegative)) {
            throw new TopologyException("a retry is to be made after " + pauses
                    + "; expected a pause for each attempt after the first, none of them negative");
        }
    }

    /** One more attempt after each of these pauses. */
    public static Retry after(Duration first, Duration... others) {
        return new Retry(Stream.concat(Stream.of(first), Stream.of(others)).toList(), failure -> true, null);
    }

    /** Only such failures are worth another attempt. */
    public Retry on(Predicate<Throwable> failures) {
        return new Retry(pauses, failures, deadLetterTopic);
    }

    /**
     * What has failed for good goes to a topic, which must exist, with the headers of a {@linkplain io.splashdam.streams.errors.DeadLetter dead letter};
     * whatever the application's handlers say.
     */
    public Retry withDeadLetters(String topic) {
        return new Retry(pauses, isRetried, topic);
    }
}
