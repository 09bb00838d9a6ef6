package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.failure.Printable;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.source.LineHeader;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.task.Outputs.TopicOutput;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Handles bad records as {@code errors.tolerance} says. The headers of dead letters are those of Kafka Connect ({@code
 * __connect.errors.…}). In addition, {@code __connect.errors.place} contains the file and line, or the topic, partition
 * and offset.
 *
 * <p>Used by the thread of a task.
 */
final class DeadLetters {
    static final String PREFIX = "__connect.errors.";
    private static final Logger log = EscapingLogger.of(DeadLetters.class);

    private final String connector;
    private final String keyPrefix;
    private final ConnectSettings settings;
    private final InstantSource clock;
    private final Supplier<ConnectorSupervisor> supervisor;

    /** @param kind {@code source} or {@code sink} */
    DeadLetters(String kind, ConnectorTask task) {
        this.connector = task.name;
        this.keyPrefix = kind + "." + connector + ".";
        this.settings = task.settings;
        this.clock = task.clock;
        this.supervisor = task::supervisor;
    }

    /**
     * Handles input of a source that cannot be parsed, or that its topic refuses.
     *
     * @param earlier keeps a record that a user has skipped from getting a letter at each reading
     * @throws BadRecordException if bad records stop the connector
     */
    void reject(Outputs outputs, String place, SourceRecord record, String reason, EarlierLetters earlier) {
        List<Header> headers = new ArrayList<>(record.headers());
        headers.remove(LineHeader.findAny(headers));
        describe(headers, "SOURCE_POLL", place, reason);
        FailedRecord failed = FailedRecord.at(place, record.value());
        String topic = topicOf(failed, place, reason);
        if (topic != null && (settings.skipsBadRecords() || !earlier.contains(topic, failed))) {
            write(outputs, topic, place, record.key(), record.value(), headers, record.timestampMs());
        }
    }

    /**
     * Handles a record that a sink has rejected.
     *
     * @param group names the sink, so that no other reader gets the replay
     * @param topicId tells its offset from those of other topics with the same name
     * @param line the {@link LineHeader} that the record had in its topic
     * @param upserts true if the sink keeps only the last record of each row. A replay must then not follow a newer one
     * @throws BadRecordException if bad records stop the connector
     */
    void reject(
            Outputs outputs,
            String group,
            SinkRecord record,
            String topicId,
            @Nullable Header line,
            String reason,
            boolean upserts) {
        List<Header> headers = new ArrayList<>(record.headers());
        headers.add(header("topic", record.partition().topic()));
        headers.add(header("topic.id", topicId));
        headers.add(header("partition", Integer.toString(record.partition().partition())));
        headers.add(header("offset", Long.toString(record.offset())));
        headers.add(header("group", group));
        if (upserts) {
            headers.add(header("upsert", "true"));
        }
        String place = record.partition() + " offset " + record.offset() + LineHeader.suffix(line);
        describe(headers, "TASK_PUT", place, reason);
        String topic = topicOf(failed(record), place, reason);
        if (topic != null) {
            write(outputs, topic, place, record.key(), record.value(), headers, record.timestampMs());
        }
    }

    /** Returns true if a user has allowed a record that a sink has rejected to be skipped. */
    boolean isSkipped(SinkRecord record, String reason) {
        return supervisor.get().deadLetterTopic(connector, failed(record), Printable.line(reason)) != null;
    }

    private static FailedRecord failed(SinkRecord record) {
        TopicPartition read = record.partition();
        return new FailedRecord(read.topic(), read.partition(), record.offset(), "");
    }

    private void describe(List<Header> headers, String stage, String place, String reason) {
        headers.add(header("connector.name", connector));
        headers.add(header("stage", stage));
        headers.add(header("place", place));
        headers.add(header("exception.message", reason));
    }

    private static Header header(String name, String value) {
        return new RecordHeader(PREFIX + name, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the topic for the dead letter of a record, or null if it is skipped without one. */
    private @Nullable String topicOf(FailedRecord record, String place, String reason) {
        if (settings.skipsBadRecords()) {
            if (settings.deadLetterTopic() == null) {
                log.warn("Connector {} skips {}: {}", connector, place, reason);
            }
            return settings.deadLetterTopic();
        }
        String error = Printable.line(place + ": " + reason);
        String allowed = supervisor.get().deadLetterTopic(connector, record, error);
        if (allowed == null) {
            // The commands of a pipeline add remedies of their own, which name the record.
            Remedy remedies = Remedy.flagOrJava(
                    "",
                    "; fix it, or skip such records with " + keyPrefix + "errors.tolerance=all, and save them with "
                            + keyPrefix + "errors.dead.letter.queue.topic.name=TOPIC");
            throw new BadRecordException(record, error + remedies);
        }
        return allowed;
    }

    private void write(
            Outputs outputs,
            String topic,
            String place,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<Header> headers,
            long timestampMs) {
        Row row = Row.reusable().wrap(key, value, timestampMs, headers);
        TopicOutput output = outputs.topic(topic);
        if (timestampMs < 0 || output.refusal(row) != null) {
            row.wrap(key, value, clock.millis(), headers);
        }
        if (output.refusal(row) instanceof RecordTooLargeException) {
            log.warn("Connector {} truncates the dead letter of {}, which does not fit {}", connector, place, topic);
            headers.removeIf(header -> !header.key().startsWith(PREFIX));
            headers.add(header("truncated", "true"));
            truncate(row, key, value, output);
        }
        output.append(0, row);
    }

    /** Halves the key or the value, whichever is longer, until the topic accepts the record. */
    private static void truncate(Row row, byte @Nullable [] key, byte @Nullable [] value, TopicOutput output) {
        if (output.refusal(row.wrap(key, value, row.timestampMs(), row.headers())) == null) {
            return;
        }
        int keyBytes = key == null ? 0 : key.length;
        int valueBytes = value == null ? 0 : value.length;
        if (keyBytes > valueBytes) {
            truncate(row, Arrays.copyOf(key, keyBytes / 2), value, output);
        } else if (valueBytes > 0) {
            truncate(row, key, Arrays.copyOf(value, valueBytes / 2), output);
        }
    }
}
