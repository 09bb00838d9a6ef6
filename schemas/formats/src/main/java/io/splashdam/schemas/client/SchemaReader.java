package io.splashdam.schemas.client;

import io.splashdam.schemas.format.ParsedSchema;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Decodes records of unknown formats for commands and consoles. It does not repeat a failed lookup for each record. */
public final class SchemaReader {
    /** How long the results of lookups are kept. This also limits their number. */
    private static final long MEMORY_NS = 5_000_000_000L;

    private final RegistryClient client;
    private final Set<Use> uses = ConcurrentHashMap.newKeySet();
    private final Map<Object, Object> recent = new ConcurrentHashMap<>();
    private volatile long clearedNs = System.nanoTime();

    private record Use(String subject, int id) {}

    public SchemaReader(RegistryClient client) {
        this.client = client;
    }

    /** Returns a reader for web pages, whose requests fail within seconds. */
    public static SchemaReader withoutRetries(Map<String, ?> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(RegistryClient.TIMEOUT, 0);
        return new SchemaReader(new RegistryClient(all, away -> false));
    }

    public RegistryClient client() {
        return client;
    }

    /**
     * Returns one line of JSON for bytes in the {@link WireFormat}, or null for a number. Eight bytes are a number unless their subject
     * exists, or their topic has had a record of another size with their id.
     *
     * @param subject {@code TOPIC-key} or {@code TOPIC-value}; null if the bytes cannot be a number
     */
    public @Nullable String toJson(byte[] bytes, @Nullable String subject) {
        int id = WireFormat.id(bytes);
        if (subject != null
                && bytes.length == Long.BYTES
                && !uses.contains(new Use(subject, id))
                && !lookUp(subject, () -> hasSubject(subject))) {
            return null;
        }
        String json = lookUp(id, () -> client.schema(id)).toJson(WireFormat.payload(bytes));
        if (subject != null && bytes.length != Long.BYTES) {
            uses.add(new Use(subject, id));
        }
        return json;
    }

    private boolean hasSubject(String subject) {
        String path = "/subjects" + RegistryClient.segment(subject) + "/versions";
        return !client.find("GET", path, null).isMissingNode();
    }

    @SuppressWarnings("unchecked")
    private <T> T lookUp(Object key, Supplier<T> request) {
        Object result = System.nanoTime() - clearedNs < MEMORY_NS ? recent.get(key) : null;
        if (result == null) {
            try {
                result = request.get();
            } catch (KafkaException e) {
                result = e;
            }
            if (System.nanoTime() - clearedNs >= MEMORY_NS) {
                recent.clear();
                clearedNs = System.nanoTime();
            }
            // The client keeps the schemas, within its limit.
            if (!(result instanceof ParsedSchema)) {
                recent.put(key, result);
            }
        }
        if (result instanceof KafkaException failure) {
            throw failure;
        }
        return (T) result;
    }
}
