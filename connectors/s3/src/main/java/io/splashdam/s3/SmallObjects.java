package io.splashdam.s3;

import io.splashdam.broker.storage.Location;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the latest objects that consist of one block, because a source opens a file several times. Thread-safe. */
final class SmallObjects {
    private static final int MAX_BYTES = 16 << 20;
    private static final int OVERHEAD_BYTES = 300;

    private final Map<String, byte[]> contents = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** The methods are synchronized, because all connectors of a process share the limit. */
    synchronized byte @Nullable [] get(Location object, String version) {
        return contents.get(version + " " + object);
    }

    synchronized void put(Location object, String version, byte[] content) {
        if (contents.put(version + " " + object, content) == null) {
            bytes += OVERHEAD_BYTES + content.length;
        }
        for (Iterator<byte[]> oldest = contents.values().iterator(); bytes > MAX_BYTES; oldest.remove()) {
            bytes -= OVERHEAD_BYTES + oldest.next().length;
        }
    }
}
