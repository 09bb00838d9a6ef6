package io.splashdam.streams.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.ExpectedField;
import io.splashdam.streams.engine.metrics.SerdeMeter;
import io.splashdam.streams.engine.serde.CheckedJson;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.CodecSerde;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.JsonClass;
import io.splashdam.streams.engine.serde.TimeReader;
import io.splashdam.streams.engine.values.Jackson2;
import io.splashdam.streams.engine.values.JsonDoubts;
import io.splashdam.streams.engine.values.JsonFactories;
import io.splashdam.streams.engine.values.KeyDecimals;
import io.splashdam.streams.engine.values.Kotlin;
import io.splashdam.streams.engine.values.SealedJson;
import io.splashdam.streams.engine.values.SealedTypes;
import io.splashdam.streams.engine.values.ValueModules;
import java.lang.constant.ClassDesc;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.databind.util.ClassUtil;

/** Implements {@link JsonSerde} for the engine. Thread-safe. */
final class JsonCodec<T> implements CodecSerde<T> {
    private final Class<T> type;
    private final ObjectMapper mapper;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final boolean isOfKeys;

    /** True for stored keys. A function in this field would change the fingerprints of pipelines, which ignore flags. */
    private final boolean normalizesDecimals;

    /** The codec of inputs and outputs, which may copy the bytes of this one. It is this codec, unless this one is for state. */
    private final JsonCodec<T> ofTopics;

    /**
     * Is {@link #reader} with Jackson's faster parser for doubles. Null with a mapper of the application. The fingerprints of
     * pipelines depend on this field.
     */
    private final @Nullable ObjectReader quickReader;

    /** Null until it is needed. Several threads may compute it, with equal results. */
    private @Nullable RoundTrip roundTrip;

    /** Null until it is needed. */
    private @Nullable JsonCodec<T> ofKeys;

    /** Is {@link #ofState} without its checks. Null until it is needed. */
    private @Nullable JsonCodec<T> unchecked;

    /** Null until it is needed. */
    private volatile @Nullable Codec<T> ofState;

    // These are null until they are needed, and for a class that is not plain. Fingerprints ignore them, as they are
    // not final.
    private volatile @Nullable PlainRecordReader plainReader;
    private volatile @Nullable PlainRecordWriter plainWriter;

    JsonCodec(Class<T> type, ObjectMapper mapper, boolean hasDefaultRules, boolean isOfKeys) {
        Jackson2.refuseIn(type);
        this.ofTopics = this;
        this.normalizesDecimals = false;
        this.isOfKeys = isOfKeys;
        this.type = type;
        this.mapper = mapper;
        this.reader = hasDefaultRules
                ? mapper.readerFor(type).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                : mapper.readerFor(type);
        this.writer = isOfKeys ? SortingGenerator.configure(mapper.writerFor(type)) : mapper.writerFor(type);
        this.quickReader = hasDefaultRules ? reader.with(StreamReadFeature.USE_FAST_DOUBLE_PARSER) : null;
        this.roundTrip = hasDefaultRules ? null : RoundTrip.never("it has a mapper of the application");
    }

    /** Creates the codec of state. In values, a primitive field that the class has gained is 0. In keys, 7.50 is 7.5. */
    private JsonCodec(JsonCodec<T> ofTopics) {
        this.ofTopics = ofTopics;
        this.isOfKeys = ofTopics.isOfKeys;
        this.normalizesDecimals = isOfKeys;
        this.type = ofTopics.type;
        this.mapper = ofTopics.mapper;
        this.writer = ofTopics.writer;
        this.reader = isOfKeys
                ? ofTopics.reader
                : ofTopics.reader.without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
        this.quickReader = isOfKeys || ofTopics.quickReader == null
                ? ofTopics.quickReader
                : ofTopics.quickReader.without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
        this.roundTrip = isOfKeys ? null : ofTopics.roundTrip;
    }

    static JsonFactory newFactory() {
        return JsonFactories.builder().build();
    }

