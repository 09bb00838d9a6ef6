package io.splashdam.pipeline.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.FieldType;
import io.splashdam.pipeline.RejectedRecords;
import io.splashdam.pipeline.RetriableFailure;
import io.splashdam.pipeline.Sink;
import io.splashdam.pipeline.SinkConnector.Decoding;
import io.splashdam.pipeline.SinkRecord;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Passes records to a sink, with JSON in place of what has a schema. The optional jars of the schemas are loaded for the
 * first such record. Used by the thread of a task.
 */
final class SinkDecoder {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int MAX_CACHED_TYPES = 1000;

    private final Decoding decoding;
    private final Map<String, ?> registrySettings;
    private final IdentityHashMap<Map<String, String>, Map<String, FieldType>> fieldTypes = new IdentityHashMap<>();
    private @Nullable RegistryClient registry;

    SinkDecoder(Decoding decoding, Map<String, ?> registrySettings) {
        this.decoding = registrySettings.containsKey(RegistryClient.URL) ? decoding : Decoding.NOTHING;
        this.registrySettings = registrySettings;
    }

    /**
     * Calls {@link Sink#write}, and returns the decoded records. The rejected records are the original ones, so that dead
     * letters keep their bytes.
     */
    List<SinkRecord> write(Sink sink, List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        Map<SinkRecord, String> reasons = new IdentityHashMap<>();
        List<SinkRecord> decoded = new ArrayList<>(records.size());
        for (SinkRecord record : records) {
            try {
                decoded.add(decode(record));
            } catch (SerializationException e) {
                reasons.put(record, "cannot be decoded: " + e.getMessage());
            }
        }
        if (!reasons.isEmpty()) {
            throw new RejectedRecords(reasons);
        }
        try {
            sink.write(decoded, nextOffsets);
            return decoded;
        } catch (RejectedRecords e) {
            for (int i = 0; i < records.size(); i++) {
                if (e.reasons().containsKey(decoded.get(i))) {
                    reasons.put(records.get(i), e.reasons().get(decoded.get(i)));
                }
            }
            throw new RejectedRecords(reasons);
        }
    }

    private SinkRecord decode(SinkRecord record) throws IOException {
        byte[] key = record.key();
        byte[] value = record.value();
        boolean needsKey =
                decoding == Decoding.VALUES_AND_KEYS || (decoding == Decoding.VALUES_AND_DELETED_KEYS && value == null);
        Map<String, FieldType> types = Map.of();
        if (needsKey && key != null && hasSchema(key)) {
            key = withoutQuotes(row(key)).getBytes(UTF_8);
        }
        if (decoding != Decoding.NOTHING && value != null && hasSchema(value)) {
            String row = row(value);
            types = fieldTypes(value);
            value = row.getBytes(UTF_8);
        }
        return new SinkRecord(
                record.partition(),
                record.offset(),
                record.timestampMs(),
                key,
                value,
                record.headers(),
                record.topicId(),
                types);
    }

    /** Confluent's wire format begins with a zero, and text does not. */
    private static boolean hasSchema(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == 0;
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
        try (JsonParser key = JSON.createParser(json)) {
            return key.nextToken() == JsonToken.VALUE_STRING ? key.getText() : json;
        }
    }
}
