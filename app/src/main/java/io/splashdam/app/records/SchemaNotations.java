package io.splashdam.app.records;

import io.splashdam.app.registry.RegistryOptions;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.RegistryUnavailableException;
import io.splashdam.schemas.client.SchemaReader;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.Notation;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Prints keys and values that have the id of a schema as JSON. The registry is looked for when the first of them
 * appears. Used by the command's thread.
 */
final class SchemaNotations {
    private static final int TIMEOUT_MS = 15_000;

    private final RegistryOptions options;
    private final ConnectOptions connect;
    private final PrintStream err;
    private @Nullable SchemaReader registry;
    private @Nullable String whyNoRegistry;
    private boolean hasSearched;
    private boolean hasWarned;

    SchemaNotations(RegistryOptions options, ConnectOptions connect, PrintStream err) {
        this.options = options;
        this.connect = connect;
        this.err = err;
    }

    /**
     * Returns a notation that uses another one for all bytes that it cannot decode.
     *
     * @param subject tells eight bytes with a schema from a number; null if the bytes cannot be a number
     */
    Notation around(Notation otherwise, @Nullable String subject) {
        return new Notation() {
            @Override
            public byte[] print(byte[] bytes) {
                byte[] json = decode(bytes, subject);
                return json == null ? otherwise.print(bytes) : json;
            }

            @Override
            public Object value(byte[] bytes) {
                byte[] json = decode(bytes, subject);
                return json == null ? otherwise.value(bytes) : ByteFormat.JSON.value(json);
            }
        };
    }

    /** Returns null if there is no registry. */
    @Nullable
    SchemaReader registry() {
        if (!hasSearched) {
            hasSearched = true;
            try {
                RegistryClient client = options.find(connect, TIMEOUT_MS);
                registry = client == null ? null : new SchemaReader(client);
            } catch (CommandFailure e) {
                if (options.isGiven(connect)) {
                    throw e;
                }
                whyNoRegistry = e.line();
            }
        }
        return registry;
    }

    private byte @Nullable [] decode(byte[] bytes, @Nullable String subject) {
        if (!WireFormat.mayHaveId(bytes)) {
            return null;
        }
        try {
            SchemaReader reader = registry();
            String json = reader == null ? null : reader.toJson(bytes, subject);
            if (json != null) {
                return json.getBytes(StandardCharsets.UTF_8);
            }
        } catch (RegistryUnavailableException e) {
            if (options.isGiven(connect)) {
                throw RegistryOptions.failure(e);
            }
            registry = null;
            whyNoRegistry = e.getMessage();
        } catch (SerializationException e) {
            if (!hasWarned) {
                hasWarned = true;
                err.println("some records begin like those with a schema, but are printed as bytes: " + e.getMessage());
            }
        }
        // Eight bytes are more likely a number, whose reader does not care about registries.
        if (whyNoRegistry != null && (subject == null || bytes.length != Long.BYTES)) {
            err.println("records with schemas are printed as bytes: " + whyNoRegistry);
            whyNoRegistry = null;
        }
        return null;
    }
}
