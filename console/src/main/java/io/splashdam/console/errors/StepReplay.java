package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.console.messages.NewRecord;
import io.splashdam.console.read.TopicReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Returns dead letters to the {@code retry} that has written them, through a topic that its tasks read (ADR 103). */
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
            "message.timestamp.type",
            "CreateTime");

    private static final String KEY = "splashdam.retry.key";
    private static final String ID = "splashdam.retry.id";

    private final TopicImage changelog;

    StepReplay(Broker broker, TopicReader letters, TopicImage target, Selection selection, TopicImage changelog) {
        super(broker, letters, target, selection);
        this.changelog = changelog;
    }

    @Override
    int partition(Letter letter) {
        return 0;
    }

    @Override
    @Nullable
    NewRecord prepare(Letter letter, NewRecord dead) {
        if (letter.originalPartition() >= changelog.partitions()) {
            return refuse("The task of the dead letter no longer exists.");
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
        byte[] task = (changelog.id() + "/" + letter.originalPartition()).getBytes(UTF_8);
        return new NewRecord(dead.timestampMs(), task, value, headers);
    }
}
