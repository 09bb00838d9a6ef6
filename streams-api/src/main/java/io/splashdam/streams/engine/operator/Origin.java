package io.splashdam.streams.engine.operator;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.source.LineHeader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the record with which a row has entered its task. All rows that are derived from a record share one
 * instance.
 *
 * <p>Owned by the task's thread. It is valid until the receiving operator returns, unless it is {@linkplain #copy
 * copied}.
 */
// A partition is always passed as the same instance.
@SuppressWarnings("ReferenceEquality")
public final class Origin {
    /** The offset of a record that has come through a repartitioning in memory. */
    public static final long NO_OFFSET = -1;

    private static final byte[] NO_BYTES = {};

    // Say in a written position where the record was read.
    private static final byte UNREAD = 0;
    private static final byte READ_BY_TASK = 1;
    private static final byte READ_EARLIER = 2;

    private final @Nullable Field key;
    private final @Nullable Field value;
    private @Nullable String id;
    private TopicPartition partition;
    private @Nullable TopicPartition read;
    private long readOffset;
    private int row = -1;
    private boolean isCarried;

    /** The topic of the task's source, with the name that it has in the topology. Null if it is unknown. */
    private @Nullable String source;

    private @Nullable Header inputHeader;

    /** The value of the source record, if an inserted exchange has delivered another one. */
    private @Nullable Field sourceValue;

    /** The value of the {@link LineHeader}. Its length is negative if the record has none. */
    private byte[] lineBytes = NO_BYTES;

    private int lineAt;
    private int lineLength = -1;
    private boolean isFirstRow;
    private boolean hasAmbiguousNumber;

    private Origin(Origin position, @Nullable Field key, @Nullable Field value, @Nullable String id) {
        this(position.partition, key, value, id);
        this.read = position.read;
        this.readOffset = position.readOffset;
        this.row = position.row;
        this.isCarried = position.isCarried;
        this.source = position.source;
        this.inputHeader = position.inputHeader;
        this.sourceValue = position.sourceValue;
        if (position.hasLine()) {
            setLine(position.copyOfLine(), 0, position.lineLength, position.isFirstRow, position.hasAmbiguousNumber);
        }
    }

    private Origin(TopicPartition partition, @Nullable Field key, @Nullable Field value, @Nullable String id) {
        this.partition = partition;
        this.key = key;
        this.value = value;
        this.id = id;
    }

    /** Returns the origin of a row that an operator has held. {@code offset} may be {@link #NO_OFFSET}. */
    public static Origin at(TopicPartition partition, long offset) {
        return new Origin(partition, null, null, null).moveTo(partition, offset < 0 ? null : partition, offset);
    }

    /** Returns the origin of a row that no input record has caused. */
    public static Origin unknown() {
        return at(new TopicPartition("", -1), NO_OFFSET);
    }

    /** Reuses this instance for the next record; see {@link #partition} and {@link #read}. */
    public Origin moveTo(TopicPartition ofTask, @Nullable TopicPartition readFrom, long offset) {
        if (partition != ofTask) {
            partition = ofTask;
        }
        if (read != readFrom) {
            read = readFrom;
        }
        readOffset = offset;
        return this;
    }

    /** Replaces the position in an inserted exchange by that of the source record. */
    public void carry(TopicPartition source, long offset) {
        moveTo(source, offset == NO_OFFSET ? read : source, offset == NO_OFFSET ? readOffset : offset);
        row = -1;
        isCarried = true;
    }

    /** Sets what {@link #source} returns. */
    public void setSource(String topic) {
        source = topic;
    }

    /** Returns the topic of the topology from which the task has read the record, or null if that is unknown. */
    public @Nullable String source() {
        return source;
    }

    void setInputHeader(@Nullable Header header) {
        inputHeader = header;
    }

    /** Returns the {@link InputHeader} of a record from a repartition topic, or null. */
    @Nullable
    Header inputHeader() {
        return inputHeader;
    }

    /** Sets what {@link #rawValue} returns. With null, that is the value that the task has read. */
    public void setSourceValue(@Nullable Field carried) {
        sourceValue = carried;
    }

