package io.splashdam.streams.engine.serde;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;

/** Checks that the codecs that replace serdes write the same bytes as these serdes. */
class CodecsTest {
    private static <T> byte[] written(Codec<T> codec, T value) {
        ByteSink sink = new ByteSink(1);
        codec.serialize(value, sink);
        return Arrays.copyOf(sink.array(), sink.size());
    }

    private static <T> void expectReplaced(Serde<T> serde, Function<Random, T> values) {
        Codec<T> codec = Codecs.forTopic(serde, "t");
        assertThat(codec.usesHeaders()).as("calls %s", serde).isFalse();
        Random random = new Random(3);
        for (int i = 0; i < 200; i++) {
            T value = values.apply(random);
            byte[] bytes = written(codec, value);
            assertThat(bytes).isEqualTo(serde.serializer().serialize("t", value));
            byte[] padded = new byte[bytes.length + 7];
            System.arraycopy(bytes, 0, padded, 3, bytes.length);
            assertThat(codec.deserialize(padded, 3, bytes.length))
                    .isEqualTo(serde.deserializer().deserialize("t", bytes));
        }
    }

    @Test
    void standardSerdesAreReplacedByCodecsWithTheSameBytes() {
        expectReplaced(Serdes.String(), random -> "a".repeat(random.nextInt(40)));
        expectReplaced(Serdes.String(), random -> "a".repeat(random.nextInt(40)) + "\u20ac\ud83d\ude00");
        expectReplaced(Serdes.Long(), Random::nextLong);
        expectReplaced(Serdes.Integer(), Random::nextInt);
        expectReplaced(Serdes.Short(), random -> (short) random.nextInt());
        expectReplaced(Serdes.Double(), Random::nextGaussian);
        expectReplaced(Serdes.Float(), Random::nextFloat);
        expectReplaced(Serdes.Boolean(), Random::nextBoolean);
        expectReplaced(Serdes.UUID(), random -> new UUID(random.nextLong(), random.nextLong()));
        expectReplaced(Serdes.ByteArray(), random -> new byte[] {(byte) random.nextInt()});
        expectReplaced(Serdes.Bytes(), random -> Bytes.wrap(new byte[] {(byte) random.nextInt()}));
    }

    @Test
    void windowedSerdesAreReplacedByCodecsWithTheSameBytes() {
        expectReplaced(
                WindowedSerdes.timeWindowedSerdeFrom(String.class, 10),
                random -> new Windowed<>("k", TimeWindow.ofSize(random.nextInt(1000), 10)));
        expectReplaced(
                WindowedSerdes.sessionWindowedSerdeFrom(Long.class),
                random -> new Windowed<>(random.nextLong(), new SessionWindow(5, 5 + random.nextInt(1000))));
    }

    @Test
    void stringSerdeWithAnotherEncodingIsCalled() {
        Serde<String> serde = Serdes.String();
        serde.configure(Map.of("serializer.encoding", "UTF-16BE", "deserializer.encoding", "UTF-16BE"), false);

        assertThat(written(Codecs.forStore(serde, "t"), "a")).containsExactly(0, 'a');
    }

    @Test
    void subclassOfAStandardSerializerIsCalled() {
        Serializer<String> topicOnly = new StringSerializer() {
            @Override
            public byte[] serialize(String topic, String data) {
                return super.serialize(topic, topic);
            }
        };

        assertThat(written(Codecs.forStore(Codecs.sides(topicOnly, null), "t"), "a"))
                .containsExactly('t');
    }

    @Test
    void serdesWithTheSameBytesHaveEqualCodecs() {
        Codec<Long> codec = Codecs.forTopic(Serdes.Long(), "in");

        assertThat(Codecs.forStore(Serdes.Long(), "store")).isEqualTo(codec);
        assertThat(Codecs.forTopic(Codecs.sides(null, new LongDeserializer()), "out"))
                .isEqualTo(codec);
    }

    /** Stores keep these names on disk. */
    @Test
    void namesOfFormatsDoNotChange() {
        assertThat(Stream.<Serde<?>>of(
                                Serdes.String(),
                                Serdes.UUID(),
                                Serdes.Long(),
                                Serdes.Integer(),
                                Serdes.Short(),
                                Serdes.Double(),
                                Serdes.Float(),
                                Serdes.Boolean(),
                                Serdes.ByteArray(),
                                Serdes.ByteBuffer())
                        .map(Codecs::format))
                .containsExactly(
                        "string", "string", "long", "integer", "short", "double", "float", "boolean", null, null);
    }

    @Test
    void wrongLengthIsNamed() {
        assertThatThrownBy(() -> StandardCodecs.LONG.deserialize(new byte[3], 0, 3))
                .isInstanceOf(SerializationException.class)
                .hasMessage("Expected 8 bytes for a long, but found 3");
    }
}
