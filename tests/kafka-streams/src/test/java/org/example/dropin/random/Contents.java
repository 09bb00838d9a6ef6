package org.example.dropin.random;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;

/** Reads the entries of stores. */
final class Contents {
    private Contents() {}

    /**
     * Returns the entries of a key-value, window or session store. They are sorted, because their order is not
     * specified.
     */
    @SuppressWarnings("unchecked")
    static List<String> of(Object store) {
        List<String> contents = new ArrayList<>();
        try (KeyValueIterator<?, ?> entries = store instanceof ReadOnlyKeyValueStore<?, ?> values
                ? values.all()
                : store instanceof ReadOnlyWindowStore<?, ?> windows
                        ? windows.all()
                        : ((ReadOnlySessionStore<String, ?>) store).fetch("k", "kz")) {
            entries.forEachRemaining(entry -> contents.add(entry.key + "=" + entry.value));
        }
        contents.sort(null);
        return contents;
    }
}
