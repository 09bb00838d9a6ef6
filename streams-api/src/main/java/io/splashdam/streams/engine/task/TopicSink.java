package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.InputHeader;
import io.splashdam.streams.engine.operator.KeyPrefixPartitioner;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.operator.SerdeOutage;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.order.WriterHeader;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import io.splashdam.streams.errors.ProductionExceptionHandler.SerializationExceptionOrigin;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Serializes records and writes them to a topic, or to its replacement in memory. Records that cannot be written go to
 * the exception handlers.
 *
 * <p>Owned by the task's thread.
 */
final class TopicSink implements Operator {
    /**
     * Records without a key go to the next partition after so many bytes, as with the producer's sticky partitioner.
     */
    private static final int STICKY_BYTES = 16 << 10;

    /** The producer takes a lock to count the partitions, so it is asked only once for so many records. */
    private static final int PREDICTIONS_PER_COUNT = 256;

    private final SinkNode node;
    private final String topic;
    private final SinkTarget target;
    private final RecordFormat format;
    private final FailurePolicy policy;
    private final int taskPartition;
    private final @Nullable RowPartitioner partitioner;

    /** The number of bytes at the end of a key that do not influence its partition. */
    private final int keyEndBytes;

    private final boolean usesHeaders;
    private final boolean keepsObjects;
    private final boolean keepsKeys;
    private final boolean isHandlingRefusals;
    private final KnownKeys knownKeys;

    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final Row out = Row.reusable();
    private @Nullable ExchangeCall call;
    private long bytesWithoutKey;
    private int plannedPartitions;
    private boolean carriesOrigins;

    /** True while the records have passed {@link #prepare}. */
    private boolean isPrepared;

    private boolean keepsOrderOfNullKeys;

    /** Null unless the parent is a source whose route is {@link KeyRoute.Sent}. */
    private @Nullable KeyOwner owner;

    /** Writes the values that only a dead letter would need. Null if they are left out. */
    private @Nullable Codec<?> unreadValues;

    /** Null if the records need no positions. */
    private @Nullable Sequencer sequencer;

    private int stage;
    private int addedDepth;

    private @Nullable EventClock clock;

    private long writerInHeader = PositionHeader.NO_WRITER;
    private final ByteSink header = new ByteSink(0);
    private @Nullable WriterHeader writerHeader;
    private @Nullable InputHeader inputHeader;
    private @Nullable PassedSnapshot passedSnapshot;
    private int knownPartitions;
    private int predictions;

    /** @param taskPartition the partition of the task, at which the records without a key begin */
    TopicSink(
            SinkNode node,
            String topic,
            SinkTarget target,
            RecordFormat format,
            FailurePolicy policy,
            int taskPartition) {
        this.node = node;
        this.topic = topic;
        this.target = target;
        this.format = format;
        this.policy = policy;
        this.taskPartition = taskPartition;
        this.partitioner = node.partitioner() instanceof RowPartitioner chosen ? chosen : null;
        this.keyEndBytes = node.partitioner() instanceof KeyPrefixPartitioner prefix ? prefix.withoutLastBytes() : 0;
        this.isHandlingRefusals = target.mayRefuseLater() && policy.handlesRefusals();
        this.usesHeaders = format.usesHeaders();
        this.keepsObjects = format.value().whyConverted() == null;
        this.keepsKeys = format.key().whyConverted() == null;
        this.knownKeys = new KnownKeys(format.key());
        this.bytesWithoutKey = (long) taskPartition * STICKY_BYTES;
    }

    /** Returns the exchange to which the sink writes, or null if it writes to the log. */
    @Nullable
    LocalExchange exchange() {
        return target instanceof LocalExchange exchange ? exchange : null;
    }

    /** Gives each record a position. It is written as a header, unless the writer is {@link PositionHeader#NO_WRITER}. */
    void setPositions(Sequencer positions, int stageOfSink, int steps, EventClock ofSink, long writer) {
        addedDepth = steps;
        clock = ofSink;
        sequencer = positions;
        stage = stageOfSink;
        writerInHeader = writer;
    }

    void passSnapshots(PassedSnapshot ofOutput) {
        passedSnapshot = ofOutput;
    }