    /** Sets what {@link #line} returns. */
    public void setLine(@Nullable Header header) {
        byte[] value = header == null ? null : header.value();
        if (value == null) {
            lineLength = -1;
            isFirstRow = false;
            hasAmbiguousNumber = false;
        } else {
            boolean isAmbiguous = LineHeader.hasAmbiguousNumber(value, 0, value.length);
            setLine(value, 0, value.length, LineHeader.isFirstRow(value, 0, value.length), isAmbiguous);
        }
    }

    /** Sets the value of {@link #line} without copying it. */
    void setLine(byte[] bytes, int at, int length, boolean isFirst, boolean isAmbiguous) {
        if (lineBytes != bytes) {
            lineBytes = bytes;
        }
        lineAt = at;
        lineLength = length;
        isFirstRow = isFirst;
        hasAmbiguousNumber = isAmbiguous;
    }

    /** Takes the line of another origin, if that has one. It is valid as long as the other one. */
    public void takeLine(Origin other) {
        if (other.hasLine()) {
            setLine(other.lineBytes, other.lineAt, other.lineLength, other.isFirstRow, other.hasAmbiguousNumber);
        }
    }

    public boolean hasLine() {
        return lineLength >= 0;
    }

    /** See {@link LineHeader#ofFirstRow}. */
    public boolean isFirstRow() {
        return isFirstRow;
    }

    /** See {@link LineHeader#withAmbiguousNumber}. */
    public boolean hasAmbiguousNumber() {
        return hasAmbiguousNumber;
    }

    void addLineTo(Column lines) {
        lines.addBytes(lineBytes, lineAt, lineLength);
    }

    private byte[] copyOfLine() {
        return Arrays.copyOfRange(lineBytes, lineAt, lineAt + lineLength);
    }

    /** Returns the {@code LineHeader} of a record that a source has read from a file, or null. */
    public @Nullable Header line() {
        return hasLine() ? new RecordHeader(LineHeader.KEY, copyOfLine()) : null;
    }

    /** Returns true if the task is known to commit an offset for the record. */
    public boolean hasOwnOffset() {
        return !isCarried && offset() != NO_OFFSET;
    }

    /** Returns the partition that the task reads, with the name that its topic has in the log. */
    public TopicPartition partition() {
        return partition;
    }

    /** Returns the name that the topic has in the log. */
    public String topic() {
        return partition.topic();
    }

    /** Sets the place of the record in its {@link RowBlock}. */
    public void setRow(int index) {
        row = index;
    }

    boolean isOfBlock() {
        return row >= 0;
    }

    /** Returns the offset in {@link #partition}, the {@link #offsetOfRow}, or {@link #NO_OFFSET}. */
    public long offset() {
        return partition != read ? NO_OFFSET : row < 0 ? readOffset : offsetOfRow(readOffset, row);
    }

    /** Returns the offset that functions see for a row of a block. It is unique, and rises for each writer. */
    public static long offsetOfRow(long blockOffset, int index) {
        return blockOffset * RowBlock.MAX_ROWS + index;
    }

    /** Returns the offset of the block of a row; the inverse of {@link #offsetOfRow}. */
    public static long blockOfRow(long row) {
        return row / RowBlock.MAX_ROWS;
    }

    /**
     * Returns the partition of the log from which the record was read, or the one from which it was derived before a
     * repartitioning in memory. Null if that is unknown.
     */
    public @Nullable TopicPartition read() {
        return read;
    }

    /** Returns the offset in {@link #read}. */
    public long readOffset() {
        return readOffset;
    }

    /** Returns the {@linkplain RecordIds id} of the row. Null if it has none, or no asynchronous call follows. */
    public @Nullable String id() {
        return id;
    }

    /** Gives the record that has just been read its id. {@code topicId} is empty if it is unknown. */
    public void identify(String topicId) {
        id = RecordIds.of(partition, readOffset, topicId);
    }

    /** Gives a repartitioned record the id that its writer has sent. Its own offset would name another record after a reset. */
    public void setId(@Nullable String carried) {
        id = carried;
    }

    /** Returns true if the record is known. Operators that hold rows keep only their positions. */
    public boolean hasRecord() {
        return key != null;
    }

    /** Returns a copy of the key's bytes, or null if there are none. */
    public byte @Nullable [] rawKey() {
        return key == null ? null : key.copyOfBytes();
    }

