package io.splashdam.console.errors;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.messages.Content;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Holds the body of a replay or a dismissal.
 *
 * @param ends the offsets that the user has seen. They exclude letters that the replay itself causes
 * @param next where the previous request has stopped
 * @param letter selects a single letter instead of those below {@code ends}
 * @param value replaces the value of that letter
 * @param unverified whether to replay letters whose original records no longer exist, or may have been processed since
 */
record Selection(
        UUID topicId,
        String group,
        @Nullable Map<Integer, Long> ends,
        @Nullable Position next,
        @Nullable Position letter,
        Content.@Nullable Input value,
        @Nullable Boolean unverified) {

    void check(TopicImage topic) {
        if ((letter == null) == (ends == null)) {
            throw Refusal.badRequest("The request requires either ends or letter.");
        }
        if (value != null && letter == null) {
            throw Refusal.badRequest("An edited value requires a single letter.");
        }
        Content.Input.parse(value, "value");
        if (!topicId.equals(topic.id())) {
            throw Refusal.conflict("The topic has been deleted and created again.");
        }
    }

    boolean includes(Position position) {
        if (ends == null) {
            return position.equals(letter);
        }
        Long end = ends.get(position.partition());
        return end != null && position.offset() < end && (next == null || position.compareTo(next) >= 0);
    }
}
