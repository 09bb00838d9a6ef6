package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.User;
import io.splashdam.console.messages.NewRecord;
import io.splashdam.console.read.Readers;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.Topics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Returns dead letters to the {@code retry} that has written them, through a topic that its tasks read
 * (docs/internals/design/errors.md).
 */
final class StepReplay extends Replay {
    static final String TOPIC_SUFFIX = "-replay";

    /** The records keep their timestamps, and wait for as long as the application is stopped. */
    static final Map<String, String> SETTINGS = Map.of(
            "cleanup.policy",
            "delete",
            "retention.ms",
            "-1",
            "retention.bytes",
            "-1",
            "durability",
            "fsync",
            "message.timestamp.after.max.ms",
            String.valueOf(Long.MAX_VALUE),
            "message.timestamp.type",
            "CreateTime");

    static final String RESET =
            "The application has been reset or rolled back since, so it processes the record again, or has a newer letter for it. Dismiss this letter.";

    private static final String KEY = "splashdam.retry.key";
    private static final String ID = "splashdam.retry.id";

    private final TopicImage changelog;

    StepReplay(
            Topics topics,
            User user,
            TopicReader letters,
            TopicImage target,
            Selection selection,
            TopicImage changelog) {
        super(topics, user, letters, target, selection);
        this.changelog = changelog;
    }

    /** Returns the changelog of a step, or refuses the replay if its application has given the step up. */
    static TopicImage changelogOf(String step, Readers readers) {
        TopicImage changelog = readers.topics().find(step + "-changelog");
        boolean isGivenUp = false;
        // Both the id of the application and the name of the store may contain hyphens.
        for (int at = step.indexOf('-'); at >= 0; at = step.indexOf('-', at + 1)) {
            TopicImage definitions = readers.topics().find(step.substring(0, at) + "-store-definitions");
            if (definitions != null) {
                TopicReader reader = readers.open(definitions);
                FormatVersion.APPLICATION.check(
                        "Topic " + definitions.name(),
                        lastValue(FormatVersion.KEY, reader),
                        message -> Refusal.conflict(message + "."));
                String definition = lastValue(step.substring(at + 1), reader);
                isGivenUp |= definition != null && definition.lines().anyMatch("given.up=true"::equals);
            }
        }
        if (changelog == null || isGivenUp) {
            throw Refusal.conflict("No application has the retry with the store " + step
                    + " any more. Restore its name in the topology, and start once with"
                    + " state.changes=warn, which gives up the records that wait under a newer name."
                    + " Or dismiss the letters, which are then never processed.");
        }
        return changelog;
    }

    private static @Nullable String lastValue(String key, TopicReader definitions) {
        var last = new AtomicReference<@Nullable String>();
        definitions.read(0, definitions.start(0), definitions.stableEnd(0), (record, outcome) -> {
            byte[] value = record.valueCopy();
            if (!outcome.isUncommitted() && Arrays.equals(record.keyCopy(), key.getBytes(UTF_8))) {
                last.set(value == null ? null : new String(value, UTF_8));
            }
        });
        return last.get();
    }

    @Override
    int partition(Letter letter) {
        return 0;
    }

    @Override
    @Nullable
    NewRecord prepare(Letter letter, NewRecord dead) {
        String task = letter.originalPartition() + "/" + changelog.id();
        byte[] step = (letter.cause().step() + "/" + task).getBytes(UTF_8);
        if (letter.originalPartition() >= changelog.partitions()
                || dead.headers().stream()
                        .noneMatch(
                                header -> header.key().equals(Failure.STEP) && Arrays.equals(header.value(), step))) {
            return refuse(RESET);
        }
        byte[] value = value(dead);
        List<RecordHeader> headers = new ArrayList<>();
        for (RecordHeader header : dead.headers()) {
            byte[] id = header.key().equals(ID) ? header.value() : null;
            if (id != null && !Arrays.equals(value, dead.value())) {
                // A service that remembers its answers by id must not take the edited record for the old one.
                String edited = new String(id, UTF_8) + "-edited-" + UUID.randomUUID();
                headers.add(new RecordHeader(ID, edited.getBytes(UTF_8)));
            } else if (!Failure.isErrorHeader(header)) {
                headers.add(header);
            }
        }
        headers.add(new RecordHeader(KEY, dead.key()));
        return new NewRecord(dead.timestampMs(), task.getBytes(UTF_8), value, headers);
    }
}
