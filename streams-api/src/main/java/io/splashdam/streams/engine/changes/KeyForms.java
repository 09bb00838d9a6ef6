package io.splashdam.streams.engine.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.streams.engine.changes.ClassShapes.Kind;
import io.splashdam.streams.engine.changes.ClassShapes.Member;
import io.splashdam.streams.engine.changes.ClassShapes.Shape;
import io.splashdam.streams.engine.dsl.TaggedCodec;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.JsonClass;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a stored key still has the bytes that {@code JsonSerde} or {@code withTypes} writes for it. Otherwise its
 * entry would never be found again. The definition of a store lists the forms that its keys can contain: decimals and enum constants.
 * The keys are only read if that list is absent, or has a form that is gone. Used by one thread.
 */
final class KeyForms {
    /** Stands for decimals without trailing zeros. */
    private static final String DECIMAL = "BigDecimal";

    private static final int MAX_SHOWN_CHARACTERS = 100;

    private final Codec<?> codec;
    private final int windowBytes;
    private final Set<String> forms = new TreeSet<>();

    private KeyForms(Codec<?> codec, int windowBytes, Map<String, Class<?>> classes) {
        this.codec = codec.forKeys().forState();
        this.windowBytes = windowBytes;
        ClassShapes shapes = new PresentClasses(classes, StoreClasses.defaultMapper()).shapes();
        Stream.concat(
                        shapes.roots().values().stream(),
                        shapes.classes().values().stream().flatMap(List::stream).map(Member::shape))
                .forEach(shape -> add(shape, shapes));
        if (codec instanceof TaggedCodec) {
            // A decimal needs no declaration.
            forms.add(DECIMAL);
        }
    }

    /** Returns null for other serdes, for a mapper of the application, and for keys without such forms. */
    static @Nullable KeyForms of(@Nullable Serde<?> keys) {
        if (keys == null) {
            return null;
        }
        Codec<?> codec = Codecs.withoutWindow(Codecs.forStore(keys, "")).format();
        if (codec instanceof TaggedCodec tagged) {
            return new KeyForms(codec, Codecs.windowBytes(keys), tagged.classesByTag());
        }
        JsonClass json = codec.jsonClass();
        if (json == null || !json.mapper().equals(StoreClasses.defaultMapper())) {
            return null;
        }
        var found = new KeyForms(codec, Codecs.windowBytes(keys), Map.of("", json.type()));
        return found.forms.isEmpty() ? null : found;
    }

    private void add(Shape shape, ClassShapes shapes) {
        shape.components().forEach(component -> add(component, shapes));
        if (shape.kind() == Kind.ENUM) {
            shapes.membersOf(shape).forEach(constant -> forms.add(shape.label() + "." + constant.name()));
        }
        // The content of a class with its own format is unknown.
        if (shape.kind() == Kind.CUSTOM
                || (shape.kind() == Kind.SCALAR && shape.name().equals(DECIMAL))) {
            forms.add(DECIMAL);
        }
    }

    /** Returns the value of {@link StoreDefinition#KEY_FORMS}. */
    String text() {
        return String.join(",", forms);
    }

    boolean hasConstants() {
        return forms.stream().anyMatch(form -> !form.equals(DECIMAL));
    }

    /** Returns what the keys of an earlier definition may contain that is no longer written, in words. */
    List<String> lostSince(StoreDefinition before) {
        String recorded = before.get(StoreDefinition.KEY_FORMS);
        if (recorded.isEmpty()) {
            return forms.contains(DECIMAL) ? List.of("decimals with trailing zeros") : List.of();
        }
        // A name may contain a comma, so both lists are split.
        Set<String> lost = new TreeSet<>(List.of(recorded.split(",")));
        lost.removeAll(Set.copyOf(List.of(text().split(","))));
        return List.copyOf(lost);
    }

    /** Returns true if an earlier definition proves that all of its keys are still written alike. */
    boolean includeThoseOf(StoreDefinition before) {
        return !before.get(StoreDefinition.KEY_FORMS).isEmpty()
                && lostSince(before).isEmpty();
    }

    /** Returns the reason why the entry of a stored key would not be found, or null if it would. */
    @Nullable
    String change(ByteBuffer stored) {
        if (stored.remaining() <= windowBytes) {
            return null;
        }
        byte[] key = new byte[stored.remaining() - windowBytes];
        stored.get(stored.position(), key);
        try {
            byte[] written = rewrite(codec, key);
            return Arrays.equals(key, written)
                    ? null
                    : "the stored key " + shown(key) + " is now written as " + shown(written);
        } catch (RuntimeException e) {
            return "the stored key " + shown(key) + " cannot be read";
        }
    }

    private static <T> byte[] rewrite(Codec<T> codec, byte[] key) {
        T read = codec.deserialize(key, 0, key.length);
        return read == null ? key : SerdeMismatch.bytes(codec, read);
    }

    /** Leaves out the bytes that begin a tag, and the lengths of parts. */
    private static String shown(byte[] key) {
        String text = new String(key, UTF_8).replaceAll("\\uFFFDkey of |[\\p{Cntrl}\\uFFFD]", "");
        return text.length() > MAX_SHOWN_CHARACTERS ? text.substring(0, MAX_SHOWN_CHARACTERS) + "…" : text;
    }
}
