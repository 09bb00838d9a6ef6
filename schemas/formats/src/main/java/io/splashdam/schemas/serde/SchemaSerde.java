package io.splashdam.schemas.serde;

import io.splashdam.schemas.client.BoundedCache;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.RegistryRefusal;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.format.ParsedSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * A serde in Confluent's wire format, which is its own serializer and deserializer. Null stays null. If the registry is
 * away, the {@link SerializationException} has Kafka's {@code RetriableException} as its cause. Thread-safe.
 */
public sealed class SchemaSerde<T> implements Serde<T>, Serializer<T>, Deserializer<T>
        permits AvroSerde, ProtobufSerde, JsonSchemaSerde {
    private final Format format;
    private final BoundedCache<Object, Binding> bindings = new BoundedCache<>();

    /** Null if each value brings its own schema. */
    private volatile @Nullable Binding fixed;

    private volatile Map<String, ?> settings = Map.of();
    private volatile @Nullable Session session;
    private volatile boolean isKey;
    private volatile boolean isOfApplication;
    private volatile boolean readsOwnIdOnly;

    SchemaSerde(Format format, @Nullable Binding fixed) {
        this.format = format;
        this.fixed = fixed;
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        String setting = format.settingPrefix() + (isKey ? ".key.type" : ".value.type");
        if (fixed == null && configs.get(setting) != null) {
            fixed = format.bind(ConfigDef.parseType(setting, configs.get(setting), ConfigDef.Type.CLASS));
        }
        this.settings = new HashMap<>(configs);
        this.isKey = isKey;
        // A default serde may get the registry of an embedded broker later.
        this.session = configs.containsKey(RegistryClient.URL) ? newSession() : null;
    }

    /** Kafka Streams would pass the failure to a handler that may skip the record, so there the serde keeps waiting. */
    private Session newSession() {
        return new Session(settings, isKey, false, settings.containsKey("application.id") ? null : () -> false);
    }

    private Session session() {
        return Objects.requireNonNullElseGet(session, this::newSession);
    }

    @Override
    public byte @Nullable [] serialize(@Nullable String topic, @Nullable T value) {
        if (value == null) {
            return null;
        }
        Session known = session();
        Binding binding = fixed != null ? fixed : bindings.get(format.sourceOf(value), format::bind);
        Object checked = binding.type().cast(value);
        try {
            byte[] payload = binding.writer().write(isKey ? format.sorted(checked) : checked);
            return known.write(topic, binding, payload);
        } catch (IOException | RuntimeException e) {
            throw new SerializationException(
                    "Cannot write " + binding.name() + " to " + topic + ": " + e.getMessage(), e);
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public @Nullable T deserialize(@Nullable String topic, byte @Nullable [] bytes) {
        if (bytes == null) {
            return null;
        }
        Session known = session();
        int id = WireFormat.id(bytes);
        try {
            return (T) known.readers.get(id, any -> reader(known, topic, id)).read(WireFormat.payload(bytes));
        } catch (IOException | RuntimeException e) {
            throw new SerializationException(
                    "Cannot read a record with schema " + id + ": " + Objects.toString(e.getMessage(), e.toString()),
                    e);
        }
    }

    private Binding.Reader reader(Session known, @Nullable String topic, int id) {
        ParsedSchema writer = known.registry.schema(id);
        if (writer.type() != format.type()) {
            throw new SerializationException("it is " + writer.type() + ", but the serde reads " + format.type());
        }
        Binding binding = fixed;
        if (binding == null) {
            return format.genericReader(writer);
        }
        if (readsOwnIdOnly && id != known.id(null, binding)) {
            throw new SerializationException("it is not the schema of " + binding.name() + " in this application. The"
                    + " id is part of a key and selects its partition, so equal keys may be in different tasks. Read "
                    + topic
                    + " as a stream and call repartition() before operators with state, or use the producers' schema");
        }
        return binding.readers().apply(writer);
    }

    @Override
    public Serializer<T> serializer() {
        return this;
    }

    @Override
    public Deserializer<T> deserializer() {
        return this;
    }

    @Override
    public void close() {}

    // The engine of Splashdam knows this class by its name, and calls the following methods by their names
    // (docs/internals/design/schemas.md).

    /**
     * Returns a copy with the settings of an application, or this serde if it is such a copy. The settings of {@link
     * #configure} have priority if they name a registry, except in tests.
     *
     * @param isInternal true if the copy writes only stores and internal topics
     * @param readsOwnIdOnly true if the copy refuses all ids but the one that it writes
     * @param isClosing ends the retries; null if a failure could make the application skip a record
     */
    Serde<T> forApplication(
            Map<String, ?> ofApplication,
            boolean isKey,
            boolean isInternal,
            boolean readsOwnIdOnly,
            @Nullable BooleanSupplier isClosing) {
        if (isOfApplication) {
            return this;
        }
        Map<String, Object> all = new HashMap<>(ofApplication);
        if (settings.containsKey(RegistryClient.URL)) {
            // The login of the application is for its own registry.
            all.keySet().removeIf(key -> key.contains(".auth."));
        }
        all.putAll(settings);
        if (Session.isInMemory(ofApplication)) {
            all.put(RegistryClient.URL, "mock://");
        }
        var copy = new SchemaSerde<T>(format, fixed);
        copy.session = new Session(all, isKey, isInternal, isClosing);
        copy.isKey = isKey;
        copy.isOfApplication = true;
        copy.readsOwnIdOnly = readsOwnIdOnly;
        return copy;
    }

    /** Returns a key or value as JSON for the pages of a store. Fails within seconds if the registry is away. */
    String toJson(byte[] bytes) {
        return String.valueOf(session().toJson(bytes));
    }

    /** Returns a function that converts the JSON of a sample to a key or value of a topic, for the load generator. */
    UnaryOperator<byte[]> jsonWriter(String topic) {
        Binding binding = fixed;
        if (binding == null) {
            throw new IllegalArgumentException("the serde of topic " + topic
                    + " has no schema with which the sample can be written; give it a class or a schema");
        }
        ParsedSchema schema = binding.schema().parse();
        return json ->
                session().write(topic, binding, payloadOf(new String(json, StandardCharsets.UTF_8), schema, binding));
    }

    /** A key that is not an object has no quotes in a sample, so only the schema tells a text from a number. */
    private byte[] payloadOf(String text, ParsedSchema schema, Binding binding) {
        if (!isKey || text.startsWith("{")) {
            return schema.fromCells(text, binding.name());
        }
        try {
            return schema.fromJson('"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"', binding.name());
        } catch (SerializationException e) {
            return schema.fromJson(text, binding.name());
        }
    }

    /** Returns the name under which the definition of a store records this serde. */
    String formatName() {
        return (fixed == null ? "generic " : "") + format.title();
    }

    /** Returns one line for {@link #whyCannotRead}, or an empty text if each value brings its own schema. */
    String storedSchema() {
        Binding binding = fixed;
        return binding == null ? "" : new StoredSchema(binding).line();
    }

    /** Returns a sentence for each reason why this serde cannot use the entries of a {@link #storedSchema}. */
    List<String> whyCannotRead(String storedSchema, boolean isOfKeys) {
        return new StoredSchema(Objects.requireNonNull(fixed))
                .whyCannotRead(StoredSchema.parse(storedSchema), isOfKeys);
    }

    /** Registers the fixed schema of a store, and returns a word for {@link #hasRegistration}. */
    String register() {
        return registration(session().id(null, Objects.requireNonNull(fixed)));
    }

    /** Makes a generic serde pass such a word for each schema, before it writes the first value with that schema. */
    void reportRegistrations(Consumer<String> listener) {
        if (fixed == null) {
            session().onFirstUse = id -> listener.accept(registration(id));
        }
    }

    /** Returns true if an id still stands for the same schema. Takes a result of {@link #register} of any serde. */
    boolean hasRegistration(String registration) {
        try {
            return registration.equals(registration(Integer.parseInt(registration.replaceFirst(":.*", ""))));
        } catch (RegistryRefusal e) {
            return false;
        }
    }

    private String registration(int id) {
        return id + ":"
                + Integer.toHexString(session().registry.schema(id).identity().hashCode());
    }

    /**
     * Returns a test for the values that can stand for their bytes (docs/internals/design/serialization.md), or null if
     * values may be mutable.
     */
    @Nullable
    Predicate<Object> preservedValues() {
        Binding binding = fixed;
        return binding == null ? null : binding.preserved();
    }
}
