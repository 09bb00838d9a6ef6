package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.TaggedCodec;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.JsonClass;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * Compares the classes of a store's values with those of all versions whose entries it may have, for {@code JsonSerde} and
 * {@code withTypes}. As with {@link StoreSchemas}, the definition of the store lists the keys of separate entries. The last
 * key belongs to the last run. Used by one thread.
 */
final class StoreClasses {
    private static final String VERSIONS = StoreDefinition.VALUES + ".classes";
    private static final String TEXT = "classes";

    private final ObjectMapper mapper;
    private final PresentClasses present;
    private final String text;

    private StoreClasses(Map<String, Class<?>> byTag, ObjectMapper mapper) {
        this.mapper = mapper;
        this.present = new PresentClasses(byTag, mapper);
        this.text = mapper.valueToTree(present.shapes()).toString();
    }

    /** Returns null for other serdes, and for a mapper of the application, whose rules are unknown. */
    static @Nullable StoreClasses of(@Nullable Serde<?> values) {
        Codec<?> codec = values == null ? null : Codecs.forStore(values, "").format();
        if (codec instanceof TaggedCodec tagged) {
            return tagged.declaredClasses().isEmpty() ? null : new StoreClasses(tagged.classesByTag(), defaultMapper());
        }
        JsonClass json = codec == null ? null : codec.jsonClass();
        return json != null && json.mapper().equals(defaultMapper())
                ? new StoreClasses(Map.of("", json.type()), json.mapper())
                : null;
    }

    static ObjectMapper defaultMapper() {
        return Objects.requireNonNull(
                        Codecs.forStore(JsonSerde.of(Object.class), "").jsonClass())
                .mapper();
    }

    /** Returns the key of the entry with the present classes. */
    String id() {
        return StoreDefinitions.SCHEMA + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    StoreDefinition entry() {
        return new StoreDefinition(Map.of(TEXT, text));
    }

    /**
     * Returns the change in words, or nothing if all entries can be read.
     *
     * @param mayHold tests whether the store may have values with one of some tags
     */
    Stream<String> change(
            StoreDefinition before, Map<String, StoreDefinition> entries, Predicate<Set<String>> mayHold) {
        String reasons = versions(before).stream()
                .flatMap(id -> reasons(id, before, entries).entrySet().stream())
                .filter(ofTag -> ofTag.getKey().isEmpty() || mayHold.test(Set.of(ofTag.getKey())))
                .flatMap(ofTag -> ofTag.getValue().stream())
                .distinct()
                .collect(Collectors.joining(" "));
        return reasons.isEmpty() ? Stream.empty() : Stream.of("classes of values (" + reasons + ")");
    }

    /** Adds the present version to the earlier ones. Those that it cannot read have been given up, or have no entries. */
    StoreDefinition record(StoreDefinition now, StoreDefinition before, Map<String, StoreDefinition> entries) {
        List<String> kept = new ArrayList<>(versions(before));
        kept.removeIf(id -> id.equals(id()) || !reasons(id, before, entries).isEmpty());
        kept.add(id());
        return now.with(VERSIONS, String.join(",", kept));
    }

    /** Returns true if a recorded store may have plain JSON of an earlier version. Values with tags never reach an output as they are. */
    boolean hasOldJson(StoreDefinition recorded) {
        return present.shapes().roots().containsKey("") && versions(recorded).size() > 1;
    }

    private Map<String, List<String>> reasons(String id, StoreDefinition before, Map<String, StoreDefinition> entries) {
        List<String> versions = versions(before);
        String lastId = versions.getLast();
        StoreDefinition earlier = entries.get(id);
        StoreDefinition last = entries.get(lastId);
        return earlier == null || last == null || lastId.equals(id())
                ? Map.of()
                : ClassChange.reasons(parse(earlier), parse(last), present);
    }

    private ClassShapes parse(StoreDefinition entry) {
        try {
            return mapper.readValue(entry.get(TEXT), ClassShapes.class);
        } catch (JacksonException e) {
            throw new IllegalStateException("Expected the classes of a store, but found " + entry.get(TEXT), e);
        }
    }

    private static List<String> versions(StoreDefinition definition) {
        return definition.get(VERSIONS).isEmpty()
                ? List.of()
                : List.of(definition.get(VERSIONS).split(","));
    }
}