    void nameWriter(WriterHeader ofTask) {
        writerHeader = ofTask;
    }

    /** Ignores partitions that are added to a repartition topic, because keys must stay with their state. 0 uses all partitions. */
    void setPlannedPartitions(int count) {
        plannedPartitions = count;
    }

    /** Copies the bytes of each source record to the task of its key. */
    void sendTo(KeyOwner ofKeys) {
        owner = ofKeys;
    }

    /** Sends all records without a key to one partition. */
    void keepOrderOfNullKeys() {
        keepsOrderOfNullKeys = true;
    }

    /** Gives each record a {@link SourceHeader}. */
    void carryOrigins() {
        carriesOrigins = true;
    }

    /** Names the input record of each record, for the dead letters of later operators. */
    void nameInputs(InputHeader writer) {
        inputHeader = writer;
    }

    /** Writes values although no operator reads them, so that the dead letters of later operators have them. */
    void keepUnreadValues(Codec<?> codec) {
        unreadValues = codec;
    }

    /**
     * Serializes a record that {@link #process} gets later. Returns null to skip the record.
     *
     * @param mayKeep true to keep a value as an object if it is immutable, and cannot fail to be serialized
     */
    @Nullable
    Row prepare(Row in, boolean mayKeep) {

        if (!serialize(in, mayKeep && !usesHeaders)) {
            return null;
        }
        Field bytes = out.key();
        // A partitioner may need the object of the key.
        bytes.wrap(
                bytes.bytes(),
                bytes.at(),
                bytes.length(),
                format.key(),
                bytes.isNull() ? null : in.key().object());
        Origin origin = in.origin();
        return new Row(
                bytes.copy(),
                out.value().copy(),
                in.timestampMs(),
                out.headers(),
                origin == null ? null : origin.position());
    }

    void setPrepared(boolean isOn) {
        isPrepared = isOn;
    }

    /** Lets an exchange with one task be a call, unless its records need more than their keys and values. Called when all is set. */
    void callIfPossible() {
        boolean isPlain = !usesHeaders && !carriesOrigins && owner == null;
        boolean isObserved = unreadValues != null || sequencer != null || writerHeader != null;
        if (isPlain
                && !isObserved
                && (partitioner == null || !partitioner.isOfApplication())
                && target instanceof LocalExchange exchange) {
            call = new ExchangeCall(exchange, format);
        }
    }

    @Override
    public void process(Row in) {
        if (call == null || isPrepared || !call.pass(in)) {
            send(in);
        }
    }

    private void send(Row in) {
        if (isPrepared) {
            out.key().wrapBytes(in.key().bytes(), 0, in.key().length());
            out.value().wrapBytes(in.value().isNull() ? null : in.value().toArray(format.recordValue(), value));
            out.reuse(in.timestampMs(), in.headers(), in.origin());
        } else if (owner != null) {
            Objects.requireNonNull(in.origin()).wrapRecord(out);
            out.reuse(in.timestampMs(), in.headers(), in.origin());
        } else if ((format.hasChanges() && !ChangeCodec.isChange(in)) || !serialize(in, target.keepsObjects())) {
            return;
        }
        if (carriesOrigins) {
            if (owner == null && (policy.failureHandler() != null || policy.handlesRefusals())) {
                // A dead letter names the source topic, and may be written to it again.
                SourceHeader.addValue(out, in.origin());
            }
            out.setHeaders(SourceHeader.add(out.headers(), in.origin()));
        } else if (inputHeader != null) {
            out.setHeaders(inputHeader.add(out.headers(), in.origin()));
        }
        advancePosition();
        if (!isAccepted(in, out)) {
            return;
        }
        int[] chosen = partitioner == null ? null : choosePartitions(partitioner, in);
        if (chosen == null) {
            append(owner == null ? partition(out) : owner.of(in.key(), taskPartition), in, out);
            return;
        }
        for (int partition : chosen) {
            append(partition, in, out);
            advancePosition();
        }
    }

    /** Returns no partitions for a record that is skipped. */
    private int @Nullable [] choosePartitions(RowPartitioner chooser, Row in) {
        int count = partitionCount();
        try {
            return chooser.partitions(topic, in, count);
        } catch (Exception e) {
            policy.skipOrFail(node.name(), in, e);
            return new int[0];
        }
    }

