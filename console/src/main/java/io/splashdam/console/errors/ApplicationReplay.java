package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.console.http.User;
import io.splashdam.console.messages.NewRecord;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.Topics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Returns dead letters to the application that has written them, through a compacted topic that its tasks read. The headers of a
 * letter tell the application where its record enters.
 */
final class ApplicationReplay extends Replay {
    /** Follows the id of an application in the {@link Cause#step} of its letters. */
    static final String STEP_SUFFIX = "-splashdam";

    private static final String EDITABLE = Failure.REPLAY + "editable";
    private static final String KEY = Failure.REPLAY + "key";
    private static final String VALUE = Failure.REPLAY + "value";
    private static final String FROM = Failure.REPLAY + "from";
    private static final String STACK_TRACE = "__streams.errors.stacktrace";

    private final TopicImage source;

    /** @param source the dead letter topic */
    ApplicationReplay(
            Topics topics, User user, TopicReader letters, TopicImage target, Selection selection, TopicImage source) {
        super(topics, user, letters, target, selection);
        this.source = source;
    }

    @Override
    int partition(Letter letter) {
        return 0;
    }

    @Override
    @Nullable
    NewRecord prepare(Letter letter, NewRecord dead) {
        byte[] to = (target.name() + "/" + target.id()).getBytes(UTF_8);
        if (dead.headers().stream()
                .noneMatch(header -> header.key().equals(Failure.TO) && Arrays.equals(header.value(), to))) {
            return refuse(StepReplay.RESET);
        }
        byte[] value = value(dead);
        if (!Arrays.equals(value, dead.value())
                && dead.headers().stream().noneMatch(header -> header.key().equals(EDITABLE))) {
            return refuse(
                    "The application takes this record back in its own format, so it cannot be edited. Correct the code, and replay it unchanged.");
        }
        List<RecordHeader> headers = new ArrayList<>(dead.headers());
        headers.removeIf(header -> header.key().equals(STACK_TRACE));
        headers.add(new RecordHeader(KEY, dead.key()));
        headers.add(new RecordHeader(VALUE, value));
        headers.add(new RecordHeader(FROM, source.name().getBytes(UTF_8)));
        String key = source.id() + "/" + letter.position().partition() + "/"
                + letter.position().offset();
        return new NewRecord(topics.nowMs(), key.getBytes(UTF_8), new byte[0], headers);
    }
}
