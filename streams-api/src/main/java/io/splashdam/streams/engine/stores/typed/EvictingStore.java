package io.splashdam.streams.engine.stores.typed;

import java.util.function.Consumer;
import org.apache.kafka.common.utils.Bytes;

/** Is implemented by a store of bytes that deletes entries by itself, and whose changelog needs tombstones for them. */
public interface EvictingStore {
    /** Sets the listener that receives the key of each evicted entry. It is not called during a restore. */
    void setEvictionListener(Consumer<Bytes> listener);
}
