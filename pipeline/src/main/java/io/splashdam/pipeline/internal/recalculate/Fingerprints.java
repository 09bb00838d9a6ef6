package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.fingerprint.CodeFingerprint;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.graph.UnknownApplication;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.streams.StreamsConfig;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Hashes the code and the settings that determine the results of each part. Used by one thread. */
public final class Fingerprints {
    /** The settings of applications that can change results. Functions can read all those that begin with {@code custom.}. */
    private static final Pattern OF_APPLICATIONS = Pattern.compile(
            "custom\\..*|default\\.(.*serde.*|timestamp\\.extractor)"
                    + "|.*exception\\.handler|errors\\.dead\\.letter\\.queue\\.topic\\.name|processing\\.order|window\\.size\\.ms");

    /** The keys of plugins that are known to change their records. Others may be addresses or passwords. */
    private static final Pattern OF_PLUGINS = Pattern.compile(
            "connector\\.class|topics(\\.regex)?|(transforms|predicates)(\\..*)?|(key|value)\\.converter");

    private static final int HASH_BYTES = 12;

    private final PipelineDefinition definition;
    private final Map<String, String> byPart = new HashMap<>();

    public Fingerprints(PipelineDefinition definition) {
        this.definition = definition;
    }

    public String of(Part part) {
        return byPart.computeIfAbsent(part.key(), _ -> switch (part) {
            case PipelineApplication application -> ofApplication(application);
            case ConnectorDefinition connector -> ofConnector(connector);
            case PluginDefinition plugin -> hash(select(plugin.config(), OF_PLUGINS));
            case UnknownApplication _ ->
                throw new IllegalStateException("Expected the code of " + part.key() + ", but only its name is known");
        });
    }

    String ofAll(List<Part> parts) {
        return hash(parts.stream().map(this::of).sorted().toList());
    }

    private String ofApplication(PipelineApplication application) {
        List<String> versions = definition.settings().recalculation().versionsOf(application);
        Optional<String> code = CodeFingerprint.of(application.definition());
        if (code.isEmpty() && versions.stream().allMatch(String::isEmpty)) {
            return Provenance.UNKNOWN;
        }
        return hash(code.orElse(""), versions, select(givenSettings(application.config()), OF_APPLICATIONS));
    }

    /** Returns the settings that the user has given, with classes in place of their names. */
    private static Map<String, Object> givenSettings(StreamsConfig config) {
        Map<String, Object> given = new HashMap<>(config.originals());
        Map<String, ?> parsed = config.values();
        given.replaceAll(
                (key, value) -> value instanceof String && parsed.get(key) instanceof Class<?> type ? type : value);
        return given;
    }

    private static String ofConnector(ConnectorDefinition connector) {
        ConnectSettings settings = connector.settings();
        SourceConnector source = connector.source();
        if (source != null) {
            return hash(source.fingerprint(), connector.topics());
        }
        return hash(
                Objects.requireNonNull(connector.sink()).fingerprint(),
                new TreeSet<>(connector.topics()),
                ofClass(settings.keyClass()),
                ofClass(settings.valueClass()));
    }

    private static String ofClass(@Nullable Class<?> declared) {
        return declared == null ? "" : CodeFingerprint.of(declared).orElse("");
    }

    private static Map<String, String> select(Map<String, ?> settings, Pattern keys) {
        Map<String, String> selected = new TreeMap<>();
        settings.forEach((key, value) -> {
            if (keys.matcher(key).matches()) {
                selected.put(key, text(value));
            }
        });
        return selected;
    }

    /** The text of other objects, such as serdes, can differ in each run. */
    private static String text(Object value) {
        if (value instanceof String || value instanceof Number || value instanceof Boolean || value instanceof Enum) {
            return value.toString();
        }
        Class<?> type = value instanceof Class<?> given ? given : value.getClass();
        return ofClass(type.isHidden() ? type.getNestHost() : type);
    }

    private static String hash(Object... values) {
        try {
            byte[] text = Arrays.toString(values).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text), 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every JDK to have SHA-256, but this one does not", e);
        }
    }
}
