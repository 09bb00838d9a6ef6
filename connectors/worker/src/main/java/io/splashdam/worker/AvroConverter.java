package io.splashdam.worker;

import io.apicurio.registry.serde.avro.NonRecordContainer;
import io.apicurio.registry.utils.converter.avro.AvroData;
import io.apicurio.registry.utils.converter.avro.AvroDataConfig;
import io.splashdam.schemas.client.BoundedCache;
import io.splashdam.schemas.client.MemoryRegistry;
import io.splashdam.schemas.client.Registry;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.RegistryUnavailableException;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.format.AvroSchema;
import io.splashdam.schemas.serde.AvroSerde;
import io.splashdam.schemas.serde.AvroValue;
import java.io.IOError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.avro.NameValidator;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys or values of plugins to Avro in Confluent's wire format, and back (docs/internals/design/schemas.md).
 * Each task has its own instances.
 *
 * <p>If the registry is still away after the retries, the methods throw an {@link IOError}, which fails the task. With
 * {@code errors.tolerance=all}, Kafka Connect skips the record after any exception, even a retriable one.
 */
@SuppressWarnings("NullAway.Init")
public final class AvroConverter implements Converter {
    /** The defaults for converters that name no registry. A process runs one worker at a time. */
    static volatile Map<String, ?> workerSettings = Map.of();

    private final BoundedCache<Integer, GenericDatumReader<Object>> readers = new BoundedCache<>();
    private Registry registry;
    private AvroSerde<Object> serde;
    private AvroData mapping;

    @Override
    public void configure(Map<String, ?> own, boolean isKey) {
        // The worker's login is only for the worker's registry.
        Map<String, Object> settings = new HashMap<>(own.containsKey(RegistryClient.URL) ? Map.of() : workerSettings);
        settings.putAll(own);
        if (!(settings.get(RegistryClient.URL) instanceof String url)) {
            throw new ConfigException("AvroConverter has no registry; start the broker with --schemas, or set "
                    + (isKey ? "key" : "value") + ".converter." + RegistryClient.URL);
        }
        registry = url.startsWith("mock://") ? MemoryRegistry.INSTANCE : new RegistryClient(settings, failure -> true);
        serde = new AvroSerde<>();
        serde.configure(settings, isKey);
        mapping = new AvroData(new AvroDataConfig(settings));
    }

    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        Object mapped = mapping.fromConnectData(schema, withNulls(value));
        // The schema of an optional struct is a union, but its subject has only the record.
        var avro = mapped instanceof GenericRecord record ? record.getSchema() : mapping.fromConnectSchema(schema);
        Object datum = mapped instanceof NonRecordContainer<?> container ? container.getValue() : mapped;
        try {
            return serde.serialize(topic, new AvroValue(avro, datum));
        } catch (SerializationException e) {
            if (e.getCause() instanceof RegistryUnavailableException away) {
                throw new IOError(away);
            }
            throw e;
        }
    }

    /** Returns a view for the mapping, which calls {@link Struct#get} and would get the default instead of a null. */
    private static @Nullable Object withNulls(@Nullable Object value) {
        if (value instanceof Struct struct) {
            return new Struct(struct.schema()) {
                @Override
                public @Nullable Object get(Field field) {
                    boolean isOptional = field.schema().isOptional();
                    return withNulls(isOptional ? struct.getWithoutDefault(field.name()) : struct.get(field));
                }
            };
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, item) -> copy.put(key, withNulls(item)));
            return copy;
        }
        return value instanceof Collection<?> items
                ? items.stream().map(AvroConverter::withNulls).toList()
                : value;
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] bytes) {
        if (bytes == null) {
            return SchemaAndValue.NULL;
        }
        try {
            var reader = readers.get(WireFormat.id(bytes), this::reader);
            var schema = reader.getSchema();
            ByteBuffer payload = WireFormat.payload(bytes);
            // In Confluent's wire format, a value of the schema "bytes" has no length.
            Object datum = schema.getType() == org.apache.avro.Schema.Type.BYTES
                    ? Utils.toArray(payload)
                    : AvroSchema.read(reader, schema, bytes, payload.position(), payload.remaining());
            return datum == null ? SchemaAndValue.NULL : mapping.toConnectData(schema, datum);
        } catch (RegistryUnavailableException away) {
            throw new IOError(away);
        } catch (IOException e) {
            throw new DataException("A record of " + topic + " does not match schema " + WireFormat.id(bytes), e);
        }
    }

    private GenericDatumReader<Object> reader(int id) {
        if (!(registry.schema(id) instanceof AvroSchema written)) {
            throw new DataException("Schema " + id + " is not in Avro");
        }
        // Optional fields have their defaults from this property, and sinks would write them instead of a null.
        String text = written.schema().toString().replace("\"connect.default\":", "\"ignored.default\":");
        var schema = new org.apache.avro.Schema.Parser(NameValidator.NO_VALIDATION)
                .setValidateDefaults(false)
                .parse(text);
        return new GenericDatumReader<>(schema, schema, new GenericData());
    }
}
