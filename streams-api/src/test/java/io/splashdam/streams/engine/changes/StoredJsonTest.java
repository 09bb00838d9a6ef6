package io.splashdam.streams.engine.changes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.changes.StoredSamples.Sample;
import io.splashdam.streams.engine.dsl.TaggedCodec;
import io.splashdam.streams.engine.dsl.TaggedSerdes;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.values.IdClasses;
import io.splashdam.streams.engine.values.IdDigest;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;

/** Compares all that depends on Jackson with stored-json.txt, which was written with Jackson 2. Its lines must not change. */
class StoredJsonTest {
    private final List<String> lines = new ArrayList<>();

    @Test
    void bytesDefinitionsAndDigestsAreThoseOfEarlierReleases() throws IOException {
        StoredSamples.all().forEach(this::describe);

        try (InputStream stored = getClass().getResourceAsStream("stored-json.txt")) {
            assertThat(lines)
                    .containsExactlyElementsOf(
                            new String(stored.readAllBytes(), UTF_8).lines().toList());
        }
    }

    private void describe(Sample sample) {
        lines.add("# " + sample.type().getSimpleName());
        Object value = sample.value();
        Serde<?> json = JsonSerde.of(sample.type());
        Serde<Object> tagged = TaggedSerdes.ofValues(sample.type());
        Serde<Object> taggedKeys = TaggedSerdes.ofKeys(sample.type());
        addBytes("value", codec(json).forOutput(), value);
        addBytes("stored value", codec(json).forState(), value);
        addBytes("stored key", codec(json).forKeys().forState(), value);
        addBytes("tagged value", codec(tagged), value);
        addBytes("tagged key", codec(taggedKeys), value);
        add("is kept", () -> codec(json).whyConverted() == null);
        add("key fields", () -> new TreeMap<>(codec(taggedKeys).fields()));
        add("types", () -> TaggedCodec.typesOf(taggedKeys));
        add("classes", () -> StoreClasses.of(json).id());
        add("id", () -> digest(value) + " " + IdClasses.of(value, Class::getSimpleName));
    }

    // Each sample has the type of its serde.
    @SuppressWarnings("unchecked")
    private static Codec<Object> codec(Serde<?> serde) {
        return Codecs.forStore((Serde<Object>) serde, "");
    }

    private void addBytes(String label, Codec<Object> codec, Object value) {
        add(label, () -> {
            byte[] bytes = write(codec, value);
            String again = textOrRefusal(() -> text(write(codec, codec.deserialize(bytes, 0, bytes.length))));
            return text(bytes) + (again.equals(text(bytes)) ? "" : " after reading: " + again);
        });
    }

    private static byte[] write(Codec<Object> codec, Object value) {
        var bytes = new ByteSink(64);
        codec.serialize(value, bytes);
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    private void add(String label, Supplier<?> result) {
        lines.add(label + ": " + textOrRefusal(result));
    }

    private static String textOrRefusal(Supplier<?> result) {
        try {
            return String.valueOf(result.get());
        } catch (KafkaException | SerdeMismatch e) {
            return "refused";
        }
    }

    private static String text(byte[] bytes) {
        var text = new StringBuilder();
        new String(bytes, ISO_8859_1)
                .chars()
                .forEach(each -> text.append(each < ' ' || each > '~' ? "%%%02x".formatted(each) : (char) each));
        return text.toString();
    }

    private static String digest(Object id) {
        var keys = JsonSerde.of(Object.class).forKeys().serializer();
        byte[] bytes = new IdDigest(Class::getSimpleName, value -> keys.serialize("", value)).bytesOf(id);
        return HexFormat.of().formatHex(IdDigest.hash(bytes, 0, bytes.length));
    }
}
