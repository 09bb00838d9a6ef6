package io.splashdam.schemas.serde;

import io.splashdam.schemas.client.BoundedCache;
import io.splashdam.schemas.client.DraftSchemas;
import io.splashdam.schemas.client.MemoryRegistry;
import io.splashdam.schemas.client.Registry;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.RegistryRefusal;
import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.client.SchemaReader;
import io.splashdam.schemas.client.SchemaVersion;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.format.SchemaType;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** Holds what a serde has learned from its registry, and chooses its subjects. */
final class Session {
    private static final String REGISTERS = "auto.register.schemas";
    private static final String USES_LATEST = "use.latest.version";

    /** The engine passes the ids in the keys of its stores under this name, as a sorted set. */
    private static final String KEY_IDS = "splashdam.schema.key.ids";

    final Registry registry;
    final BoundedCache<Integer, Binding.Reader> readers = new BoundedCache<>();

    private final BoundedCache<Use, Target> targets = new BoundedCache<>();
    private final boolean isKey;
    private final Map<String, ?> settings;
    private final String strategy;
    private final boolean registers;
    private final boolean usesLatest;

    /** Null unless the serde writes the stores and internal topics of this application. */
    private final @Nullable String owner;

    private volatile @Nullable SchemaReader ofPages;

    /** Is called with an id before any bytes contain it. */
    volatile IntConsumer onFirstUse = id -> {};

    private record Target(int id, UnaryOperator<byte[]> convert) {}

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
        this.usesLatest = isSet(USES_LATEST, false);
        this.registers = isSet(REGISTERS, !usesLatest) && !settings.containsKey(RegistryClient.DRAFTS);
        if (registers && usesLatest) {
            throw new ConfigException(REGISTERS, true, "remove it, or remove " + USES_LATEST);
        }
        for (String other : List.of("use.schema.id", "use.latest.with.metadata")) {
            if (!Objects.toString(settings.get(other), "").matches("|-1")) {
                throw new ConfigException(other + " is not supported; remove it, or set " + USES_LATEST);
            }
        }
        String setting = side() + ".subject.name.strategy";
        this.strategy = Objects.toString(settings.get(setting), "TopicNameStrategy")
                .strip()
                .replaceFirst(".*\\.", "");
        if (!strategy.matches("(Topic|Record|TopicRecord)NameStrategy")) {
            throw new ConfigException(
                    setting, strategy, "expected TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy");
        }
    }

    private boolean isSet(String name, boolean byDefault) {
        Object given = settings.get(name);
        return given == null ? byDefault : (Boolean) ConfigDef.parseType(name, given, ConfigDef.Type.BOOLEAN);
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
        return target(topic, binding).id;
    }

    /** Returns a whole key or value. */
    byte[] write(@Nullable String topic, Binding binding, byte[] payload) {
        Target target = target(topic, binding);
        return WireFormat.of(target.id, target.convert.apply(payload));
    }

    private Target target(@Nullable String topic, Binding binding) {
        return targets.get(new Use(topic, binding), any -> {
            String subject = subject(topic, binding);
            if (owner == null && usesLatest && registry instanceof RegistryClient client) {
                return latest(client, subject, binding);
            }
            int id = registry instanceof RegistryClient client && client.drafts() instanceof DraftSchemas drafts
                    ? idWithoutRegistration(client, drafts, subject, binding)
                    : registeredId(subject, binding);
            onFirstUse.accept(id);
            return new Target(id, UnaryOperator.identity());
        });
    }

    private int registeredId(String subject, Binding binding) {
        return owner != null && registry instanceof RegistryClient client
                ? internalId(client, subject, binding)
                : registry.id(subject, binding.schema(), registers, registers);
    }

    /** Prefers the id that a registration would give, because the id in a key selects its partition. */
    private int idWithoutRegistration(RegistryClient client, DraftSchemas drafts, String subject, Binding binding) {
        // Stored keys keep their id, also if their schema has been registered since.
        Optional<Integer> stored = owner == null ? Optional.empty() : drafts.find(binding.schema());
        return stored.or(() -> ifKnown(() -> registeredId(subject, binding)))
                .or(() -> owner == null ? ifKnown(() -> internalId(client, subject, binding)) : Optional.empty())
                .orElseGet(() -> drafts.add(binding.schema()));
    }

    private static Optional<Integer> ifKnown(IntSupplier lookUp) {
        try {
            return Optional.of(lookUp.getAsInt());
        } catch (RegistryRefusal e) {
            if (e.status() != 404) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Target latest(RegistryClient client, String subject, Binding binding) {
        SchemaVersion version = client.writable(client.version(subject, "latest"));
        int id = version.id();
        if (client.isEquivalent(id, binding.schema())) {
            return new Target(id, UnaryOperator.identity());
        }
        try {
            if (version.type() != binding.schema().type()) {
                throw new SerializationException("It is " + version.type() + ".");
            }
            return new Target(
                    id, client.schema(id).converterFrom(binding.schema().parse(), binding.name()));
        } catch (SerializationException e) {
            throw new SerializationException(USES_LATEST + " selects schema " + id + ", which cannot read the value. "
                    + e.getMessage() + " Register the value's schema in " + subject);
        }
    }

    /**
     * Stored keys keep their id. Without automatic registration, any subject can provide the schema
     * (docs/internals/design/schemas.md).
     */
    private int internalId(RegistryClient client, String subject, Binding binding) {
        SchemaFiles schema = binding.schema();
        Function<Set<?>, Optional<Integer>> first = ids -> ids.stream()
                .map(Integer.class::cast)
                .filter(id -> client.isEquivalent(id, schema))
                .findFirst();
        String word = schema.type() == SchemaType.JSON ? "" : binding.name().replaceFirst(".*\\.", "");
        return client.lookUp(subject, schema)
                .map(SchemaVersion::id)
                .or(() -> first.apply(isKey && settings.get(KEY_IDS) instanceof Set<?> stored ? stored : Set.of()))
                .or(() -> first.apply(registers ? Set.of() : client.idsContaining(schema.type(), word)))
                // Internal subjects belong to the application, but those of their imports are shared.
                .orElseGet(() -> client.version(subject, client.request(schema, registers), client.drafts() == null)
                        .id());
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
