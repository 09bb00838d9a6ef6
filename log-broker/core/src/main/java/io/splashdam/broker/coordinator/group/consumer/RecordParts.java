package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.SchemaWriter;
import org.jspecify.annotations.Nullable;

/** Reads and writes the parts that the records of consumer groups and streams groups have in common. */
public final class RecordParts {
    /** The tag of the first tagged field in a structure. */
    public static final int FIRST_TAG = 0;

    private static final short VALUE_VERSION = 0;

    private RecordParts() {}

    /**
     * Returns a record of a group.
     *
     * @param second the part of the key after the group id; null if the type has none
     */
    public static CoordinatorRecord record(short type, String groupId, @Nullable String second, SchemaWriter value) {
        return new CoordinatorRecord(key(type, groupId, second), value.toBytes());
    }

    /** Returns the tombstone for the {@link #record} with the same key. */
    public static CoordinatorRecord tombstone(short type, String groupId, @Nullable String second) {
        return CoordinatorRecord.tombstone(key(type, groupId, second));
    }

    private static byte[] key(short type, String groupId, @Nullable String second) {
        SchemaWriter key = new SchemaWriter().int16(type).string(groupId);
        return second == null ? key.toBytes() : key.string(second).toBytes();
    }

    /** Starts a value with its version. */
    public static SchemaWriter value() {
        return new SchemaWriter().int16(VALUE_VERSION);
    }

    /** Returns a value that consists of an epoch and a tagged number, which is omitted if it is 0. */
    public static SchemaWriter epochWithTag(int epoch, long number) {
        SchemaWriter value = value().int32(epoch);
        return number == 0 ? value.noTags() : value.tag(FIRST_TAG, new SchemaWriter().int64(number));
    }

    /** Checks the version of a value, and returns a reader for its fields. */
    public static SchemaReader open(byte[] value) {
        SchemaReader in = new SchemaReader(value);
        short version = in.int16();
        if (version != VALUE_VERSION) {
            throw new IllegalArgumentException(
                    "Expected a record of a group in version 0, but it is " + version + ": written by a newer broker");
        }
        in.useFlexibleFormat();
        return in;
    }

    /** Reads the number of {@link #epochWithTag}. */
    public static long taggedInt64(SchemaReader in) {
        SchemaReader field = in.tagged(FIRST_TAG);
        return field == null ? 0 : field.int64();
    }
}
