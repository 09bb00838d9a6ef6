package io.splashdam.pipeline.internal.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkConnector.Decoding;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.KeyTypes;
import io.splashdam.pipeline.internal.row.RowTypes;
import io.splashdam.pipeline.internal.row.RowTypes.Typed;
import io.splashdam.pipeline.internal.row.TopicWriters;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Passes records to a sink, with JSON in place of what has a schema, and with the types of their schema or class. The
 * optional jars of the schemas are loaded for the first record with a schema. Used by the thread of a task.
 */
public final class SinkDecoder {
    private static final JsonFactory JSON =
            JsonFactory.builderWithJackson2Defaults().build();
    private static final int MAX_CACHED_TYPES = 1000;

    private final Decoding decoding;
    private final Map<String, TopicWriters> writers;
    private final Function<String, Classes> findClasses;
    private final Map<String, Classes> classesByTopic = new HashMap<>();
    private final Map<String, ?> registrySettings;
    private final IdentityHashMap<Map<String, String>, Map<String, FieldType>> fieldTypes = new IdentityHashMap<>();
    private @Nullable RegistryClient registry;

    private record Classes(KeyTypes keys, RowTypes values) {}

    /** Creates the decoder of one sink. */
    public SinkDecoder(
            SinkConnector connector,
            ConnectSettings settings,
            Map<String, TopicWriters> writers,
            Map<String, ?> registrySettings) {
        this(connector.decoding(), settings, writers, registrySettings);
    }

    /** Creates a decoder for {@link #withoutSchema}. */
    public SinkDecoder(Map<String, ?> registrySettings) {
        this(Decoding.VALUES, ConnectSettings.defaults(), Map.of(), registrySettings);
    }

    private SinkDecoder(
            Decoding decoding,
            ConnectSettings settings,
            Map<String, TopicWriters> writers,
            Map<String, ?> registrySettings) {
        this.decoding = decoding;
        this.writers = writers;
        this.findClasses = topic -> new Classes(
                writers.getOrDefault(topic, TopicWriters.NONE).keyTypes(settings.keyClass()),
                writers.getOrDefault(topic, TopicWriters.NONE).valueTypes(settings.valueClass()));
        this.registrySettings = registrySettings;
    }

    /** Returns {@link TopicWriters#hasUnorderedKeys}. */
    boolean hasUnorderedKeys(String topic) {
        return writers.getOrDefault(topic, TopicWriters.NONE).hasUnorderedKeys();
    }

    /** Calls {@link Sink#write}. The rejected records are the original ones, so that dead letters keep their bytes. */
    void write(Sink sink, List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        Map<SinkRecord, String> reasons = new IdentityHashMap<>();
        List<SinkRecord> decoded = new ArrayList<>(records.size());
        for (SinkRecord record : records) {
            try {
                decoded.add(decode(record));
            } catch (SerializationException e) {
                reasons.put(record, "cannot be decoded: " + e.getMessage());
            } catch (BadRowException e) {
                reasons.put(record, String.valueOf(e.getMessage()));
            }
        }
        if (!reasons.isEmpty()) {
            throw new RejectedRecords(reasons);
        }
        try {
            sink.write(decoded, nextOffsets);
        } catch (RejectedRecords e) {
            for (int i = 0; i < records.size(); i++) {
                if (e.reasons().containsKey(decoded.get(i))) {
                    reasons.put(records.get(i), e.reasons().get(decoded.get(i)));
                }
            }
            throw new RejectedRecords(reasons);
        }
    }

    /** Returns null for a record that {@link #write} rejects. */
    @Nullable
    SinkRecord decodeIfValid(SinkRecord record) throws IOException {
        try {
            return decode(record);
        } catch (SerializationException | BadRowException e) {
            return null;
        }
    }

    /** Returns the key of a record as a text or as JSON, or null if it has no valid key. */
    byte @Nullable [] keyOf(SinkRecord record) throws IOException {
        byte[] key = record.key();
        KeyTypes types = classesByTopic
                .computeIfAbsent(record.partition().topic(), findClasses)
                .keys();
        try {
            return key == null ? null : key(key, types).bytes();
        } catch (SerializationException | BadRowException e) {
            return null;
        }
    }

    /** Returns the JSON of a key or value that has a known schema, and any other bytes unchanged. */
    public byte[] withoutSchema(byte[] bytes) throws IOException {
        try {
            return hasSchema(bytes) ? row(bytes).getBytes(UTF_8) : bytes;
        } catch (SerializationException e) {
            return bytes;
        }
    }

    private SinkRecord decode(SinkRecord record) throws IOException, BadRowException {
        Classes classes = classesByTopic.computeIfAbsent(record.partition().topic(), findClasses);
        Typed value = record.value() == null ? null : value(record.value(), classes.values());
        boolean needsKey = decoding == Decoding.COLUMNS_AND_KEYS
                || (decoding == Decoding.COLUMNS_AND_DELETED_KEYS && value == null);
        Typed key = needsKey && record.key() != null ? key(record.key(), classes.keys()) : null;
        return new SinkRecord(
                record.partition(),
                record.offset(),
                record.timestampMs(),
                key == null ? record.key() : key.bytes(),
                value == null ? null : value.bytes(),
                record.headers(),
                record.topicId(),
                value == null ? Map.of() : value.types(),
                key == null ? Map.of() : key.types());
    }

    private Typed key(byte[] key, KeyTypes types) throws IOException, BadRowException {
        if (!types.isBinary() && hasSchema(key)) {
            return new Typed(withoutQuotes(row(key)).getBytes(UTF_8), Map.of());
        }
        return types.convert(key);
    }

    private Typed value(byte[] value, RowTypes types) throws IOException, BadRowException {
        if (decoding != Decoding.NOTHING && hasSchema(value)) {
            return new Typed(row(value).getBytes(UTF_8), fieldTypes(value));
        }
        return decoding.compareTo(Decoding.COLUMNS) >= 0 ? types.convert(value) : types.unchanged(value);
    }

    /** Confluent's wire format begins with a zero, and text does not. */
    private boolean hasSchema(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == 0 && registrySettings.containsKey(RegistryClient.URL);
    }

    /** Returns the same instance for records of the same type. The registry has cached the schema for {@link #row}. */
    private Map<String, FieldType> fieldTypes(byte[] bytes) {
        if (fieldTypes.size() > MAX_CACHED_TYPES) {
            fieldTypes.clear();
        }
        var schema = Objects.requireNonNull(registry).schema(WireFormat.id(bytes));
        return fieldTypes.computeIfAbsent(schema.rowTypes(WireFormat.payload(bytes)), names -> {
            Map<String, FieldType> types = new LinkedHashMap<>();
            names.forEach((field, name) -> types.put(field, FieldType.parse(name)));
            return Collections.unmodifiableMap(types);
        });
    }

    private String row(byte[] bytes) throws IOException {
        try {
            if (registry == null) {
                // The task retries, so that its status shows the failure and it can be stopped.
                registry = new RegistryClient(registrySettings, failure -> false);
            }
            return registry.schema(WireFormat.id(bytes)).toRow(WireFormat.payload(bytes));
        } catch (RetriableException e) {
            throw new RetriableFailure(String.valueOf(e.getMessage()), e);
        } catch (NoClassDefFoundError e) {
            throw new IOException("a record has a schema; add the dependency io.splashdam:splashdam-schemas", e);
        }
    }

    private static String withoutQuotes(String json) throws IOException {
        try (JsonParser key = JSON.createParser(ObjectReadContext.empty(), json)) {
            return key.nextToken() == JsonToken.VALUE_STRING ? key.getString() : json;
        }
    }
}