    /** Returns the key as the source has deserialized it, or null if only its bytes are known. */
    public @Nullable Object keyObject() {
        return key == null ? null : key.object();
    }

    /** Makes a reusable row refer to the bytes of the record, which must be known. */
    public void wrapRecord(Row into) {
        Objects.requireNonNull(key);
        Objects.requireNonNull(value);
        into.key().wrapBytes(key.bytes(), key.at(), key.length());
        into.value().wrapBytes(value.bytes(), value.at(), value.length());
    }

    /** Returns a copy of the value's bytes, or null if there are none. */
    public byte @Nullable [] rawValue() {
        Field raw = sourceValue != null ? sourceValue : value;
        return raw == null ? null : raw.copyOfBytes();
    }

    /** Returns a copy of the value that the task has read. Behind an inserted exchange, it can differ from {@link #rawValue}. */
    public byte @Nullable [] ownValue() {
        return value == null ? null : value.copyOfBytes();
    }

    /** Returns the same position and record with another id. */
    public Origin withId(@Nullable String derived) {
        return new Origin(this, key, value, derived);
    }

    /** Returns the same position without the record. It stays valid after the operator has returned. */
    public Origin position() {
        return new Origin(this, null, null, null);
    }

    /** Returns the same position with a record. */
    public Origin withRecord(Field readKey, Field readValue) {
        return new Origin(this, readKey, readValue, id);
    }

    /** Writes what ids, messages and dead letters need of this origin. */
    void write(ByteSink into) {
        StoredRow.writeText(topic(), into);
        into.writeInt(partition.partition());
        into.writeLong(offset());
        StoredRow.writeText(id, into);
        into.writeByte(hasRecord() ? 1 : 0);
        StoredRow.writeSized(rawKey(), into);
        StoredRow.writeSized(rawValue(), into);
    }

    /** Reads what {@link #write} has written. */
    static Origin read(ByteBuffer from) {
        String topic = Objects.requireNonNull(StoredRow.readText(from));
        Origin origin =
                at(new TopicPartition(topic, from.getInt()), from.getLong()).withId(StoredRow.readText(from));
        boolean hasRecord = from.get() != 0;
        Field rawKey = Field.of(StoredRow.readSized(from), StandardCodecs.BYTE_ARRAY);
        Field rawValue = Field.of(StoredRow.readSized(from), StandardCodecs.BYTE_ARRAY);
        return hasRecord ? origin.withRecord(rawKey, rawValue) : origin;
    }

    /** Writes all that names the record, so that a replay of its dead letter has the same position. */
    public void writePosition(ByteSink into) {
        writePartition(partition, into);
        into.writeByte(read == null ? UNREAD : read == partition ? READ_BY_TASK : READ_EARLIER);
        writePartition(Objects.requireNonNullElse(read, partition), into);
        into.writeLong(readOffset);
        into.writeInt(row);
        StoredRow.writeText(id, into);
        StoredRow.writeSized(hasLine() ? copyOfLine() : null, into);
        StoredRow.writeSized(inputHeader == null ? null : inputHeader.value(), into);
    }

    private static void writePartition(TopicPartition written, ByteSink into) {
        StoredRow.writeText(written.topic(), into);
        into.writeInt(written.partition());
    }

    /** Takes the position that {@link #writePosition} has written. The task commits no offset for such a record. */
    public Origin readPosition(ByteBuffer from) {
        partition = readPartition(from);
        byte where = from.get();
        TopicPartition earlier = readPartition(from);
        read = where == UNREAD ? null : where == READ_BY_TASK ? partition : earlier;
        readOffset = from.getLong();
        row = from.getInt();
        id = StoredRow.readText(from);
        byte[] line = StoredRow.readSized(from);
        setLine(line == null ? null : new RecordHeader(LineHeader.KEY, line));
        inputHeader = InputHeader.withValue(StoredRow.readSized(from));
        isCarried = true;
        return this;
    }

    private static TopicPartition readPartition(ByteBuffer from) {
        return new TopicPartition(Objects.requireNonNull(StoredRow.readText(from)), from.getInt());
    }

    /** Returns an equal origin that stays valid after the operator has returned. */
    public Origin copy() {
        return new Origin(this, key == null ? null : key.copy(), value == null ? null : value.copy(), id);
    }
}
