package io.splashdam.streams.engine.changes;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.topology.KeyLayout;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says where the keys of a store are in the log. Used by one thread.
 *
 * @param suffixBytes the number of bytes that a window or session store appends to a key
 * @param sourceTopic the input topic that is the changelog of the store, or null
 * @param repartitions the forms of the keys in the repartition topics that the tasks of the store read
 */
record StoreKeys(
        KeyForms forms,
        KeyLayout layout,
        int suffixBytes,
        @Nullable String sourceTopic,
        Map<String, KeyForms> repartitions) {
    /** Returns {@link KeyForms#change} for a key of the changelog. */
    @Nullable
    String change(byte[] bytes, int at, int length) {
        if (length <= suffixBytes || (suffixBytes > 0 && StoreShape.isTimeKey(bytes, at, length))) {
            return null;
        }
        ByteBuffer key = layout.recordKey(ByteBuffer.wrap(bytes).slice(at, length - suffixBytes));
        return key == null ? null : forms.change(key);
    }
}
