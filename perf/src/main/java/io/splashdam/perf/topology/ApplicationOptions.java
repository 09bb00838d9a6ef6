package io.splashdam.perf.topology;

import io.splashdam.perf.measure.ShownSettings;
import io.splashdam.shell.CommandFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Defines the options for the settings of measured applications. */
public final class ApplicationOptions {
    private static final List<String> RESERVED = List.of("application.id", "state.dir", "bootstrap.servers");

    @Option(
            names = "--app",
            paramLabel = "KEY=VALUE",
            description = "Setting of the applications on both libraries, such as"
                    + " processing.guarantee=at_least_once. Repeatable.")
    private Map<String, String> ofBoth = new LinkedHashMap<>();

    @Option(
            names = "--kafka-app",
            paramLabel = "KEY=VALUE",
            description = "Setting of the applications on Kafka Streams only, such as"
                    + " enable.transactional.statestores=true. Repeatable.")
    private Map<String, String> ofKafkaStreams = new LinkedHashMap<>();

    /**
     * Returns the settings for one library. Where the defaults of the libraries differ in a way that matters, both get
     * the same value.
     *
     * @throws CommandFailure if an option has a setting that the command chooses itself
     */
    public Map<String, String> settings(boolean isKafkaStreams) {
        for (String key : RESERVED) {
            if (ofBoth.containsKey(key) || ofKafkaStreams.containsKey(key)) {
                throw CommandFailure.usage(key + " is set by this command", "remove it from --app and --kafka-app");
            }
        }
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("processing.guarantee", "exactly_once_v2");

        settings.put("num.stream.threads", "1");
        settings.put("statestore.cache.max.bytes", String.valueOf(16 << 20));
        settings.put("batch.size", String.valueOf(128 << 10));
        settings.putAll(ofBoth);
        if (isKafkaStreams) {
            settings.putAll(ofKafkaStreams);
        }
        if (!"exactly_once_v2".equals(settings.get("processing.guarantee"))) {
            // With transactions, this is the default of both. Naming it would turn our commits of idle threads off.
            settings.putIfAbsent("commit.interval.ms", "100");
        }
        return settings;
    }

    /** Returns the settings for one library as text for people. */
    public String describe(boolean isKafkaStreams) {
        return ShownSettings.of(settings(isKafkaStreams)).entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining(", "));
    }
}
