package io.splashdam.streams.engine.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.processor.TaskId;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Holds a dead letter that a user has replayed, as the console has written it. Immutable. */
public final class ReplayedLetter {
    private final List<Header> headers;
    private final @Nullable LetterEntry entry;

    public ReplayedLetter(List<Header> headers) {
        this.headers = List.copyOf(headers);
        Headers all = new RecordHeaders(headers);
        byte[] encoded = valueOf(all, LetterHeaders.ENTRY);
        LetterEntry stored = encoded == null ? null : LetterEntry.decode(encoded);
        boolean isEditable = all.lastHeader(LetterHeaders.EDITABLE) != null;
        this.entry = stored != null && isEditable ? stored.withValue(valueOf(all, LetterHeaders.VALUE)) : stored;
    }

    /**
     * Returns the task that takes the letter. If the topology no longer has that task, its first one returns the letter.
     *
     * @param tasks returns the number of tasks of a sub-topology
     */
    public TaskId task(ProcessorTopology topology, IntUnaryOperator tasks) {
        for (SubTopology stage : topology.subTopologies()) {
            if (entry != null
                    && isOf(stage)
                    && entry.partition() >= 0
                    && entry.partition() < tasks.applyAsInt(stage.id())) {
                return new TaskId(stage.id(), entry.partition());
            }
        }
        return new TaskId(topology.subTopologies().getFirst().id(), 0);
    }

    boolean isOf(SubTopology stage) {
        return entry != null
                && stage.sources().stream().anyMatch(source -> source.topics().contains(entry.source()));
    }

    /** Returns null if the entry is damaged, or has a newer format. */
    @Nullable
    LetterEntry entry() {
        return entry;
    }

    /** Returns the letter for its dead letter topic, with another error. It can be replayed again. Null if that topic is unknown. */
    @Nullable
    ProducerRecord<byte[], byte[]> returned(String reason) {
        Headers all = new RecordHeaders(headers);
        byte[] topic = valueOf(all, LetterHeaders.FROM);
        byte[] key = valueOf(all, LetterHeaders.KEY);
        byte[] value = valueOf(all, LetterHeaders.VALUE);
        byte[] to = valueOf(all, LetterHeaders.TO);
        List.of(
                        LetterHeaders.FROM,
                        LetterHeaders.KEY,
                        LetterHeaders.VALUE,
                        LetterHeaders.TO,
                        DeadLetter.EXCEPTION,
                        DeadLetter.MESSAGE)
                .forEach(all::remove);
        all.add(DeadLetter.EXCEPTION, TopologyException.class.getName().getBytes(UTF_8))
                .add(DeadLetter.MESSAGE, reason.getBytes(UTF_8))
                .add(LetterHeaders.TO, to);
        return topic == null ? null : new ProducerRecord<>(new String(topic, UTF_8), null, key, value, all);
    }

    private static byte @Nullable [] valueOf(Headers headers, String name) {
        Header header = headers.lastHeader(name);
        return header == null ? null : header.value();
    }
}
