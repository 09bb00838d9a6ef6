package org.example.dropin.dsl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.Stores;

/** Fills a global store with records that cannot be read or processed. */
@SuppressWarnings("deprecation")
final class GlobalHandlerPrograms {
    private GlobalHandlerPrograms() {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        programs.put("global store with the default handlers", () -> fill(Runs.settings()));
        for (boolean isEnabled : List.of(false, true)) {
            programs.put(
                    "global store with continuing handlers, enabled: " + isEnabled,
                    () -> fill(Runs.settings(
                            StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG,
                                    LogAndContinueExceptionHandler.class,
                            StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG,
                                    LogAndContinueProcessingExceptionHandler.class,
                            StreamsConfig.PROCESSING_EXCEPTION_HANDLER_GLOBAL_ENABLED_CONFIG, isEnabled)));
        }
    }

    private static List<String> fill(Properties settings) {
        List<String> seen = new ArrayList<>();
        StreamsBuilder builder = new StreamsBuilder();
        builder.addGlobalStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("numbers"), Serdes.String(), Serdes.Integer()),
                "in",
                Consumed.with(Serdes.String(), Serdes.Integer()),
                () -> new Processor<String, Integer, Void, Void>() {
                    @Override
                    public void process(Record<String, Integer> record) {
                        if (record.key().equals("refused")) {
                            throw new IllegalStateException("refused");
                        }
                        seen.add(record.key() + " " + record.value());
                    }
                });
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            Runs.input(driver, "in").pipeInput("first", "good");
            Runs.input(driver, "in").pipeInput("unreadable", "bad");
            Runs.input(driver, "in").pipeInput("second", "good");
            Runs.input(driver, "in").pipeInput("refused", "good");
            Runs.input(driver, "in").pipeInput("third", "good");
        } catch (RuntimeException e) {
            seen.add("stopped");
        }
        return seen;
    }
}