    /** Adds the modules that keep the order of sets and the classes of elements, and that convert the classes of Kotlin. */
    static JsonMapper.Builder withValueModules(JsonMapper.Builder builder) {
        return builder.addModules(ValueModules.create());
    }

    /**
     * Adds the rules that only the default mapper has. Its readers check for trailing text instead, because the
     * deserializer of a field, such as that of a value class of Kotlin, may call the mapper in the middle of the JSON.
     */
    static ObjectMapper asDefault(JsonMapper.Builder builder) {
        return builder.disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .addModule(SealedJson.module(generator -> generator instanceof SortingGenerator))
                .build();
    }

    /** Returns true for a parameter of a data class of Kotlin that has a default value. */
    static boolean hasDefaultValue(Class<?> owner, SettableBeanProperty field) {
        return field instanceof CreatorProperty && !field.isRequired() && Kotlin.isDataClass(owner);
    }

    @Override
    public Codec<T> forState() {
        Codec<T> known = ofTopics.ofState;
        return known != null ? known : ofTopics.createForState();
    }

    @Override
    public Codec<T> format() {
        return ofTopics;
    }

    @Override
    public Codec<T> forInput() {
        return ofTopics;
    }

    @Override
    public Codec<T> forOutput() {
        return ofTopics;
    }

    @Override
    public Codec<T> forResults() {
        return isOfKeys ? ofTopics.createUnchecked() : ofTopics;
    }

    /** A mapper of the application decides by itself how it writes decimals. */
    private synchronized JsonCodec<T> createUnchecked() {
        if (unchecked == null) {
            unchecked = isOfKeys && quickReader == null ? this : new JsonCodec<>(this);
        }
        return unchecked;
    }

    /** Synchronized, because the engine compares codecs. A mapper of the application is trusted, as any other serde is. */
    private synchronized Codec<T> createForState() {
        if (ofState == null) {
            JsonDoubts doubts =
                    quickReader == null ? null : new JsonDoubts(type, mapper, JacksonAnnotations::mayLoseValues);
            JsonCodec<T> stored = createUnchecked();
            ofState = doubts == null || doubts.isAlwaysPreserved()
                    ? stored
                    : new CheckedJson<>(stored, type, doubts, isOfKeys);
        }
        return ofState;
    }

    @Override
    public JsonCodec<T> forKeys() {
        return ofTopics.createForKeys();
    }

    private synchronized JsonCodec<T> createForKeys() {
        if (ofKeys == null) {
            ofKeys = isOfKeys ? this : new JsonCodec<>(type, mapper, quickReader != null, true);
        }
        return ofKeys;
    }

    @Override
    public void serialize(T value, ByteSink into) {
        SerdeMeter meter = SerdeMeter.enter();
        try {
            if (!writePlain(value, into)) {
                byte[] bytes =
                        isOfKeys ? SortingGenerator.write(writer, value, decimals()) : writer.writeValueAsBytes(value);
                into.write(bytes, 0, bytes.length);
            }
        } catch (JacksonException e) {
            throw new SerializationException("A " + type.getName() + " cannot be written as JSON: " + reason(e), e);
        } finally {
            meter.exit();
        }
    }

    private UnaryOperator<BigDecimal> decimals() {
        return normalizesDecimals ? KeyDecimals::normalize : UnaryOperator.identity();
    }

    /** Returns false if Jackson has to write the value. Any other declared type than its class can change its JSON. */
    private boolean writePlain(T value, ByteSink into) {
        if (quickReader == null || !(value instanceof Record)) {
            return false;
        }
        PlainRecordWriter plain = type == value.getClass()
                ? plainWriter()
                : type == Object.class ? PlainRecordWriter.of(value.getClass()) : null;
        return plain != null && plain.write(value, decimals(), into);
    }

    private @Nullable PlainRecordWriter plainWriter() {
        if (plainWriter == null && PlainRecordWriter.of(type) instanceof PlainRecordWriter found) {
            plainWriter = found;
        }
        return plainWriter;
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        SerdeMeter meter = SerdeMeter.enter();
        try {
            T plain = readPlain(bytes, at, length);
            return plain != null ? plain : read(quickReader != null ? quickReader : reader, bytes, at, length);
        } finally {
            meter.exit();
        }
    }

