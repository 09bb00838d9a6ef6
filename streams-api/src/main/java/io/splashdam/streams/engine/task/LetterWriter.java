package io.splashdam.streams.engine.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.InputHeader;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.DeadLetter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Completes the dead letters of a task. A letter names its input record, has a key and a value that other programs can read, and
 * says how it is replayed. If its {@link LetterPath} can be repeated, the record enters at the source of the task, so that all
 * corrected functions apply. Otherwise it enters at the failed step, as that step has received it.
 *
 * <p>Owned by the task's thread.
 */
final class LetterWriter {
    private static final String UPDATE =
            "The record is an update of a table, so a replay could overwrite a later result. Recalculate instead.";
    private static final String KEPT =
            "The step keeps its records, so a replay would repeat other results. Recalculate instead.";
    private static final String NO_SERDE =
            "No serde of the application can store the record that the step has received. Recalculate instead.";
    private static final String TOO_LARGE =
            "The record that the step has received was too large for the dead letter topic. Recalculate instead.";

    private final ProcessorTopology topology;
    private final SubTopology stage;
    private final int partition;
    private final TaskBuilder.Environment environment;
    private final LetterReader reader;
    private final InputHeader inputs;

    LetterWriter(
            ProcessorTopology topology,
            SubTopology stage,
            int partition,
            TaskBuilder.Environment environment,
            LetterReader reader) {
        this.topology = topology;
        this.stage = stage;
        this.partition = partition;
        this.environment = environment;
        this.reader = reader;
        this.inputs = RecordFormats.inputHeader(topology, environment);
    }

    /** Returns a letter that needs no replay, because its record was late. */
    ProducerRecord<byte[], byte[]> describe(ProducerRecord<byte[], byte[]> letter, Row in) {
        Origin origin = Objects.requireNonNullElseGet(in.origin(), Origin::unknown);
        if (!environment.takesReplays() || letter.headers().lastHeader(DeadLetter.TOPIC) == null) {
            return letter;
        }
        var headers = new RecordHeaders(letter.headers().toArray());
        InputHeader.Position input = inputs.positionOf(origin);
        if (input != null) {
            replace(headers, DeadLetter.TOPIC, input.topic());
            replace(headers, DeadLetter.PARTITION, input.partition());
            replace(headers, DeadLetter.OFFSET, input.offset());
        }
        RecordFormat internal = internalFormat(origin);
        boolean hasRecord =
                Arrays.equals(letter.key(), origin.rawKey()) && Arrays.equals(letter.value(), origin.rawValue());
        if (internal == null || !hasRecord) {
            return with(letter, letter.key(), letter.value(), headers);
        }
        byte[] value = internal.hasValues() && !internal.hasChanges()
                ? readable(letter.value(), internal.value())
                : letter.value();
        return with(letter, readable(letter.key(), internal.key()), value, headers);
    }

    /** Returns null unless the record of an origin is known, and comes from a repartitioning. */
    private @Nullable RecordFormat internalFormat(Origin origin) {
        String source = origin.source();
        return source != null && origin.hasRecord() && topology.isRepartition(source)
                ? reader.formatOf(source, origin)
                : null;
    }

    /** Returns the letter of a record for which a step has failed. A handler may have written a letter in its own form, which stays. */
    ProducerRecord<byte[], byte[]> complete(ProducerRecord<byte[], byte[]> original, String step, Row in) {
        if (!environment.takesReplays() || original.headers().lastHeader(DeadLetter.TOPIC) == null) {
            return original;
        }
        Origin origin = Objects.requireNonNullElseGet(in.origin(), Origin::unknown);
        LetterPath path = LetterPath.of(stage, origin.source(), step);
        ProducerRecord<byte[], byte[]> letter = describe(original, in);
        if (belongsInItsTopic(path, origin)) {
            return withReader(letter);
        }
        if (path.hasUpdates() || in.oldValue() != null) {
            return withObstacle(letter, UPDATE);
        }
        if (path.keepsRecord()) {
            return withObstacle(letter, KEPT);
        }
        return origin.hasRecord() && path.isRepeatableFrom(origin.source())
                ? enteringAtSource(letter, path, in, origin)
                : enteringAtStep(letter, path, in, origin);
    }

    /** A table can be restored from its topic, so the row has to be there. */
    private boolean belongsInItsTopic(LetterPath path, Origin origin) {
        return origin.hasRecord()
                && path.nodes().getFirst() instanceof SourceNode source
                && source.asDeclared().topics().stream().noneMatch(topology::isRepartition)
                && topology.isReadAsTable(stage, source);
    }

    /** Marks the letter of a table. The console also sees from this whether the application has been reset since. */
    private ProducerRecord<byte[], byte[]> withReader(ProducerRecord<byte[], byte[]> letter) {
        String id = Objects.requireNonNull(environment.replayTopicId()).apply(letter.topic());
        if (!id.isEmpty()) {
            String address = environment.applicationId() + LetterHeaders.TOPIC_SUFFIX + "/" + id;
            letter.headers().add(LetterHeaders.READER, address.getBytes(UTF_8));
        }
        return letter;
    }

