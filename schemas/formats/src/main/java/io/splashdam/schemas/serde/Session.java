package io.splashdam.schemas.serde;

import io.splashdam.schemas.client.BoundedCache;
import io.splashdam.schemas.client.MemoryRegistry;
import io.splashdam.schemas.client.Registry;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.SchemaReader;
import io.splashdam.schemas.client.WireFormat;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Holds what a serde has learned from its registry, and chooses its subjects. */
final class Session {
    private static final String REGISTERS = "auto.register.schemas";

    final Registry registry;
    final BoundedCache<Integer, Binding.Reader> readers = new BoundedCache<>();

    private final BoundedCache<Use, Integer> ids = new BoundedCache<>();
    private final boolean isKey;
    private final Map<String, ?> settings;
    private final String strategy;
    private final boolean registers;

    /** Null unless the serde writes the stores and internal topics of this application. */
    private final @Nullable String owner;

    private volatile @Nullable SchemaReader ofPages;

    /** Compares bindings by identity, because their hash would read the whole schema for each record. */
    private record Use(@Nullable String topic, Binding binding) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(Object other) {
            return other instanceof Use use && binding == use.binding && Objects.equals(topic, use.topic);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(topic) ^ System.identityHashCode(binding);
        }
    }

    /** @param isClosing ends the retries early; null if they must have no limit */
    Session(Map<String, ?> settings, boolean isKey, boolean isInternal, @Nullable BooleanSupplier isClosing) {
        this.registry = registry(settings, isClosing);
        this.isKey = isKey;
        this.settings = settings;
        this.owner = isInternal ? Objects.toString(settings.get("application.id"), "test") : null;
        this.registers = !settings.containsKey(REGISTERS)
                || (Boolean) ConfigDef.parseType(REGISTERS, settings.get(REGISTERS), ConfigDef.Type.BOOLEAN);
        String setting = side() + ".subject.name.strategy";
        this.strategy = Objects.toString(settings.get(setting), "TopicNameStrategy")
                .strip()
                .replaceFirst(".*\\.", "");
        if (!strategy.matches("(Topic|Record|TopicRecord)NameStrategy")) {
            throw new ConfigException(
                    setting, strategy, "expected TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy");
        }
    }

    /** Has a client of its own, because a page must not wait as long as the application does. */
    @Nullable
    String toJson(byte[] bytes) {
        if (isInMemory(settings)) {
            return registry.schema(WireFormat.id(bytes)).toJson(WireFormat.payload(bytes));
        }
        SchemaReader reader = ofPages;
        if (reader == null) {
            ofPages = reader = SchemaReader.withoutRetries(settings);
        }
        return reader.toJson(bytes, null);
    }

    private static Registry registry(Map<String, ?> settings, @Nullable BooleanSupplier isClosing) {
        if (settings.get(RegistryClient.URL) == null) {
            throw new ConfigException(
                    "A serde of SchemaSerdes has no registry; set schema.registry.url, or start the embedded"
                            + " broker with --schemas. Outside a topology, or inside another serde, pass this setting to its method configure");
        }
        if (isInMemory(settings)) {
            return MemoryRegistry.INSTANCE;
        }
        Map<String, Object> all = new HashMap<>(settings);
        if (isClosing == null) {
            all.put(RegistryClient.TIMEOUT, Long.MAX_VALUE);
        }
        return new RegistryClient(all, failure -> isClosing == null || !isClosing.getAsBoolean());
    }

    static boolean isInMemory(Map<String, ?> settings) {
        return String.valueOf(settings.get(RegistryClient.URL)).startsWith("mock://");
    }

    private String side() {
        return isKey ? "key" : "value";
    }

    int id(@Nullable String topic, Binding binding) {
        // Internal subjects belong to the application, but those of their imports are shared.
        return ids.get(
                new Use(topic, binding),
                any -> registry.id(subject(topic, binding), binding.schema(), registers || owner != null, registers));
    }

    private String subject(@Nullable String topic, Binding binding) {
        if (owner != null) {
            // With a subject for each schema, the registry's rules cannot refuse what a reset or the check of state
            // allows.
            UUID hash =
                    UUID.nameUUIDFromBytes(binding.schema().files().toString().getBytes(StandardCharsets.UTF_8));
            return owner + "-" + binding.name().replaceFirst(".*\\.", "") + "-"
                    + hash.toString().substring(0, 8) + "-" + side();
        }
        if (strategy.equals("RecordNameStrategy")) {
            return binding.name();
        }
        if (topic == null || topic.isEmpty()) {
            throw new IllegalArgumentException("Expected a topic, which gives the subject its name, but found none");
        }
        return topic + "-" + (strategy.equals("TopicNameStrategy") ? side() : binding.name());
    }
}
