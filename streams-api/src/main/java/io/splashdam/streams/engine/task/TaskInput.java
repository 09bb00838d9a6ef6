package io.splashdam.streams.engine.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.metrics.HotKey;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.metrics.Probe;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.InputHeader;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.RecordIds;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.SerdeOutage;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.TimeReader;
import io.splashdam.streams.engine.source.LineHeader;
import io.splashdam.streams.engine.source.RecipientHeader;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SourceNode;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Passes the records of one topic into a task. Each record is first {@linkplain #read read}, so that the caller can
 * compare its timestamp with those of other topics, and then {@linkplain #process processed}.
 *
 * <p>Owned by the task's thread.
 */
public final class TaskInput {
    /** The keys of so many records are announced at a time; see {@link Operator#readAhead}. */
    private static final int READ_AHEAD_RECORDS = 256;

    private final OperatorContext source;
    private final Output output;
    private final Drops drops;
    private RecordFormat format;
    private final RecordDecoder decoder;

    private final FailurePolicy policy;
    private final boolean isRepartition;
    private final TaskMeter taskMeter;
    private final OperatorMeter meter;
    private final HotKey hotKey;
    private final Supplier<@Nullable String> position = this::position;

    /** Null if the records are not those of a source topic, or if another input deserializes them. */
    private final @Nullable InputValues inputValues;

    /** See {@link Skips#checksValues}. */
    private final boolean checksValues;

    /** The record that has been read, as it is in its batch. */
    private final Row raw = Row.reusable();

    private final Origin origin = Origin.unknown().withRecord(raw.key(), raw.value());

    /** The same record as the operators receive it. Null if it is to be dropped. */
    private @Nullable Row next;

    /** The reason why {@link #next} cannot be processed. It is reported when it is that record's turn. */
    private @Nullable Exception failure;

    /** True if the record that has been read replays the dead letter of another reader. */
    private boolean isForOtherReader;

    private boolean isTable;

    /** True if the value of the last processed or scanned record was deserialized. */
    private boolean hasReadValue;

    private @Nullable StateStores stores;
    private long partitionTimeMs = TaskProgress.NONE;

    private final StreamTime streamTime;

    /** Null unless the records reach an asynchronous call. */
    private @Nullable String topicId;

    private boolean areIdsCarried;

    /** Null unless the route is {@link KeyRoute.Checked}. */
    private @Nullable KeyOwner owner;

    /** The formats by source topic, if the route is {@link KeyRoute.Received}. */
    private @Nullable Function<String, RecordFormat> formats;

    /** Null unless the topic is an inserted exchange. */
    private @Nullable SourceHeader sourceHeader;

    /** Null unless the record that has been read had a {@link SourceHeader}. */
    private @Nullable TopicPartition carried;

    private ObjLongConsumer<TopicPartition> onCarried = (partition, offset) -> {};

    TaskInput(
            SourceNode node,
            OperatorContext source,
            RecordFormat format,
            boolean isRepartition,
            FailurePolicy policy,
            TaskMeter taskMeter,
            List<StreamTime.Processor> processors,
            Function<String, Sequencer.@Nullable Barrier> barrierTo) {
        this.streamTime = new StreamTime(source, processors, barrierTo);
        this.taskMeter = taskMeter;
        this.hotKey = taskMeter.hotKey();
        this.meter = taskMeter.of(node.name());
        this.source = source;
        this.output = source.output();
        this.drops = source.drops();
        this.format = format;

        this.policy = policy;
        this.isRepartition = isRepartition;
        boolean hasSourceRecords = !isRepartition || node.route() instanceof KeyRoute.Received;
        this.decoder = new RecordDecoder(node, format, hasSourceRecords, policy);
        this.inputValues = hasSourceRecords && !decoder.isSender()
                ? new InputValues(source.name(), taskMeter.absentFields(source.name()))
                : null;
        this.checksValues = inputValues != null && policy.checksValues();
    }

    /** Names the topic in the origins of the records. */
    void setTopic(String topic) {
        origin.setSource(topic);
    }

    /** Accepts the copies that replay the dead letters of tables. */
    void readAsTable() {
        isTable = true;
    }

    /** Gives each record an {@linkplain RecordIds id}. That of a repartitioned record comes from its writer. */
    void giveIds(String ofTopic, boolean isRepartition) {
        topicId = ofTopic;
        areIdsCarried = isRepartition;
    }

    /** Makes {@link #process} throw {@link MisplacedKey} for a key of another task. */
    void checkKeys(KeyOwner ofKeys) {
        owner = ofKeys;
    }

    /** Lets the serdes read each record as one of its source topic. */
    void setFormats(Function<String, RecordFormat> byTopic) {
        Map<String, RecordFormat> known = new HashMap<>();
        formats = topic -> known.computeIfAbsent(topic, byTopic);
    }

    /** Gives records the positions of their source records, and reports those that have been processed. */
    void takeOrigins(ObjLongConsumer<TopicPartition> onProcessed) {
        sourceHeader = new SourceHeader();
        onCarried = onProcessed;
    }

    /** Returns the largest timestamp of the records so far, or {@link TaskProgress#NONE}. */
    long partitionTimeMs() {
        return partitionTimeMs;
    }

    /** Sets the partition time, which a timestamp extractor receives. */
    public void resume(long committedTimeMs) {
        partitionTimeMs = committedTimeMs;
    }

    /** Reads a record of the log and returns its timestamp. The batch must not change until it has been processed. */
    public long read(RecordBatch batch, int index, TopicPartition partition, long offset) {
        return read(batch, index, partition, partition, offset);
    }

    /** Reads a row of the block at an offset, like {@link #read}. */
    public long readRow(RecordBatch block, int index, TopicPartition partition, long offset) {
        origin.setRow(index);
        return read(block, index, partition, offset);
    }

    /**
     * Returns the codec of the values if the last one was deserialized, and null otherwise. That first use has let the codec examine and
     * initialize its classes on the task's thread.
     */
    public @Nullable Codec<?> usedValueCodec() {
        boolean isPlain = format.hasValues() && !format.hasChanges();
        return isPlain && hasReadValue ? format.value() : null;
    }

    /** Returns a reader that finds the result of {@link #extractTimestamp} in the bytes of most values, or null. */
    public @Nullable TimeReader timeReader() {
        return formats == null && sourceHeader == null ? decoder.timeReader(format) : null;
    }

    /** Returns false if no operator reads the values. */
    public boolean readsValues() {
        return format.hasValues();
    }

    /** Reads a record that may have come through an exchange; see {@link Origin} for the parameters. */
    long read(RecordBatch batch, int index, TopicPartition partition, @Nullable TopicPartition read, long readOffset) {
        if (index % READ_AHEAD_RECORDS == 0 && index + 1 < batch.count()) {
            int end = Math.min(batch.count(), index + READ_AHEAD_RECORDS);
            output.readAhead(new NextKeys(batch, index, end, format.key(), !decoder.hasExtractor()));
        }
        origin.moveTo(partition, read, readOffset);
        wrap(batch, index);
        return readWrapped();
    }

    /** Returns {@link StateStores#missedKeys} for the task. */
    long missedKeys() {
        return stores == null ? 0 : stores.missedKeys();
    }

    void setStores(@Nullable StateStores ofTask) {
        stores = ofTask;
    }

    /**
     * Reads a record that the sink of an exchange passes with this key and value. They must not change until it has been processed.
     *
     * @param isCleaned true if the record has the headers that operators see, and the sink has added none
     */
    void read(Row sent, Field key, Field value, TopicPartition partition, boolean isCleaned) {
        Origin source = sent.origin();
        origin.moveTo(partition, source == null ? null : source.read(), source == null ? 0 : source.readOffset());
        if (isCleaned && sourceHeader == null && topicId == null) {
            origin.setLine(null);
            InputHeader.take(List.of(), origin);
            raw.reuse(sent.timestampMs(), sent.headers(), origin);
        } else {
            begin(sent.timestampMs(), sent.headers());
        }
        wrap(key, format.key(), raw.key());
        wrap(value, format.recordValue(), raw.value());
        if (source != null) {
            origin.takeLine(source);
        }
        readWrapped();
    }

    private static void wrap(Field sent, Codec<?> codec, Field into) {
        into.wrap(sent.bytes(), sent.at(), sent.length(), codec, sent.object());
    }

    private long readWrapped() {
        failure = null;
        Row row;
        try {
            row = decoder.callsUserCode() ? prepareMeasured() : prepare();
        } catch (Exception e) {
            failure = e;
            next = raw;
            return Math.max(0, partitionTimeMs);
        }
        if (next != row) {
            next = row;
        }
        return row == null ? TaskProgress.NONE : row.timestampMs();
    }

    /**
     * Returns the timestamp that the extractor gives a record, or {@link TaskProgress#NONE}. A failure is reported only when the
     * record is processed, which another input has to do.
     *
     * @param previousMs the partition time, which the extractor receives
     */
    public long extractTimestamp(RecordBatch batch, int index, TopicPartition partition, long offset, long previousMs) {
        partitionTimeMs = previousMs;
        origin.moveTo(partition, partition, offset);
        wrap(batch, index);
        try {
            Row row = prepare();
            hasReadValue = raw.value().object() != null;
            return row == null ? TaskProgress.NONE : row.timestampMs();
        } catch (Exception e) {
            if (SerdeOutage.in(e) != null) {
                reject(e);
            }
            return TaskProgress.NONE;
        } finally {
            partitionTimeMs = TaskProgress.NONE;
        }
    }

    private void wrap(RecordBatch batch, int index) {
        begin(batch.timestampMs(index), batch.hasOtherHeaders(index) ? batch.otherHeaders(index) : null);
        batch.passLine(index, origin);
        batch.keys().wrap(index, format.key(), raw.key());
        batch.values().wrap(index, format.recordValue(), raw.value());
    }

    /**
     * Takes the engine's own headers from a record. They can select its {@link #format}.
     *
     * @param headers may be null if the record has none
     */
    private void begin(long timestampMs, @Nullable List<Header> headers) {
        isForOtherReader = headers != null && namesOtherReader(headers);
        origin.setLine(headers == null ? null : LineHeader.find(headers));
        raw.reuse(timestampMs, headers == null ? List.of() : PositionHeader.remove(headers), origin);
        if (isRepartition) {
            InputHeader.take(headers == null ? List.of() : headers, origin);
        }
        if (sourceHeader != null) {
            carried = sourceHeader.take(raw, origin) ? origin.partition() : null;
            format = formatOf(origin);
        }
        if (topicId != null) {
            if (areIdsCarried) {
                origin.setId(RecordIds.find(raw.headers()));
            } else {
                origin.identify(topicId);
            }
            raw.setHeaders(RecordIds.without(raw.headers()));
        }
    }

    private boolean namesOtherReader(List<Header> headers) {
        String recipient = RecipientHeader.find(headers);
        return recipient != null && !(isTable && recipient.equals(RecipientHeader.TABLES));
    }

    /** Serdes and timestamp extractors are functions of the application. */
    private @Nullable Row prepareMeasured() {
        taskMeter.setRecord(position);
        int caller = meter.enter();
        try {
            return prepare();
        } finally {
            meter.exit(caller);
        }
    }

    /** Called by any thread. */
    private @Nullable String position() {
        TopicPartition read = origin.read();
        return read == null
                ? null
                : "topic " + read.topic() + ", partition " + read.partition() + ", offset " + origin.readOffset();
    }

    /** Returns {@link RecordDecoder#decode} for the record that has been read. */
    private @Nullable Row prepare() {
        return isForOtherReader ? null : decoder.decode(raw, format, origin, partitionTimeMs);
    }

    /**
     * Passes the record that has been read through all operators, and then runs the punctuations that it makes due.
     *
     * @throws OperatorFailure if the user's code throws an exception that stops the application
     */
    public void process() {
        boolean isForwarded;
        taskMeter.setRecord(position);
        int caller = meter.enterWithRecord();
        Probe probe = meter.probe();
        if (probe != null) {
            probe.onEnter(source.name(), next == null ? raw : next);
        }
        try {
            isForwarded = forward();
        } finally {
            if (probe != null) {
                probe.onExit(source.name());
            }
            meter.exit(caller);
        }
        hasReadValue = raw.value().object() != null;
        if (carried != null && origin.offset() != Origin.NO_OFFSET) {
            onCarried.accept(carried, origin.offset());
        }
        if (hotKey.isRequested()) {
            hotKey.add(KeyText.of(raw.key(), format.key()));
        }
        if (isForwarded) {
            streamTime.runDueActions();
        }
    }

    /**
     * Forwards a record that an earlier run has processed. It advances no time and causes no punctuation.
     *
     * @param isWanted tests the task to which the key belongs
     */
    public void replay(Row bytes, TopicPartition partition, long offset, IntPredicate isWanted) {
        raw.key().wrap(bytes.key().bytes(), bytes.key().at(), bytes.key().length(), format.key());
        raw.value()
                .wrap(bytes.value().bytes(), bytes.value().at(), bytes.value().length(), format.value());
        isForOtherReader = namesOtherReader(bytes.headers());
        origin.setLine(LineHeader.find(bytes.headers()));
        raw.reuse(
                bytes.timestampMs(),
                PositionHeader.remove(bytes.headers()),
                origin.moveTo(partition, partition, offset));
        Row row;
        try {
            row = prepare();
            deserializeIfSkippable(row);
        } catch (Exception e) {
            // A handler that continues has already seen the record, and must not write a second dead letter.
            boolean isHandled = policy.isDeserializingEagerly() || policy.maySkip(source.name(), raw);
            if (!isHandled || SerdeOutage.in(e) != null) {
                reject(e);
            }
            return;
        }
        if (row != null && (owner == null || isWanted.test(owner.of(row.key(), partition.partition())))) {
            partitionTimeMs = Math.max(partitionTimeMs, row.timestampMs());
            output.forward(row);
        }
    }

    /** Processes the record of a replayed dead letter. */
    void processAgain(LetterEntry entry) {
        origin.readPosition(ByteBuffer.wrap(entry.origin()));
        format = formatOf(origin);
        wrap(Field.of(entry.key().bytes(), format.key()), format.key(), raw.key());
        wrap(Field.of(entry.value().bytes(), format.value()), format.value(), raw.value());
        raw.reuse(entry.timestampMs(), entry.headers(), origin);
        readWrapped();
        process();
    }

    /** Returns the format of a record of this input. */
    RecordFormat formatOf(Origin record) {
        return formats == null ? format : formats.apply(record.topic());
    }

    /** Returns the key that the operators would get for a record. It is valid until the next record is read. */
    public Field keyOf(Row bytes) {
        raw.key().wrap(bytes.key().bytes(), bytes.key().at(), bytes.key().length(), format.key());
        return decoder.decodeKey(
                raw.reuse(bytes.timestampMs(), PositionHeader.remove(bytes.headers()), origin), format);
    }

    /**
     * Deserializes a record that a user has allowed to be skipped, so that no operator sees it if it is unreadable. This
     * cannot be decided when the record is read: a paused task has read it before the user decides.
     */
    private void deserializeIfSkippable(@Nullable Row row) {
        if (row != null && !decoder.isEager() && policy.maySkip(source.name(), raw)) {
            decoder.deserialize(row, format);
        }
    }

    /** Returns false if the record has been dropped. */
    private boolean forward() {
        if (isForOtherReader) {
            return false;
        }
        if (origin.isFirstRow() && inputValues != null && format.hasValues()) {
            inputValues.expectColumns(raw.value(), format.value(), origin);
        }
        Row row = next;
        if (failure == null) {
            try {
                deserializeIfSkippable(row);
            } catch (UnreadableRecord e) {
                failure = e;
            }
        }
        if (row == null) {
            drops.add(format.hasChanges() ? Cause.NULL_VALUE : Cause.INVALID_TIMESTAMP, raw);
        } else if (failure != null) {
            reject(failure);
        } else {
            if (owner != null) {
                expectOwnKey(row, owner);
            }
            partitionTimeMs = Math.max(partitionTimeMs, row.timestampMs());
            streamTime.advance(row.timestampMs());
            output.forward(row);
            if (inputValues != null && format.hasValues()) {
                inputValues.check(raw, format.value(), origin, checksValues);
            }
            return true;
        }
        return false;
    }

    private void expectOwnKey(Row row, KeyOwner ofKeys) {
        int partition = origin.partition().partition();
        int task;
        try {
            task = ofKeys.of(row.key(), partition);
        } catch (RuntimeException e) {
            throw new OperatorFailure(source.name(), origin, e);
        }
        if (task != partition) {
            throw new MisplacedKey(source.name(), origin);
        }
    }

    private void reject(Exception cause) {
        // Kafka Streams has no handler for the exceptions of a timestamp extractor.
        boolean isOfExtractor =
                decoder.hasExtractor() && !Profile.isKafkaStreams() && !OperatorFailureHandler.isFatal(cause);
        if (cause instanceof UnreadableRecord || isOfExtractor) {
            policy.handleUnreadable(source, raw, cause);
        } else {
            policy.skipOrFail(source.name(), raw, cause);
        }
    }
}
