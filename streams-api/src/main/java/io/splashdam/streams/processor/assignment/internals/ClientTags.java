package io.splashdam.streams.processor.assignment.internals;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Compares the client tags of instances (KIP-708). */
public final class ClientTags {
    private ClientTags() {}

    /** Returns the number of keys for which a candidate has a value that none of the other instances has. */
    public static int newValues(
            List<String> keys, Map<String, String> candidate, Collection<Map<String, String>> others) {
        int count = 0;
        for (String key : keys) {
            String value = candidate.get(key);
            if (value != null && others.stream().noneMatch(other -> value.equals(other.get(key)))) {
                count++;
            }
        }
        return count;
    }
}
