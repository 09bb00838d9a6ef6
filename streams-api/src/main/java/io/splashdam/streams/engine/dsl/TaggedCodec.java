package io.splashdam.streams.engine.dsl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.StoredRow;
import io.splashdam.streams.engine.serde.CheckedJson;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.CodecSerde;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.JsonClass;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.values.JsonDoubts.Doubt;
import io.splashdam.streams.engine.values.LostValue;
import io.splashdam.streams.engine.values.SealedTypes;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Ranked;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.WindowSize;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Converts all {@link DeclaredTypes} (docs/internals/design/serialization.md). It writes a tag with the name of the
 * class, and then the bytes of that class's usual serde. A value that its JSON would not preserve is written field by
 * field. Strings and output topics have no tag. docs/internals/formats.md has the layout. Thread-safe.
 */
public final class TaggedCodec implements CodecSerde<Object> {
    /** An upper bound for a kept object that is no record, such as a number or a time. */
    private static final int MAX_KEPT_SCALAR_BYTES = 2048;

    private final DeclaredTypes types;
    private final Containers containers;
    private final boolean isKey;
    private final byte[] tagStart;

    /** Writes no tags. */
    private final TaggedCodec forOutput;

    /** Is this codec if it writes the keys of a store without tags. */
    private final TaggedCodec forResults;

    private final boolean isOfResults;

    private final Map<Class<?>, Form> forms = new ConcurrentHashMap<>();

    /**
     * @param output also names the class if it belongs to a sealed type
     * @param components null unless the class can be written field by field
     * @param isOpen true if it is always written in this way
     */
    private record Form(
            Codec<Object> plain,
            Codec<Object> output,
            @Nullable Composite components,
            boolean isOpen) {}

    /** @param output the codec without tags, if this one is its {@link #forResults} */
    private TaggedCodec(DeclaredTypes types, boolean isKey, String tagStart, @Nullable TaggedCodec output) {
        this.types = types;
        this.containers = new Containers(types);
        this.isKey = isKey;
        this.tagStart = tagStart.getBytes(ISO_8859_1);
        this.isOfResults = output != null;
        if (output != null) {
            this.forOutput = output;
            this.forResults = this;
        } else if (tagStart.isEmpty()) {
            this.forOutput = this;
            this.forResults = new TaggedCodec(types, isKey, "", this);
        } else {
            this.forOutput = new TaggedCodec(types, isKey, "", null);
            this.forResults = forOutput.forResults;
        }
    }

