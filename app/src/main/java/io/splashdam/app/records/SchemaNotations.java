package io.splashdam.app.records;

import io.splashdam.app.registry.RegistryOptions;
import io.splashdam.schemas.client.RecordJson;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.RegistryRefusal;
import io.splashdam.schemas.client.RegistryUnavailableException;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.Notation;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Prints keys and values that have the id of a schema as JSON. The registry is looked for when the first of them
 * appears. Used by the command's thread.
 */
final class SchemaNotations {
    private static final int TIMEOUT_MS = 15_000;
    private static final int MAX_UNKNOWN_IDS = 100_000;

    private final RegistryOptions options;
    private final ConnectOptions connect;
    private final PrintStream err;
    private final Map<String, Boolean> subjects = new HashMap<>();
    private final Set<Integer> unknownIds = new HashSet<>();
    private @Nullable RegistryClient registry;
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
     * @param subject must exist for eight bytes to be decoded, because they may be a number; null if they are none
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
    RegistryClient registry() {
        if (!hasSearched) {
            hasSearched = true;
            try {
                registry = options.find(connect, TIMEOUT_MS);
            } catch (CommandFailure e) {
                if (options.isGiven(connect)) {
                    throw e;
                }
                err.println("records with schemas are printed as bytes: " + e.line());
            }
        }
        return registry;
    }

    private byte @Nullable [] decode(byte[] bytes, @Nullable String subject) {
        RegistryClient client =
                WireFormat.mayHaveId(bytes) && !unknownIds.contains(WireFormat.id(bytes)) ? registry() : null;
        try {
            if (client == null || (bytes.length == Long.BYTES && subject != null && !exists(client, subject))) {
                return null;
            }
            return new RecordJson(client).toJson(bytes).getBytes(StandardCharsets.UTF_8);
        } catch (RegistryUnavailableException e) {
            if (options.isGiven(connect)) {
                throw RegistryOptions.failure(e);
            }
            registry = null;
            err.println("records with schemas are printed as bytes: " + e.getMessage());
        } catch (SerializationException e) {
            if (e instanceof RegistryRefusal && unknownIds.size() < MAX_UNKNOWN_IDS) {
                unknownIds.add(WireFormat.id(bytes));
            }
            if (!hasWarned) {
                hasWarned = true;
                err.println("some records begin like those with a schema, but are printed as bytes: " + e.getMessage());
            }
        }
        return null;
    }

    private boolean exists(RegistryClient client, String subject) {
        return subjects.computeIfAbsent(
                subject,
                any -> !client.find("GET", "/subjects" + RegistryClient.segment(subject) + "/versions", null)
                        .isMissingNode());
    }
}
