package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A serde of the application that writes one form unites the forms of its producers (docs/internals/order.md#where-keys-are). */
class UnstableKeysIT {
    private Rig rig;

    @BeforeEach
    void writeOneForm(@TempDir Path temp) throws Exception {
        rig = new Rig(temp);
        rig.client.createTopic("tags", 3, Map.of());
        write("web eu");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void keysWhoseHashCodeFailsAreCounted() throws Exception {
        record Tags(String text) {
            @Override
            public int hashCode() {
                throw new UnsupportedOperationException();
            }
        }
        Serde<Tags> keys = Serdes.serdeFrom(
                (topic, tags) -> tags.text().getBytes(UTF_8), (topic, bytes) -> new Tags(new String(bytes, UTF_8)));
        write("web eu");

        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> builder.stream("tags", Consumed.with(keys, Serdes.String()))
                        .groupByKey()
                        .count()
                        .toStream()
                        .map((tags, count) -> KeyValue.pair("all", count.toString()))
                        .to("out")));

        assertThat(rig.lines.values("out")).endsWith("2");
    }

    @Test
    void equalKeysInTwoOrdersOfAnInputHaveOneCount() throws Exception {
        write("eu web");

        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.stream(
                                "tags", Consumed.with(sets(TreeSet::new, LinkedHashSet::new), Serdes.String()))
                        .groupByKey()
                        .count(Materialized.as("counts")));

        Rig.catchUp(app);
        assertThat(app.<Set<String>, Long>store("counts").get(Set.of("eu", "web")))
                .isEqualTo(2);
    }

    @Test
    void serializerThatSortsCountsBothOrdersTogether() throws Exception {
        write("eu web");

        Rig.catchUp(rig.start(Mode.EMBEDDED, builder -> count(builder, sets(TreeSet::new, LinkedHashSet::new))));

        assertThat(rig.lines.values("out")).endsWith("2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void formsOfTwoTopicsMeetOnlyInAJoin(boolean isJoined) throws Exception {
        rig.client.createTopic("others", 3, Map.of());
        rig.lines.writeByKey("others", "eu web", "", 1_000);
        var bySet = Consumed.with(sets(TreeSet::new, LinkedHashSet::new), Serdes.String());

        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
            var tags = builder.stream("tags", bySet).groupByKey().count();
            var others = builder.stream("others", bySet).groupByKey().count();
            var both = isJoined
                    ? tags.join(others, Long::sum).toStream()
                    : tags.toStream().merge(others.toStream());
            both.map((key, count) -> KeyValue.pair("all", count.toString())).to("out");
        });

        Rig.catchUp(app);
        assertThat(rig.lines.values("out")).isEqualTo(isJoined ? List.of("2") : List.of("1", "1"));
    }

    private void write(String tags) {
        rig.lines.writeByKey("tags", tags, tags, 1_000);
    }

    private static void count(StreamsBuilder builder, Serde<Set<String>> keys) {
        builder.<String, String>stream("tags")
                .<Set<String>>groupBy(
                        (key, tags) -> new LinkedHashSet<>(List.of(tags.split(" "))),
                        Grouped.with(keys, Serdes.String()))
                .count()
                .toStream()
                .map((tags, count) -> KeyValue.pair("all", count.toString()))
                .to("out");
    }

    private static Serde<Set<String>> sets(
            Function<Collection<String>, Set<String>> written, Function<Collection<String>, Set<String>> read) {
        return Serdes.serdeFrom(
                (topic, tags) -> String.join(" ", written.apply(tags)).getBytes(UTF_8),
                (topic, bytes) -> read.apply(List.of(new String(bytes, UTF_8).split(" "))));
    }
}