    private void advancePosition() {
        if (sequencer == null || clock == null) {
            return;
        }
        sequencer.nextChild(stage).addDepth(addedDepth);
        if (writerInHeader == PositionHeader.NO_WRITER) {
            sequencer.timedPosition().setTimes(clock.watermarkMs(), clock.heldMs());
        } else {
            // The reader of a user's topic has its own watermarks, if any.
            sequencer.timedPosition().setTimes(WatermarkInput.NONE, clock.heldMs());
            out.setHeaders(PositionHeader.add(out.headers(), writerInHeader, sequencer.timedPosition(), header));
        }
    }

    private void append(int partition, Row in, Row out) {
        if (passedSnapshot != null) {
            out.setHeaders(passedSnapshot.addTo(out.headers(), predict(partition, out.key())));
        }
        List<Header> added = writerHeader == null ? List.of() : writerHeader.of(predict(partition, out.key()));
        if (added.isEmpty()) {
            write(partition, in, out);
            return;
        }
        List<Header> own = out.headers();
        out.setHeaders(
                own.isEmpty()
                        ? added
                        : Stream.concat(own.stream(), added.stream()).toList());
        // The header must not make a record too large.
        if (target.refusal(out) != null) {
            out.setHeaders(own);
        }
        write(partition, in, out);
        out.setHeaders(own);
    }

    /** Returns the partition that a record gets, as far as it is known before the producer has chosen one. */
    private int predict(int partition, Field bytes) {
        if (partition != SinkTarget.ANY_PARTITION) {
            return partition;
        }
        knownPartitions = predictions++ % PREDICTIONS_PER_COUNT == 0 ? partitionCount() : knownPartitions;
        if (knownPartitions == 1) {
            return 0;
        }
        return bytes.isNull()
                ? partition
                : PartitionHash.partition(bytes.bytes(), bytes.at(), bytes.length(), knownPartitions);
    }

    private void write(int partition, Row in, Row out) {
        if (isHandlingRefusals) {
            target.append(partition, out, policy.refusalHandler(node.name(), in));
        } else {
            target.append(partition, out);
        }
    }

    /** Fills {@link #out} with bytes, and the headers that the serdes have added. Returns false to skip the record. */
    private boolean serialize(Row in, boolean mayKeep) {
        Headers headers = usesHeaders ? new RecordHeaders(in.headers()) : null;
        if (usesHeaders) {
            format.key().setHeaders(headers);
            format.value().setHeaders(headers);
        }
        SerializationExceptionOrigin side = SerializationExceptionOrigin.KEY;
        try {
            serializeKey(in.key(), mayKeep && keepsKeys && !carriesOrigins);
            side = SerializationExceptionOrigin.VALUE;
            serializeValue(in, mayKeep);
        } catch (Exception e) {
            policy.handleUnserializable(node.name(), topic, in, e, side);
            return false;
        }
        out.reuse(in.timestampMs(), headers == null ? in.headers() : List.of(headers.toArray()), in.origin());
        return true;
    }

    private void serializeKey(Field field, boolean mayKeep) {
        boolean isConverted = keepsKeys && !field.hasBytes(format.key());
        byte[] known = isConverted ? knownKeys.find(field.object()) : null;
        if (known != null) {
            out.key().wrap(known, 0, known.length, format.key(), mayKeep ? field.object() : null);
            return;
        }
        serialize(field, format.key(), key, out.key());
        if (isConverted) {
            knownKeys.add(field.object(), out.key());
        }
        if (mayKeep) {
            keepKey(field.object());
        }
    }

    /** Passes on the object of a key beside its bytes, so that the reader need not deserialize them. */
    private void keepKey(@Nullable Object object) {
        Field written = out.key();
        if (object != null && !written.isNull() && format.key().canKeep(object)) {
            written.wrap(written.bytes(), written.at(), written.length(), format.key(), object);
        }
    }

