package io.splashdam.streams.engine.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.splashdam.streams.engine.changes.StoreDefinition;
import io.splashdam.streams.engine.migration.Changelog.Entry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts the tags of five classes of {@code java.time}, which format 2 has named like declared classes: {@code MonthDay} instead
 * of {@code monthday}. A tag is not hashed and keeps its length, so partitions and enclosing lists stay as they are. Immutable.
 */
final class FormerTimeTags {
    /** The JSON of these classes is a text. That of a user's class with the same name is an object, unless it is an enum. */
    private static final Pattern TAG =
            Pattern.compile("(\377(?:key of )?)(ZoneId|ZoneOffset|OffsetTime|MonthDay|Period)(?=:\")");

    /** The names of the user's records and enums. */
    private final Set<String> declared;

    FormerTimeTags(Collection<StoreDefinition> stores) {
        this.declared = stores.stream()
                .flatMap(store -> List.of(store.get("types").split(",")).stream())
                .collect(Collectors.toSet());
    }

    static boolean mayOccurIn(StoreDefinition store) {
        return store.get(StoreDefinition.KEYS).contains("declared types")
                || store.get(StoreDefinition.VALUES).contains("declared types");
    }

    /**
     * Appends the present form of the entries with such tags, and holds them on the heap meanwhile. A repetition finds only the
     * entries that are still to be converted.
     */
    void convert(Changelog changelog) {
        Map<ByteBuffer, Entry> withTags = new LinkedHashMap<>();
        changelog.forEach(entry -> {
            byte[] value = entry.value();
            withTags.remove(ByteBuffer.wrap(entry.key()));
            if (value != null && (changes(entry.key()) || changes(value))) {
                withTags.put(ByteBuffer.wrap(entry.key()), entry);
            }
        });
        for (Entry former : withTags.values()) {
            byte[] value = convert(Objects.requireNonNull(former.value()));
            changelog.append(
                    new Entry(former.timestampMs(), former.key(), null, List.of()),
                    new Entry(former.timestampMs(), convert(former.key()), value, former.headers()));
        }
        changelog.transaction().commit();
    }

    private boolean changes(byte[] bytes) {
        return !Arrays.equals(convert(bytes), bytes);
    }

    private byte[] convert(byte[] bytes) {
        return TAG.matcher(new String(bytes, ISO_8859_1))
                .replaceAll(tag -> declared.contains(tag.group(2))
                        ? "$0"
                        : "$1" + tag.group(2).toLowerCase(Locale.ROOT))
                .getBytes(ISO_8859_1);
    }
}
