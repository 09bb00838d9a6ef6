package io.splashdam.streams.engine.dsl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.StoredRow;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.CodecSerde;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.WindowSize;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Converts all {@link DeclaredTypes} (ADR 150). It writes a tag with the name of the class, and then the bytes of that
 * class's usual serde. Strings and output topics have no tag. docs/internals/formats.md has the layout. Thread-safe.
 */
public final class TaggedCodec implements CodecSerde<Object> {
    private final DeclaredTypes types;
    private final boolean isKey;
    private final byte[] tagStart;

    /** Is this codec if it writes no tags. */
    private final TaggedCodec forOutput;

    private final Map<Class<?>, Form> forms = new ConcurrentHashMap<>();

    /** @param parts null unless the class is a record */
    private record Form(Codec<Object> plain, @Nullable Composite parts, boolean isOpen) {}

    private TaggedCodec(DeclaredTypes types, boolean isKey, String tagStart) {
        this.types = types;
        this.isKey = isKey;
        this.tagStart = tagStart.getBytes(ISO_8859_1);
        this.forOutput = tagStart.isEmpty() ? this : new TaggedCodec(types, isKey, "");
    }

    static Serde<Object> serde(DeclaredTypes types, boolean isKey) {
        var codec = new TaggedCodec(types, isKey, isKey ? PartitionHash.KEY_TAG : "\377");
        return Codecs.sides(codec.serializer(), codec.deserializer());
    }

    /** Returns the declared records and enums as their tags name them, or null if the serde is another one. */
    public static @Nullable String typesOf(@Nullable Serde<?> serde) {
        Codec<?> codec = serde == null ? null : Codecs.withoutWindow(Codecs.forStore(serde, ""));
        return codec instanceof TaggedCodec tagged ? tagged.types.namesOfRecords() : null;
    }

    @Override
    public void serialize(Object value, ByteSink into) {
        if (value instanceof String text) {
            StandardCodecs.STRING.serialize(text, into);
        } else if (tagStart.length > 0) {
            writeTagged(value, classOf(value), into);
        } else if (value instanceof Windowed<?> key) {
            boolean isSession = key.window() instanceof SessionWindow;
            Codec<?> windowed = isSession ? Codecs.sessionWindowed(this) : Codecs.timeWindowed(this, WindowSize.of(1));
            SerdeMismatch.write(windowed, key, into);
        } else if (value instanceof Ranked<?, ?> row && row.key() instanceof Windowed<?> key) {
            // A whole ranking is also written without the windows of its rows.
            serialize(new Ranked<>(row.rank(), key.key(), row.value()), into);
        } else {
            plain(value).serialize(value, into);
        }
    }

    private void writeTagged(Object value, Class<?> type, ByteSink into) {
        Composite composite = type.isRecord() && form(type).isOpen ? form(type).parts : Composite.of(value, isKey);
        byte[] name = (composite == null || type.isRecord() ? types.nameOf(type) : composite.name()).getBytes(UTF_8);
        into.write(tagStart, 0, tagStart.length);
        into.write(name, 0, name.length);
        into.writeByte(':');
        if (composite == null) {
            form(type).plain.serialize(value, into);
            return;
        }
        List<byte[]> parts = new ArrayList<>();
        composite.split().apply(value).forEach(part -> parts.add(serializer().serialize("", part)));
        if (isKey && (value instanceof Set || value instanceof Map)) {
            parts.sort(Arrays::compare);
        }
        parts.forEach(part -> StoredRow.writeSized(part, into));
    }

    @Override
    public Object deserialize(byte[] bytes, int at, int length) {
        if (length == 0 || bytes[at] != tagStart[0]) {
            return StandardCodecs.STRING.deserialize(bytes, at, length);
        }
        ByteBuffer rest = ByteBuffer.wrap(bytes, at + tagStart.length, length - tagStart.length);
        int nameBytes = 0;
        while (rest.get() != ':') {
            nameBytes++;
        }
        String name = new String(bytes, at + tagStart.length, nameBytes, UTF_8);
        Composite composite = Composite.BY_NAME.get(name);
        if (composite == null) {
            Form form = form(types.classOf(name));
            composite = form.parts;
            // The bytes decide, because a new component can make a record open. A length begins below any JSON.
            if (composite == null || bytes[rest.position()] >= ' ') {
                return form.plain.deserialize(bytes, rest.position(), rest.remaining());
            }
        }
        List<Object> parts = new ArrayList<>();
        while (rest.hasRemaining()) {
            parts.add(deserializer().deserialize("", StoredRow.readSized(rest)));
        }
        return composite.join().apply(parts);
    }

    /** Returns the codec that writes an object's class without a tag. */
    public Codec<Object> plain(Object value) {
        return form(classOf(value)).plain;
    }

    private static Class<?> classOf(Object value) {
        return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    }

    // A form only gets objects of its class.
    @SuppressWarnings("unchecked")
    private Form form(Class<?> type) {
        return forms.computeIfAbsent(type, any -> {
            Serde<?> serde = Objects.requireNonNull(Consumed.of(type).valueSerde());
            var plain = (Codec<Object>) Codecs.forStore(serde, "");
            Composite parts = type.isRecord() ? Composite.ofRecord(type.getName(), type) : null;
            return new Form(isKey ? plain.forKeys() : plain, parts, DeclaredTypes.isOpen(type, new HashSet<>()));
        });
    }

    @Override
    public Codec<Object> forOutput() {
        return forOutput;
    }

    @Override
    public @Nullable String whyConverted() {
        return null;
    }

    @Override
    public boolean canKeep(Object value) {
        return types.contains(value.getClass()) && plain(value).canKeep(value);
    }

    @Override
    public boolean readsOwnType() {
        return true;
    }

    /** Returns the classes that the application has declared, and those in them. */
    public List<Class<?>> declaredClasses() {
        return types.declared().toList();
    }

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = new HashMap<>();
        types.declared()
                .forEach(type ->
                        form(type).plain.fields().values().forEach(text -> fields.put(types.nameOf(type), text)));
        return fields;
    }

    @Override
    public String name() {
        return "declared types";
    }
}