    private void serializeValue(Row in, boolean mayKeep) {
        if (!format.hasValues()) {
            serializeUnread(in.value());
        } else if (format.changes() instanceof ChangeCodec changes) {
            serializeChange(in, changes, mayKeep);
        } else if (!keepsObjects || !mayKeep || !keep(in.value())) {
            if (carriesOrigins && !in.value().isNull() && in.value().length() >= 0) {
                serializeOrCopy(in.value());
            } else {
                serialize(in.value(), format.value(), value, out.value());
            }
        }
    }

    private void serializeChange(Row in, ChangeCodec changes, boolean mayKeep) {
        // The partition of a record without a key depends on the size of the earlier ones.
        ChangeCodec.Change kept = mayKeep && !usesHeaders && !out.key().isNull() ? changes.kept(in) : null;
        value.clear();
        if (kept == null) {
            changes.serialize(ChangeCodec.Change.of(in), value);
        }
        out.value().wrap(value.array(), 0, kept == null ? value.size() : -1, changes, kept);
    }

    /** The program has not asked for an inserted exchange, so the serde of its input may only be able to read. */
    private void serializeOrCopy(Field read) {
        try {
            serialize(read, format.value(), value, out.value());
            if (!out.value().isNull()) {
                return;
            }
        } catch (RuntimeException e) {
            if (SerdeOutage.ofSerde(e) != null || read.object() == null) {
                throw e;
            }
        }
        out.value().wrap(read.bytes(), read.at(), read.length(), format.value());
    }

    /** Passes on the object of a value instead of its bytes, unless it has only bytes or that would change something. */
    private boolean keep(Field field) {
        Object object = field.hasBytes(format.value()) ? field.object() : field.get();
        // The partition of a record without a key depends on the size of the earlier ones.
        if (object == null || out.key().isNull() || !format.value().canKeep(object)) {
            return false;
        }
        out.value().wrap(value.array(), 0, -1, format.value(), object);
        return true;
    }

    private void serializeUnread(Field unread) {
        if (unreadValues != null && !unread.isNull()) {
            try {
                serialize(unread, unreadValues, value, out.value());
                if (!out.value().isNull()) {
                    return;
                }
            } catch (RuntimeException e) {
                if (SerdeOutage.ofSerde(e) != null) {
                    throw e;
                }
                // These values need no serde, so the default one may be for another type.
                unreadValues = null;
            }
        }
        out.value().wrap(value.array(), 0, unread.isNull() ? -1 : 0, format.value());
    }

    private static void serialize(Field field, Codec<?> codec, ByteSink buffer, Field into) {
        if (field.hasBytes(codec)) {
            into.wrap(field.bytes(), field.at(), field.length(), codec);
            return;
        }
        buffer.clear();
        boolean hasBytes = SerdeMismatch.writeNullable(codec, field.get(), buffer);
        into.wrap(buffer.array(), 0, hasBytes ? buffer.size() : -1, codec);
    }

    /** Returns false if the topic would reject the record, and the exception handler skips it. */
    private boolean isAccepted(Row in, Row out) {
        RuntimeException refusal = target.refusal(out);
        if (refusal == null) {
            return true;
        }
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                topic,
                null,
                in.timestampMs(),
                out.key().copyOfBytes(),
                out.value().copyOfBytes(),
                new RecordHeaders(in.headers()));
        policy.handleRejected(node.name(), in, record, refusal);
        return false;
    }

    private int partitionCount() {
        return plannedPartitions > 0 ? plannedPartitions : target.partitionCount();
    }

    private int partition(Row out) {
        Field bytes = out.key();
        if (bytes.isNull() && keepsOrderOfNullKeys) {
            return (int) (bytesWithoutKey / STICKY_BYTES % partitionCount());
        }
        if (keyEndBytes == 0
                && target.hasProducer()
                && PartitionHash.tagBytes(bytes.bytes(), bytes.at(), bytes.length()) == 0) {
            return SinkTarget.ANY_PARTITION;
        }
        if (!bytes.isNull()) {
            int length = Math.max(0, bytes.length() - keyEndBytes);
            return PartitionHash.partition(bytes.bytes(), bytes.at(), length, partitionCount());
        }
        int sticky = (int) (bytesWithoutKey / STICKY_BYTES % partitionCount());
        // A step of several partitions could skip some of them for ever.
        bytesWithoutKey += Math.min(TopicLimits.batchBytes(out), STICKY_BYTES);
        return sticky;
    }
}
