package io.splashdam.schemas.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Gives ids to the schemas that a preview must not register (docs/internals/design/preview.md). Each schema is a file that is named
 * after its id. Thread-safe; one process uses a directory at a time.
 */
public final class DraftSchemas {
    /** A registry counts its ids from 1, so it does not reach this one. */
    private static final int FIRST_ID = 1 << 30;

    /** Each serde has an instance of its own, so all instances share the lock. */
    private static final Object LOCK = new Object();

    private final Path directory;

    DraftSchemas(Path directory) {
        this.directory = directory;
    }

    /** Returns the id of a schema, and adds the schema if necessary. */
    public int add(SchemaFiles schema) {
        synchronized (LOCK) {
            int id = idOrNextFree(schema);
            try {
                Files.createDirectories(directory);
                Files.writeString(fileOf(id), RegistryHttp.JSON.writeValueAsString(schema));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return id;
        }
    }

    /** Returns the id of a schema that has been added. */
    public Optional<Integer> find(SchemaFiles schema) {
        synchronized (LOCK) {
            return Optional.of(idOrNextFree(schema)).filter(id -> Files.exists(fileOf(id)));
        }
    }

    private int idOrNextFree(SchemaFiles schema) {
        int id = FIRST_ID;
        while (!schema(id).orElse(schema).equals(schema)) {
            id++;
        }
        return id;
    }

    Optional<SchemaFiles> schema(int id) {
        synchronized (LOCK) {
            try {
                return Files.exists(fileOf(id))
                        ? Optional.of(RegistryHttp.JSON.readValue(Files.readString(fileOf(id)), SchemaFiles.class))
                        : Optional.empty();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private Path fileOf(int id) {
        return directory.resolve(id + ".json");
    }
}
