package org.example.dropin.random;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.streams.kstream.KStream;

/**
 * Describes how a topology differs in one of several runs of its application.
 *
 * @param memories what functions remember outside of stores, shared by all runs; null if there is only one run
 * @param stream the number of the stream that gets further operators
 * @param filters how many; they pass every record
 */
record Restart(Map<Integer, Set<String>> memories, int stream, int filters) {
    static final Restart NONE = new Restart(null, 0, 0);

    /** Returns true if all stores need changelogs. */
    boolean isPlanned() {
        return memories != null;
    }

    Set<String> memory(int number) {
        return isPlanned()
                ? memories.computeIfAbsent(number, any -> ConcurrentHashMap.newKeySet())
                : ConcurrentHashMap.newKeySet();
    }

    KStream<String, String> change(int number, KStream<String, String> original) {
        KStream<String, String> changed = original;
        for (int i = 0; number == stream && i < filters; i++) {
            changed = changed.filter((key, value) -> true);
        }
        return changed;
    }
}