    private ProducerRecord<byte[], byte[]> enteringAtSource(
            ProducerRecord<byte[], byte[]> letter, LetterPath path, Row in, Origin origin) {
        byte[] value = origin.ownValue();
        int layout = path.forks().isEmpty() ? LetterEntry.ANY_LAYOUT : LetterPath.layout(stage);
        boolean isEditable = Arrays.equals(value, letter.value());
        if (isEditable) {
            letter.headers().add(LetterHeaders.EDITABLE, null);
        }
        var key = new LetterEntry.Part(null, origin.rawKey());
        return withEntry(letter, entry(path, layout, in, key, new LetterEntry.Part(null, isEditable ? null : value)));
    }

    private ProducerRecord<byte[], byte[]> enteringAtStep(
            ProducerRecord<byte[], byte[]> letter, LetterPath path, Row in, Origin origin) {
        int step = stage.nodes().indexOf(path.step());
        StepCodecs keys = reader.keyCodecs(step);
        StepCodecs values = reader.valueCodecs(step);
        LetterEntry.Part key = keys.write(in.key());
        LetterEntry.Part value = values.write(in.value());
        // A record that a broker has refused is no longer available.
        if (key == null
                || value == null
                || (in.key().isNull() && in.value().isNull())
                || path.step().parents().isEmpty()) {
            return withObstacle(letter, NO_SERDE);
        }
        ProducerRecord<byte[], byte[]> shown = origin.hasRecord()
                ? letter
                : with(
                        letter,
                        readable(key.bytes(), keys.codecOf(key)),
                        readable(value.bytes(), values.codecOf(value)),
                        letter.headers());
        return withEntry(shown, entry(path, LetterPath.layout(stage), in, key, value));
    }

    private LetterEntry entry(LetterPath path, int layout, Row in, LetterEntry.Part key, LetterEntry.Part value) {
        Origin origin = Objects.requireNonNullElseGet(in.origin(), Origin::unknown);
        String source = Objects.requireNonNullElseGet(
                origin.source(),
                () -> stage.sources().stream()
                        .flatMap(each -> each.topics().stream())
                        .findFirst()
                        .orElseThrow());
        var position = new ByteSink(64);
        origin.writePosition(position);
        return new LetterEntry(
                source,
                partition,
                environment.hashedPartitions().applyAsInt(source),
                layout,
                stage.nodes().indexOf(path.step()),
                in.timestampMs(),
                in.headers(),
                key,
                value,
                Arrays.copyOf(position.array(), position.size()));
    }

    private ProducerRecord<byte[], byte[]> withEntry(ProducerRecord<byte[], byte[]> letter, LetterEntry entry) {
        String topic = environment.applicationId() + LetterHeaders.TOPIC_SUFFIX;
        String id = Objects.requireNonNull(environment.replayTopicId()).apply(letter.topic());
        if (id.isEmpty()) {
            return withObstacle(
                    letter, "The application was not allowed to create topic " + topic + ". Recalculate instead.");
        }
        letter.headers()
                .add(LetterHeaders.ENTRY, entry.encode())
                .add(LetterHeaders.TO, (topic + "/" + id).getBytes(UTF_8));
        return letter;
    }

    /** Returns a smaller copy of a completed letter, which cannot be replayed. */
    static ProducerRecord<byte[], byte[]> withoutEntry(ProducerRecord<byte[], byte[]> letter) {
        return withObstacle(with(letter, letter.key(), letter.value(), letter.headers()), TOO_LARGE);
    }

    private static ProducerRecord<byte[], byte[]> withObstacle(ProducerRecord<byte[], byte[]> letter, String text) {
        letter.headers().add(LetterHeaders.OBSTACLE, text.getBytes(UTF_8));
        return letter;
    }

    /** Returns the form that an output topic has. Bytes that cannot be converted stay as they are. */
    private static byte @Nullable [] readable(byte @Nullable [] bytes, @Nullable Codec<?> codec) {
        if (bytes == null || codec == null || codec.forOutput().format().equals(codec.format())) {
            return bytes;
        }
        try {
            return Field.of(Field.of(bytes, codec).get()).toArray(codec.forOutput(), new ByteSink(64));
        } catch (RuntimeException e) {
            return bytes;
        }
    }

    private static void replace(Headers headers, String name, Object value) {
        headers.remove(name).add(name, value.toString().getBytes(UTF_8));
    }

    /** Returns a copy without the headers for the replay of an earlier letter. */
    private static ProducerRecord<byte[], byte[]> with(
            ProducerRecord<byte[], byte[]> letter, byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        List<Header> kept = Stream.of(headers.toArray())
                .filter(header -> !header.key().startsWith(LetterHeaders.PREFIX))
                .toList();
        return new ProducerRecord<>(letter.topic(), letter.partition(), letter.timestamp(), key, value, kept);
    }
}
