package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.SchemaWriter;
import java.util.UUID;

/**
 * Reads and writes Kafka's {@code OffsetCommitKey} and {@code OffsetCommitValue}.
 *
 * <pre>
 *  key    int16 = 1 (0 before 0.9) | group string | topic string | partition int32
 *  value  int16 version | offset int64 | leader epoch int32 (3+) | metadata string (4: compact)
 *         | commit timestamp int64 | expire timestamp int64 (1 only) | tagged fields (4+): 0 = topic id
 * </pre>
 *
 * <p>Reads versions 0 to 4. Writes version 4 like Kafka 4.4, or version 1 if the client has requested a retention time.
 */
public final class OffsetCommitRecords {
    static final short OLDEST_KEY_VERSION = 0;
    public static final short KEY_VERSION = 1;
    private static final short VALUE_VERSION = 4;
    private static final short VALUE_VERSION_WITH_EXPIRY = 1;
    private static final int TOPIC_ID_TAG = 0;
    private static final int TOPIC_ID_BYTES = 16;

    /** Identifies a committed offset. */
    public record Key(String group, String topic, int partition) {}

    private OffsetCommitRecords() {}

    static CoordinatorRecord commit(Key key, CommittedOffset offset) {
        return new CoordinatorRecord(encode(key), encode(offset));
    }

    /** Returns the tombstone that deletes the committed offset of a group for a partition. */
    public static CoordinatorRecord tombstone(String group, String topic, int partition) {
        return CoordinatorRecord.tombstone(encode(new Key(group, topic, partition)));
    }

    private static byte[] encode(Key key) {
        return new SchemaWriter()
                .int16(KEY_VERSION)
                .string(key.group())
                .string(key.topic())
                .int32(key.partition())
                .toBytes();
    }

    private static byte[] encode(CommittedOffset value) {
        if (value.expireTimestampMs() != CommittedOffset.NO_EXPIRY) {
            return new SchemaWriter()
                    .int16(VALUE_VERSION_WITH_EXPIRY)
                    .int64(value.offset())
                    .string(value.metadata())
                    .int64(value.commitTimestampMs())
                    .int64(value.expireTimestampMs())
                    .toBytes();
        }
        SchemaWriter writer = new SchemaWriter()
                .int16(VALUE_VERSION)
                .int64(value.offset())
                .int32(value.leaderEpoch())
                .compactString(value.metadata())
                .int64(value.commitTimestampMs());
        if (value.topicId().equals(CommittedOffset.NO_TOPIC_ID)) {
            return writer.unsignedVarint(0).toBytes();
        }
        return writer.unsignedVarint(1)
                .unsignedVarint(TOPIC_ID_TAG)
                .unsignedVarint(TOPIC_ID_BYTES)
                .uuid(value.topicId())
                .toBytes();
    }

    /** Reads a key, after its version was read. */
    public static Key readKey(SchemaReader afterVersion) {
        return new Key(afterVersion.string(), afterVersion.string(), afterVersion.int32());
    }

    /**
     * Decodes a value of version 0 to 4.
     *
     * @throws IllegalArgumentException if the value is malformed or has another version
     */
    public static CommittedOffset readValue(byte[] value) {
        SchemaReader in = new SchemaReader(value);
        short version = in.int16();
        if (version < 0 || version > VALUE_VERSION) {
            throw new IllegalArgumentException("Expected an OffsetCommitValue of version 0 to 4, but it is " + version
                    + ": written by a newer broker");
        }
        if (version >= 4) {
            in.useFlexibleFormat();
        }
        long offset = in.int64();
        int leaderEpoch = version >= 3 ? in.int32() : -1;
        String metadata = in.string();
        long commitTimestampMs = in.int64();
        long expireTimestampMs = version == 1 ? in.int64() : CommittedOffset.NO_EXPIRY;
        UUID topicId = version >= 4 ? readTopicId(in) : CommittedOffset.NO_TOPIC_ID;
        return new CommittedOffset(offset, leaderEpoch, metadata, commitTimestampMs, expireTimestampMs, topicId);
    }

    private static UUID readTopicId(SchemaReader in) {
        UUID topicId = CommittedOffset.NO_TOPIC_ID;
        int tags = in.unsignedVarint();
        for (int i = 0; i < tags; i++) {
            int tag = in.unsignedVarint();
            int size = in.unsignedVarint();
            if (tag == TOPIC_ID_TAG && size == TOPIC_ID_BYTES) {
                topicId = in.uuid();
            } else {
                in.skip(size);
            }
        }
        return topicId;
    }
}
