package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.values.Difference;
import io.splashdam.streams.engine.values.JsonDoubts;
import io.splashdam.streams.engine.values.JsonDoubts.Doubt;
import io.splashdam.streams.engine.values.LostValue;
import java.util.Map;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON to stores and repartition topics, and refuses an object that would behave differently after it has been
 * read (docs/internals/design/serialization.md). Thread-safe.
 */
public record CheckedJson<T>(CodecSerde<T> json, Class<T> type, JsonDoubts doubts, boolean isKey)
        implements CodecSerde<T> {
    @Override
    public void serialize(T value, ByteSink into) {
        try {
            write(value, doubt(value), into);
        } catch (LostValue e) {
            String otherRemedy = isKey ? "" : ", or store it with StreamsBuilder.withTypes instead of a JsonSerde";
            throw new SerdeMismatch(e.describe(value) + otherRemedy);
        }
    }

    /** Returns null if the JSON preserves the object, or if the object has another type, which the codec reports. */
    public @Nullable Doubt doubt(T value) {
        return type.isInstance(value) ? doubts.find(value) : null;
    }

    /**
     * Appends the JSON of an object.
     *
     * @param doubt the result of {@link #doubt}
     * @throws LostValue if the JSON does not preserve the object. Nothing has then been appended
     */
    public void write(T value, @Nullable Doubt doubt, ByteSink into) {
        if (doubt == null) {
            json.serialize(value, into);
            return;
        }
        var written = new ByteSink(128);
        Difference.expectNone(value, copy(value, written, doubt.path()), isKey);
        into.write(written.array(), 0, written.size());
    }

    private T copy(T value, ByteSink written, String path) {
        try {
            json.serialize(value, written);
            return json.deserialize(written.array(), 0, written.size());
        } catch (SerializationException e) {
            throw new LostValue("Jackson fails (" + e.getMessage()
                            + "); use only classes and fields that Jackson writes and reads")
                    .below(path);
        }
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        return json.deserialize(bytes, at, length);
    }

    @Override
    public boolean mayBeNull(byte[] bytes, int at, int length) {
        return json.mayBeNull(bytes, at, length);
    }

    @Override
    public Codec<T> format() {
        return json.format();
    }

    @Override
    public Codec<T> forInput() {
        return json.forInput();
    }

    @Override
    public Codec<T> forKeys() {
        return json.forKeys().forState();
    }

    @Override
    public Codec<T> forOutput() {
        return json.forOutput();
    }

    @Override
    public Codec<T> forResults() {
        return json.forResults();
    }

    @Override
    public Map<String, String> fields() {
        return json.fields();
    }

    @Override
    public String name() {
        return json.name();
    }

    @Override
    public @Nullable String whyConverted() {
        return json.whyConverted();
    }

    @Override
    public boolean writesEqualRecordsAlike() {
        return json.writesEqualRecordsAlike();
    }

    @Override
    public boolean canKeep(Object value) {
        return json.canKeep(value);
    }

    @Override
    public boolean canKeepAll(Class<?> of) {
        return json.canKeepAll(of);
    }

    @Override
    public int maxKeptBytes(Class<?> of) {
        return json.maxKeptBytes(of);
    }

    @Override
    public @Nullable JsonClass jsonClass() {
        return json.jsonClass();
    }

    @Override
    public boolean readsJson() {
        return json.readsJson();
    }

    @Override
    public boolean readsOwnType() {
        return json.readsOwnType();
    }
}
