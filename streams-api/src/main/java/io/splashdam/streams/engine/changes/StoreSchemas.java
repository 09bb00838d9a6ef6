package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.serde.RegistrySerde;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Compares the schema of a store's keys or values with all schemas that its entries may have. The definition of the
 * store lists their ids. Each schema is a separate entry of {@link StoreDefinitions}, so that no record grows with them.
 *
 * @param side {@link StoreDefinition#KEYS} or {@link StoreDefinition#VALUES}
 */
record StoreSchemas(String side, RegistrySerde serde) {
    private static final String TEXT = "schema";

    /** Returns nothing if the serde has no fixed schema. */
    static Stream<StoreSchemas> of(String side, @Nullable Serde<?> serde) {
        RegistrySerde found = RegistrySerde.of(serde);
        return found == null || found.storedSchema().isEmpty()
                ? Stream.empty()
                : Stream.of(new StoreSchemas(side, found));
    }

    boolean isOfKeys() {
        return side.equals(StoreDefinition.KEYS);
    }

    /** Returns the key of the entry with the present schema. */
    String id() {
        return StoreDefinitions.SCHEMA
                + UUID.nameUUIDFromBytes(serde.storedSchema().getBytes(StandardCharsets.UTF_8));
    }

    StoreDefinition entry() {
        return new StoreDefinition(Map.of(TEXT, serde.storedSchema()));
    }

    /** Returns the change in words, or nothing if all entries can be used. */
    Stream<String> change(StoreDefinition before, Map<String, StoreDefinition> schemas) {
        String reasons = ids(before)
                .flatMap(id -> reasons(id, schemas).stream())
                .distinct()
                .collect(Collectors.joining(" "));
        return reasons.isEmpty() ? Stream.empty() : Stream.of("schema of " + side + " (" + reasons + ")");
    }

    /** Adds the present schema to the earlier ones. Those that it cannot read have been given up, or have no entries. */
    StoreDefinition record(StoreDefinition now, StoreDefinition before, Map<String, StoreDefinition> schemas) {
        Stream<String> kept = ids(before).filter(id -> reasons(id, schemas).isEmpty());
        return now.with(field(), Stream.concat(kept, Stream.of(id())).distinct().collect(Collectors.joining(",")));
    }

    private List<String> reasons(String id, Map<String, StoreDefinition> schemas) {
        StoreDefinition stored = schemas.get(id);
        return stored == null || id.equals(id()) ? List.of() : serde.whyCannotRead(stored.get(TEXT), isOfKeys());
    }

    private Stream<String> ids(StoreDefinition definition) {
        return Arrays.stream(definition.get(field()).split(",")).filter(id -> !id.isEmpty());
    }

    private String field() {
        return side + ".schemas";
    }
}
