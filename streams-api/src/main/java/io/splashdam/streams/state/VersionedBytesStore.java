package io.splashdam.streams.state;

import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Stores versions of serialized values (KIP-889). The values that it returns begin with a timestamp of eight bytes. */
public interface VersionedBytesStore extends KeyValueStore<Bytes, byte[]>, TimestampedBytesStore {
    /** Stores a version like {@link VersionedKeyValueStore#put}. The value has no timestamp. */
    long put(Bytes key, byte @Nullable [] value, long timestamp);

    /** Returns the version that was valid at a time, or null. */
    byte @Nullable [] get(Bytes key, long asOfTimestamp);

    /** Deletes a key from a time on. Returns the version that was valid at that time, or null. */
    byte @Nullable [] delete(Bytes key, long timestamp);

    @Override
    default VersionedBytesStore readOnly(IsolationLevel isolationLevel) {
        return this;
    }
}
