package io.splashdam.streams.engine.simulation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;

/** Represents a value of an {@link ItemChain}. All kinds but one reveal if the engine keeps an object instead of its bytes. */
interface Item {
    /** Returns the part that every serde preserves. */
    String text();

    /** Returns the text, and the part that a serde loses or adds. */
    default String all() {
        return text();
    }

    /** Changes the text, and returns true, if this item is mutable. */
    default boolean set(String text) {
        return false;
    }

    enum Kind {
        IMMUTABLE(Plain::new, JsonSerde.of(Plain.class)),
        MUTABLE_COMPONENT(text -> new Listed(new ArrayList<>(List.of(text))), JsonSerde.of(Listed.class)),
        MUTABLE(Bean::new, JsonSerde.of(Bean.class)),
        IGNORED_COMPONENT(Noted::new, JsonSerde.of(Noted.class)),
        NARROWED_NUMBER(text -> new Numbered(text, 1L), JsonSerde.of(Numbered.class)),
        LOSSY_SERDE(Noted::new, Foreign.serde((topic, headers) -> "lost")),
        SERDE_WITH_TOPIC(Noted::new, Foreign.serde((topic, headers) -> topic)),
        SERDE_WITH_HEADERS(Noted::new, Foreign.serde(Foreign::lastHeader));

        private final Function<String, Item> constructor;
        private final Serde<? extends Item> serde;

        Kind(Function<String, Item> constructor, Serde<? extends Item> serde) {
            this.constructor = constructor;
            this.serde = serde;
        }

        /** Returns the kinds in turn. */
        static Kind number(long number) {
            return values()[Math.floorMod(number, values().length)];
        }

        /**
         * Returns true if a store or a repartitioning refuses these items, because their JSON loses a part
         * (docs/internals/design/serialization.md).
         */
        boolean isRefusedAsState() {
            return this == IGNORED_COMPONENT || this == NARROWED_NUMBER;
        }

        Item of(String text) {
            return constructor.apply(text);
        }

        @SuppressWarnings("unchecked")
        Serde<Item> serde() {
            return (Serde<Item>) serde;
        }

        /** Returns the JSON of an input. Two of three have odd spacing, or fields that this kind does not know. */
        String input(String text) {
            String own = new String(serde().serializer().serialize("", of(text)), StandardCharsets.UTF_8);
            return List.of(own, own.replace(":", " :\t") + " ", own.replace("{", "{\"unknown\":[1,{}],"))
                    .get(Values.hash(text, 0, 3));
        }
    }

    record Plain(String text) implements Item {}

    record Listed(List<String> texts) implements Item {
        @Override
        public String text() {
            return texts.get(0);
        }

        @Override
        public boolean set(String text) {
            return texts.set(0, text) != null;
        }
    }

    final class Bean implements Item {
        public String text;

        Bean() {}

        Bean(String text) {
            this.text = text;
        }

        @Override
        public String text() {
            return text;
        }

        @Override
        public boolean set(String changed) {
            text = changed;
            return true;
        }
    }

    record Noted(String text, @JsonIgnore String note) implements Item {
        Noted(String text) {
            this(text, "new");
        }

        @Override
        public String all() {
            return text + ":" + note;
        }
    }

    /** Jackson reads a small {@code Long} as an {@code Integer}. */
    record Numbered(String text, Object number) implements Item {
        @Override
        public String all() {
            return text + ":" + number.getClass().getSimpleName();
        }
    }

    /** A serde of the application. It writes a header, and derives the note of an item from the topic or the headers. */
    record Foreign(BiFunction<String, Headers, String> note) implements Serializer<Item>, Deserializer<Item> {
        private static final Serde<Plain> JSON = JsonSerde.of(Plain.class);

        static Serde<Item> serde(BiFunction<String, Headers, String> note) {
            return Serdes.serdeFrom(new Foreign(note), new Foreign(note));
        }

        /** Ignores the headers in stores, which depend on the caches. */
        static String lastHeader(String topic, Headers headers) {
            Header last = topic.endsWith("-changelog") ? null : headers.lastHeader("text");
            return last == null ? "none" : new String(last.value(), StandardCharsets.UTF_8);
        }

        @Override
        public byte[] serialize(String topic, Headers headers, Item item) {
            if (item != null && !topic.endsWith("-changelog")) {
                headers.add("text", item.text().getBytes(StandardCharsets.UTF_8));
            }
            return serialize(topic, item);
        }

        @Override
        public byte[] serialize(String topic, Item item) {
            return item == null ? null : JSON.serializer().serialize(topic, new Plain(item.text()));
        }

        @Override
        public Item deserialize(String topic, Headers headers, byte[] bytes) {
            Plain plain = JSON.deserializer().deserialize(topic, bytes);
            return plain == null ? null : new Noted(plain.text(), note.apply(topic, headers));
        }

        @Override
        public Item deserialize(String topic, byte[] bytes) {
            return deserialize(topic, new RecordHeaders(), bytes);
        }

        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {}

        @Override
        public void close() {}
    }
}
