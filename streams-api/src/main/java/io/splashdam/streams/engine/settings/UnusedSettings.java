package io.splashdam.streams.engine.settings;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.kafka.ClientSettingNames;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.settings.SettingTable.Definition;
import io.splashdam.streams.processor.assignment.assignors.StickyTaskAssignor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the given settings that have no effect where a topology runs. Immutable. */
final class UnusedSettings {
    /** Marks the settings that only the application's own code reads. */
    static final String CUSTOM_PREFIX = "custom.";

    private static final String UNKNOWN = "unknown, and without effect unless a serde, processor or plug-in reads it."
            + " Pass settings of the broker to the broker, and begin those of internal topics with topic. and your own"
            + " with " + CUSTOM_PREFIX;

    private static final Map<String, String> NEW_NAMES = Map.of(
            "cache.max.bytes.buffering", "statestore.cache.max.bytes",
            "default.deserialization.exception.handler", "deserialization.exception.handler",
            "default.production.exception.handler", "production.exception.handler",
            "default.dsl.store", "dsl.store.suppliers.class");

    /** The settings of the consumer that the engine applies itself. */
    private static final Pattern OF_SOURCES =
            Pattern.compile("((main\\.)?consumer\\.)?(auto\\.offset\\.reset|metadata\\.max\\.age\\.ms)");

    /** The settings of the serdes of a schema registry. */
    private static final Pattern OF_REGISTRY = Pattern.compile(
            "(schema\\.registry|basic\\.auth|bearer\\.auth)\\..*"
                    + "|use\\.latest\\.version|auto\\.register\\.schemas|(key|value)\\.subject\\.name\\.strategy|(specific\\.(avro|protobuf)|json)\\.(key|value)\\.type");

    private static final Pattern OF_ASSIGNORS = Pattern.compile("rack\\.aware\\.assignment\\.(strategy|.*_cost)");

    private final AppSettings settings;
    private final @Nullable LogClient logClient;
    private final boolean usesClientSupplier;

    /** The last scope that has an effect. */
    private final Scope reach;

    /** @param logClient null in the test driver */
    UnusedSettings(AppSettings settings, @Nullable LogClient logClient, boolean usesClientSupplier) {
        this.settings = settings;
        this.logClient = logClient;
        this.usesClientSupplier = usesClientSupplier;
        if (logClient == null) {
            reach = Scope.TOPOLOGY;
        } else if (!logClient.hasGroups()) {
            reach = Scope.APPLICATION;
        } else if (settings.exchange(logClient) == ExchangeMode.LOCAL) {
            reach = Scope.CLIENTS;
        } else {
            reach = settings.text("group.protocol").equalsIgnoreCase("classic") ? Scope.ASSIGNMENT : Scope.GROUP;
        }
    }

    /** Returns a message for each reason, with the affected names. Values may be secret, and are left out. */
    List<String> warnings(Set<String> names) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (String name : new TreeSet<>(names)) {
            String reason = reason(name);
            if (reason != null) {
                byReason.computeIfAbsent(reason, any -> new ArrayList<>()).add(name);
            }
        }
        List<String> messages = new ArrayList<>();
        byReason.forEach((reason, found) -> messages.add(String.join(", ", found) + ": " + reason));
        return messages;
    }

    private @Nullable String reason(String name) {
        Scope scope = scope(name);
        if (scope == null) {
            return UNKNOWN;
        }
        if (scope == Scope.NONE) {
            return "no effect in Splashdam; see docs/reference/streams-settings.md";
        }
        if (name.equals("bootstrap.servers")) {
            // The test driver sets it itself.
            return logClient == null || logClient.host() == null ? null : "no effect, because the broker is embedded";
        }
        if (scope.compareTo(reach) > 0) {
            return switch (reach) {
                case TOPOLOGY -> "no effect in the test driver";
                case APPLICATION -> "no effect in the process of a single broker, where there are no clients or groups";
                case CLIENTS ->
                    "no effect with exchange=local; instances share their tasks only with exchange=packed or topic";
                default -> "no effect with group.protocol=streams; change the group's settings on the brokers instead";
            };
        }
        return reasonInScope(name);
    }

    private @Nullable String reasonInScope(String name) {
        String newName = NEW_NAMES.get(name);
        if (newName != null && settings.given().containsKey(newName)) {
            return "no effect, because " + newName + " is set too";
        }
        if (OF_ASSIGNORS.matcher(name).matches() && !settings.given().containsKey("task.assignor.class")) {
            return "no effect on the built-in assignment; set task.assignor.class="
                    + StickyTaskAssignor.class.getName();
        }
        if (name.equals("default.client.supplier") && !usesClientSupplier) {
            return "no effect, because KafkaStreams was created with its own supplier of clients, or with a log";
        }
        if (!SettingDefinitions.ALL.containsKey(name)
                && ClientSettingNames.isFixed(name, settings.guarantee() == ProcessingGuarantee.EXACTLY_ONCE)) {
            return "no effect, because the application needs its own value for correct results";
        }
        return null;
    }

    /** Returns null if a name is unknown. */
    private static @Nullable Scope scope(String name) {
        Definition definition = SettingDefinitions.ALL.get(name);
        if (definition != null) {
            return definition.scope();
        }
        if (name.startsWith(CUSTOM_PREFIX)
                || name.startsWith("config.providers.")
                || OF_REGISTRY.matcher(name).matches()) {
            return Scope.TOPOLOGY;
        }
        if (name.startsWith(StreamsConfig.TOPIC_PREFIX)
                || OF_SOURCES.matcher(name).matches()) {
            return Scope.APPLICATION;
        }
        if (name.startsWith(StreamsConfig.CLIENT_TAG_PREFIX)) {
            return Scope.GROUP;
        }
        return ClientSettingNames.has(name) ? Scope.CLIENTS : null;
    }
}
