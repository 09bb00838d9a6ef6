package org.example.dropin.random;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;

/**
 * Records the calls of the functions of a topology. Thread-safe.
 *
 * <p>A function does not know its task. The first child of each source therefore selects the list of its task for the
 * current thread, and the last child ends the recording.
 */
final class Calls {
    private final Map<String, List<String>> byTask = new ConcurrentHashMap<>();
    private final ThreadLocal<List<String>> current = new ThreadLocal<>();

    /** Records all calls on this thread in one list, whatever their task is. */
    void recordIn(List<String> calls) {
        current.set(calls);
    }

    /** Adds the child of a source at which the calls for a record begin. */
    void begin(KStream<String, String> source) {
        source.processValues(() -> new ContextualFixedKeyProcessor<String, String, String>() {
            @Override
            public void process(FixedKeyRecord<String, String> record) {
                recordIn(byTask.computeIfAbsent(context().taskId().toString(), task -> new ArrayList<>()));
                var origin = context().recordMetadata().orElseThrow();
                add("source", origin.topic(), origin.offset(), context().currentStreamTimeMs());
            }
        });
    }

    /** Adds the child of a source at which the calls for a record end. */
    void end(KStream<String, String> source) {
        source.foreach((key, value) -> current.remove());
    }

    void add(String function, Object... arguments) {
        List<String> calls = current.get();
        if (calls != null) {
            calls.add("    " + function + Arrays.toString(arguments));
        }
    }

    /** Returns the calls by task id. The application must have been closed. */
    Map<String, List<String>> byTask() {
        return byTask;
    }
}
