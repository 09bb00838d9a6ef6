package io.splashdam.schemas.client;

import io.splashdam.schemas.format.ParsedSchema;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The registry of tests, for URLs that begin with {@code mock://}. It has no subjects, and an id is a hash of its schema,
 * so the tests of one JVM share it without affecting each other.
 */
public enum MemoryRegistry implements Registry {
    INSTANCE;

    private static final Map<Integer, SchemaFiles> SCHEMAS = new ConcurrentHashMap<>();

    @Override
    public ParsedSchema schema(int id) {
        SchemaFiles found = SCHEMAS.get(id);
        if (found == null) {
            throw new RegistryRefusal(404, "Schema " + id + " not found");
        }
        return found.parse();
    }

    @Override
    public int id(String subject, SchemaFiles schema, boolean registers, boolean registersImports) {
        int id = schema.toString().hashCode() >>> 2;
        while (!SCHEMAS.computeIfAbsent(id, any -> schema).equals(schema)) {
            id++;
        }
        return id;
    }
}