    /** Returns null if Jackson has to read the JSON, or to explain a failure. */
    private @Nullable T readPlain(byte[] bytes, int at, int length) {
        PlainRecordReader plain = plainReader();
        try {
            return plain == null || (isOfKeys && plain.hasDoubles()) ? null : type.cast(plain.read(bytes, at, length));
        } catch (RuntimeException e) {
            return null;
        }
    }

    private @Nullable PlainRecordReader plainReader() {
        if (plainReader == null
                && quickReader != null
                && PlainRecordReader.of(type) instanceof PlainRecordReader found) {
            plainReader = found;
        }
        return plainReader;
    }

    @Override
    public @Nullable T deserializeAhead(byte[] bytes, int at, int length) {
        PlainRecordReader plain = isOfKeys ? null : plainReader();
        return plain == null || plain.runsUserCode() ? null : readPlain(bytes, at, length);
    }

    @Override
    public @Nullable TimeReader timeReader(ClassDesc owner, String accessor) {
        PlainRecordReader plain = isOfKeys ? null : plainReader();
        if (plain == null || plain.runsUserCode() || !owner.descriptorString().equals(type.descriptorString())) {
            return null;
        }
        int component = plain.indexOfInstant(accessor);
        return component < 0
                ? null
                : (bytes, at, length) -> toTimestamp(plain.readInstant(bytes, at, length, component));
    }

    private static long toTimestamp(@Nullable Instant time) {
        return time == null || time.getEpochSecond() < 0 || time.getEpochSecond() >= Long.MAX_VALUE / 1_000
                ? TimeReader.UNKNOWN
                : time.toEpochMilli();
    }

    @Override
    public void expectUnambiguousNumbers(byte[] bytes, int at, int length) {
        read(reader.withAttribute(ExactScalars.UNKNOWN_LOCALE, true), bytes, at, length);
    }

    private T read(ObjectReader chosen, byte[] bytes, int at, int length) {
        try {
            return parse(chosen, bytes, at, length);
        } catch (JacksonException e) {
            String path = path(e, treeOf(bytes, at, length));
            if (e instanceof MismatchedInputException mismatch
                    && e.getOriginalMessage().contains("FAIL_ON_NULL_FOR_PRIMITIVES")) {
                // Jackson's exception is left out, because it recommends a setting that would read the value as 0.
                throw unreadable(path + noValue(mismatch.getTargetType()), null);
            }
            throw unreadable(path + ExactScalars.describe(e) + Kotlin.advice(type), e);
        }
    }

    private T parse(ObjectReader chosen, byte[] bytes, int at, int length) {
        if (!isOfKeys) {
            return chosen.readValue(bytes, at, length);
        }
        if (quickReader != null && ColumnTexts.isPlainKey(type, bytes, at, length)) {
            return chosen.readValue(StringNode.valueOf(new String(bytes, at, length, StandardCharsets.UTF_8)));
        }
        try (var parser = new ExactDoubles(chosen.createParser(bytes, at, length))) {
            return chosen.readValue(parser);
        }
    }

    /** Kafka Connect's JsonConverter writes some tombstones as the text {@code null}. */
    @Override
    public boolean mayBeNull(byte[] bytes, int at, int length) {
        return length > 1 && (Character.isWhitespace(bytes[at]) || (bytes[at] == 'n' && bytes[at + 1] == 'u'));
    }

    @Override
    public boolean readsJson() {
        return true;
    }

    @Override
    public List<ExpectedField> expectedFields(byte[] bytes, int at, int length) {
        List<ExpectedField> fields = new ArrayList<>();
        CheckedFields.Listener listener = (owner, field, isPresent, unknown) ->
                fields.add(new ExpectedField(owner, field.name(), field.isOptional(), isPresent, unknown));
        try {
            parse(reader.withAttribute(CheckedFields.Listener.class, listener), bytes, at, length);
            return fields;
        } catch (RuntimeException e) {
            // The operator that needs the value reports the failure.
            return List.of();
        }
    }