    static Serde<Object> serde(DeclaredTypes types, boolean isKey) {
        var codec = new TaggedCodec(types, isKey, isKey ? PartitionHash.KEY_TAG : "\377", null);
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
            writeOrRefuse(value, into);
        } else if (value instanceof Windowed<?> key) {
            boolean isSession = key.window() instanceof SessionWindow;
            Codec<?> windowed = isSession ? Codecs.sessionWindowed(this) : Codecs.timeWindowed(this, WindowSize.of(1));
            SerdeMismatch.write(windowed, key, into);
        } else if (value instanceof Ranked<?, ?> row && row.key() instanceof Windowed<?> key) {
            // A whole ranking is also written without the windows of its rows.
            serialize(new Ranked<>(row.rank(), key.key(), row.value()), into);
        } else {
            form(types.classOfValue(value)).output.serialize(value, into);
        }
    }

    private void writeOrRefuse(Object value, ByteSink into) {
        try {
            writeTagged(value, Object.class, into);
        } catch (LostValue e) {
            throw new SerdeMismatch(e.describe(value));
        } catch (StackOverflowError e) {
            throw new SerdeMismatch(new LostValue("it contains itself, or is nested too deeply; make the field that"
                            + " refers back transient")
                    .describe(value));
        }
    }

    /** @param declared the class that the value must have after it has been read */
    private void writeTagged(Object value, Class<?> declared, ByteSink into) {
        Composite container = containers.of(value, isKey);
        if (container != null) {
            if (!declared.isAssignableFrom(container.readAs())) {
                throw new LostValue("this " + declared.getSimpleName() + " would be read as "
                        + container.readAs().getSimpleName() + "; declare the field as a List, a Set or a Map");
            }
            writeTag(container.name(), into);
            writeComponents(
                    container.split().apply(value), isKey && (value instanceof Set || value instanceof Map), into);
            return;
        }
        Class<?> type = types.classOfValue(value);
        writeTag(types.nameOf(type), into);
        Form form = form(type);
        if (form.isOpen && form.components != null) {
            writeComponents(form.components.split().apply(value), false, into);
        } else if (!isKey && form.components != null) {
            writeJsonOrFields(value, form.plain.forState(), form.components, into);
        } else if (form.plain.forState() instanceof CheckedJson<Object> json) {
            // A key has one form, so that its bytes never change.
            json.write(value, json.doubt(value), into);
        } else {
            form.plain.serialize(value, into);
        }
    }

    /** Tries the form that is more likely to work first. If both fail, the error of the fields has the better remedy. */
    private void writeJsonOrFields(Object value, Codec<Object> json, Composite fields, ByteSink into) {
        Doubt doubt = json instanceof CheckedJson<Object> checked ? checked.doubt(value) : null;
        boolean isJsonFirst = doubt == null || !doubt.isLikelyLost();
        if (isJsonFirst && tryJson(value, json, doubt, into)) {
            return;
        }
        try {
            writeComponents(fields.split().apply(value), false, into);
        } catch (LostValue e) {
            if (isJsonFirst || !tryJson(value, json, doubt, into)) {
                throw e;
            }
        }
    }

    /** Writing fails if a getter throws an exception, for example that of an average without values. */
    private static boolean tryJson(Object value, Codec<Object> json, @Nullable Doubt doubt, ByteSink into) {
        try {
            if (json instanceof CheckedJson<Object> checked) {
                checked.write(value, doubt, into);
            } else {
                json.serialize(value, into);
            }
            return true;
        } catch (LostValue | SerializationException e) {
            return false;
        }
    }

    private void writeTag(String name, ByteSink into) {
        into.write(tagStart, 0, tagStart.length);
        into.writeUtf8(name);
        into.writeByte(':');
    }

    /** Appends nothing if a component cannot be written. */
    private void writeComponents(Collection<?> components, boolean isSorted, ByteSink into) {
        List<byte[]> written = new ArrayList<>();
        int index = 0;
        for (Object component : components) {
            if (component instanceof Composite.Header header) {
                written.add(bytesOf(header.value(), Object.class));
                continue;
            }
            try {
                written.add(
                        component instanceof Composite.Entry entry ? bytesOf(entry) : bytesOf(component, Object.class));
            } catch (LostValue e) {
                throw e.in(String.valueOf(component instanceof Composite.Entry entry ? entry.key() : (Object) index));
            }
            index++;
        }
        if (isSorted) {
            written.sort(Arrays::compare);
        }
        written.forEach(component -> StoredRow.writeSized(component, into));
    }

    private byte[] bytesOf(Composite.Entry entry) {
        var bytes = new ByteSink(64);
        writeTag("list", bytes);
        StoredRow.writeSized(bytesOf(entry.key(), Object.class), bytes);
        StoredRow.writeSized(bytesOf(entry.value(), entry.declared()), bytes);
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    private byte @Nullable [] bytesOf(@Nullable Object component, Class<?> declared) {
        if (component == null) {
            return null;
        }
        var bytes = new ByteSink(64);
        try {
            if (component instanceof String text) {
                StandardCodecs.STRING.serialize(text, bytes);
            } else {
                writeTagged(component, declared, bytes);
            }
        } catch (SerdeMismatch undeclared) {
            throw new LostValue(String.valueOf(undeclared.getMessage()));
        }
        return Arrays.copyOf(bytes.array(), bytes.size());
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
        Composite composite = containers.named(name);
        if (composite == null) {
            Form form = form(types.classOf(name));
            composite = form.components;
            // The bytes decide, because the form depends on the value. A length begins below any JSON.
            if (composite == null || (rest.hasRemaining() && bytes[rest.position()] >= ' ')) {
                return form.plain.forState().deserialize(bytes, rest.position(), rest.remaining());
            }
        }
        List<Object> components = new ArrayList<>();
        while (rest.hasRemaining()) {
            components.add(deserializer().deserialize("", StoredRow.readSized(rest)));
        }
        return composite.join().apply(components);
    }

    /** Returns the codec that writes an object's class without a tag. */
    public Codec<Object> plain(Object value) {
        return form(types.classOfValue(value)).plain;
    }

    private Form form(Class<?> type) {
        Form known = forms.get(type);
        return known != null ? known : forms.computeIfAbsent(type, this::newForm);
    }

    private Form newForm(Class<?> type) {
        Serde<?> serde = serdeOf(type);
        Class<?> sealed = SealedTypes.parentOf(type);
        Codec<Object> plain = codec(serde);
        JsonClass json = plain.jsonClass();
        Composite components = json == null ? null : ObjectFields.of(type, json.mapper());
        // The JSON of a data class has its default values, so only its keys need a fixed form.
        boolean mayBeOpen = components != null && (isKey || type.isRecord());
        return new Form(
                plain,
                sealed == null ? plain : codec(serdeOf(sealed)),
                components,
                mayBeOpen && DeclaredTypes.isOpen(type, new HashSet<>()));
    }

    private static Serde<?> serdeOf(Class<?> type) {
        return Objects.requireNonNull(Consumed.of(type).valueSerde());
    }

    // A form only gets objects of its class.
    @SuppressWarnings("unchecked")
    private Codec<Object> codec(Serde<?> serde) {
        var codec = (Codec<Object>) Codecs.forStore(serde, "");
        if (!isKey) {
            return codec;
        }
        boolean isStored = isOfResults || tagStart.length > 0;
        return isStored ? codec.forKeys().forResults() : codec.forKeys();
    }

    /** Bytes without tags cannot be read, so the key of a replayed letter has to be copied to its next letter. */
    @Override
    public Codec<Object> format() {
        return isOfResults ? forOutput : this;
    }

    @Override
    public Codec<Object> forOutput() {
        return forOutput;
    }

    @Override
    public Codec<Object> forResults() {
        return forResults;
    }

    @Override
    public @Nullable String whyConverted() {
        return null;
    }

    /** The codecs of numbers keep nothing, because they are fast. With a tag, converting a number costs more than keeping it. */
    @Override
    public boolean canKeep(Object value) {
        if (value instanceof String) {
            return StandardCodecs.STRING.canKeep(value);
        }
        boolean isNumber = value instanceof Long || value instanceof Integer || value instanceof Double;
        return isNumber || (types.contains(value.getClass()) && plain(value).canKeep(value));
    }

    @Override
    public boolean isImmutable(Object read) {
        return read instanceof String
                || (types.contains(read.getClass()) && plain(read).isImmutable(read));
    }

    @Override
    public boolean canKeepAll(Class<?> type) {
        return type.isRecord() && types.contains(type) && form(type).plain.canKeepAll(type);
    }

    @Override
    public int maxKeptBytes(Class<?> type) {
        return type.isRecord() ? form(type).plain.maxKeptBytes(type) : MAX_KEPT_SCALAR_BYTES;
    }

    @Override
    public boolean writesEqualRecordsAlike() {
        return true;
    }

    @Override
    public boolean readsOwnType() {
        return true;
    }

    /** Returns the classes that the application has declared, and those in them. */
    public List<Class<?>> declaredClasses() {
        return types.declared().toList();
    }

    /** Returns the {@link #declaredClasses} by the names in their tags. */
    public Map<String, Class<?>> classesByTag() {
        Map<String, Class<?>> classes = new HashMap<>();
        types.declared().forEach(type -> classes.put(types.nameOf(type), type));
        return classes;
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