    @Override
    public boolean hasFixedFields() {
        PlainRecordReader plain = plainReader();
        return plain != null && plain.isFlat();
    }

    @Override
    public boolean writesEqualRecordsAlike() {
        return true;
    }

    @Override
    public @Nullable String whyConverted() {
        return roundTrip().obstacle();
    }

    @Override
    public boolean canKeep(Object value) {
        return roundTrip().test().test(value);
    }

    @Override
    public boolean canKeepAll(Class<?> of) {
        return of == type && whyConverted() == null && RoundTrip.dependsOnlyOnSize(of);
    }

    @Override
    public int maxKeptBytes(Class<?> of) {
        return RoundTrip.maxBytes(of);
    }

    private RoundTrip roundTrip() {
        RoundTrip known = roundTrip;
        if (known == null) {
            known = RoundTrip.of(type, JsonSerde.DEFAULT_MAPPER, decimals());
            roundTrip = known;
        }
        return known;
    }

    /** Returns Jackson's message with the path of the field. */
    private static String reason(JacksonException failure) {
        return path(failure, MissingNode.getInstance()) + failure.getOriginalMessage();
    }

    private static String noValue(@Nullable Class<?> target) {
        Class<?> wrapper = target != null && target.isPrimitive() ? ClassUtil.wrapperType(target) : Integer.class;
        return "a primitive field is empty or null; use a class such as " + wrapper.getSimpleName()
                + " if it is optional";
    }

    private JsonNode treeOf(byte[] bytes, int at, int length) {
        try {
            return reader.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(bytes, at, length);
        } catch (RuntimeException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the path of a failure with the names that the fields have in the input. */
    private static String path(JacksonException failure, JsonNode input) {
        StringBuilder path = new StringBuilder();
        JsonNode node = input;
        for (JacksonException.Reference step : failure.getPath()) {
            String name = step.getPropertyName() == null ? null : FieldNames.spellingIn(node, step.getPropertyName());
            path.append('/').append(name != null ? name : step.getIndex());
            node = name != null ? node.path(name) : node.path(step.getIndex());
        }
        return path.isEmpty() ? "" : "at " + path + ": ";
    }

    private SerializationException unreadable(@Nullable String reason, @Nullable JacksonException cause) {
        return new SerializationException(type.getName() + " cannot be read: " + reason, cause);
    }

    @Override
    public Map<String, String> fields() {
        try {
            return Map.of(
                    "", fields(mapper.constructType(type), new HashSet<>()).strip());
        } catch (RuntimeException e) {
            // A class that cannot be written is in no key.
            return Map.of();
        }
    }

    /** Returns a text such as {@code (city, shop (id integer))}. Definitions of stores contain it, so it must not change. */
    private String fields(JavaType of, Set<JavaType> seen) {
        Class<?> raw = of.isPrimitive() ? ClassUtil.wrapperType(of.getRawClass()) : of.getRawClass();
        if (Number.class.isAssignableFrom(raw)) {
            return raw == Double.class || raw == Float.class || raw == BigDecimal.class ? " decimal" : " integer";
        } else if (of.getContentType() != null && raw != Optional.class) {
            return fields(of.getContentType(), seen);
        }
        var text = new StringJoiner(", ", " (", ")").setEmptyValue("");
        if (seen.add(of)) {
            var serializer = mapper._serializationContext().findValueSerializer(of);
            for (var all = serializer.properties(); all.hasNext(); ) {
                var field = all.next();
                text.add(field.getName() + fields(field.getType(), seen));
            }
        }
        return text.toString();
    }

    /** Returns a text with the full name of the class, which is the same in every run. */
    @Override
    public String name() {
        return "JSON of " + type.getName();
    }

    @Override
    public JsonClass jsonClass() {
        return new JsonClass(type, mapper);
    }

    @Override
    public boolean readsOwnType() {
        return Codecs.isConcrete(type) || (quickReader != null && SealedTypes.isSealed(type));
    }
}
