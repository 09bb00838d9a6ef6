package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;

/** Verifies that JSON is read with the values that were written, or refused. */
class JsonSerdeTest {
    record Sum(String place, long total) {}

    record Renamed(
            @JsonAlias("place") String region,
            @JsonAlias("total") long amount) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Tolerant(String place, long total) {}

    record Tree(String name, List<Tree> children, Sum sum, JsonNode extra, Map<String, Object> rest) {}

    record Times(Instant at, OffsetDateTime offset, ZonedDateTime zoned, ZoneId zone, Map<LocalDate, Duration> days) {}

    record Formatted(
            @JsonFormat(shape = JsonFormat.Shape.NUMBER) LocalDate day) {}

    record Kinds(Boolean flag, DayOfWeek day, Instant at) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Computed(String name, String note) {
        public boolean isValid() {
            return true;
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
    interface Shape {}

    record Circle(int radius, String colour) implements Shape {}

    static final class Bean {
        public int count;

        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        public int rare;

        @JsonIgnore
        public int cached;
    }

    static final class Flat {
        public String name = "";

        @JsonUnwrapped
        public Bean bean = new Bean();
    }

    record Ring(int size) {}

    record Square(int size) {}

    record Mixed(
            @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Set<Record> shapes,
            Map<Locale, List<String>> texts,
            Set<String> names) {}

    @Test
    void keysInAnyOrderHaveTheSameBytesAndAreReadBack() {
        var keys = JsonSerde.of(Mixed.class).forKeys();
        List<String> texts = List.of("\\", "\",", "\\\"]", "{", "", "é😀");
        Set<String> written = new HashSet<>();
        var random = new Random(1);
        for (int i = 0; i < 50; i++) {
            Map<Locale, List<String>> map = new LinkedHashMap<>();
            shuffled(List.of(Locale.US, Locale.ITALY), random).forEach(locale -> map.put(locale, texts));
            var key = new Mixed(shuffled(List.of(new Ring(1), new Square(1)), random), map, shuffled(texts, random));
            byte[] bytes = keys.serializer().serialize("t", key);

            assertThat(keys.deserializer().deserialize("t", bytes)).isEqualTo(key);
            written.add(new String(bytes, UTF_8));
        }
        assertThat(written).hasSize(1);
    }

    private static <T> Set<T> shuffled(List<T> elements, Random random) {
        List<T> copy = new ArrayList<>(elements);
        Collections.shuffle(copy, random);
        return new LinkedHashSet<>(copy);
    }

    @Test
    void listOfUnwrappedSetsKeepsItsOrderInAKey() {
        var mapper = JsonSerde.newMapper()
                .rebuild()
                .enable(SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED)
                .build();
        var keys = JsonSerde.of(Object.class, mapper).forKeys().serializer();

        assertThat(keys.serialize("t", List.of(Set.of(9), Set.of(1))))
                .asString(UTF_8)
                .isEqualTo("[9,1]");
    }

    @Test
    void numberInAKeyIsNotRounded() {
        for (Class<?> type : List.of(JsonNode.class, Object.class, double[].class)) {
            var keys = JsonSerde.of(type).forKeys().deserializer();

            assertThatThrownBy(() -> keys.deserialize("t", "[12345678901234567.10]".getBytes(UTF_8)))
                    .hasMessageContainingAll("12345678901234567.10", "BigDecimal");
            assertThatThrownBy(() -> keys.deserialize("t", "[1] 2".getBytes(UTF_8)))
                    .hasMessageContaining("Trailing");
            assertThat(keys.deserialize("t", "[0.10, -0.0, 7, 1e23, 0.30000000000000004]".getBytes(UTF_8)))
                    .isNotNull();
        }
    }

    record Tags(Set<Set<String>> sets, Map<String, Integer> map, List<String> list) {}

    @Test
    void mapsAndSetsAreSortedOnlyInKeys() {
        byte[] json = "{'sets':[['z'],['b','a']],'map':{'b':1,'a':2},'list':['b','a']}"
                .replace('\'', '"')
                .getBytes(UTF_8);
        JsonSerde<Tags> serde = JsonSerde.of(Tags.class);
        Tags tags = serde.deserializer().deserialize("t", json);

        assertThat(new String(serde.forKeys().serializer().serialize("t", tags), UTF_8).replace('"', '\''))
                .isEqualTo("{'sets':[['a','b'],['z']],'map':{'a':2,'b':1},'list':['b','a']}");
        assertThat(serde.serializer().serialize("t", tags)).asString(UTF_8).contains("{\"b\":1,\"a\":2}");
    }

    @Test
    void timesAreIsoTextWithTheirZones() {
        // This local time occurs twice.
        ZonedDateTime zoned = ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Paris]");
        Times times = new Times(
                Instant.ofEpochSecond(1, 5),
                zoned.toOffsetDateTime(),
                zoned,
                zoned.getZone(),
                Map.of(zoned.toLocalDate(), Duration.ofMinutes(90)));

        assertThat(write(Times.class, times))
                .isEqualTo("{'at':'1970-01-01T00:00:01.000000005Z','offset':'2026-10-25T02:30:00+01:00',"
                        + "'zoned':'2026-10-25T02:30:00+01:00[Europe/Paris]','zone':'Europe/Paris',"
                        + "'days':{'2026-10-25':'PT1H30M'}}");
        assertThat(read(Times.class, write(Times.class, times))).isEqualTo(times);
        assertThatThrownBy(() -> write(Formatted.class, new Formatted(LocalDate.EPOCH)))
                .hasMessageContaining("a numeric shape requires");
    }

    @Test
    void aFieldMayBeUnknownOrMissing() {
        assertThat(read(Sum.class, "{'x':{'total':[1]},'place':'a','y':[{}],'total':2}"))
                .isEqualTo(new Sum("a", 2));
        assertThat(read(Sum.class, "{'total':2}").place()).isNull();
        assertThat(read(Sum.class, "{'town':'a','total':2}").place()).isNull();
        assertThat(read(Shape.class, "{'color':'red','type':'circle','radius':1}"))
                .extracting("colour")
                .isNull();
        assertThat(read(Tolerant.class, "{'x':1,'total':2}").place()).isNull();
    }

    @Test
    void aMissingPrimitiveIsRefusedUntilItHasAnAlias() {
        refused(Sum.class, "{'place':'a','sum':2}", "the primitive field total is missing");
        refused(Tolerant.class, "{'place':'a','sum':2}", "the primitive field total is missing");

        refused(Bean.class, "{'number':2,'rare':1}", "the primitive field count is missing");
        refused(Tree.class, "{'children':[{'sum':{'place':'a'}}]}", "at /children/0/sum: the primitive field total");
        refused(Shape.class, "{'type':'circle'}", "the primitive field radius is missing");

        assertThat(read(Renamed.class, "{'place':'a','total':2}")).isEqualTo(new Renamed("a", 2));
    }

    record Flattened(@JsonUnwrapped Sum sum) {}

    @Test
    void aMissingPrimitiveOfAnUnwrappedRecordIsRefused() {
        refused(Flattened.class, "{'place':'a'}", "a primitive field is empty or null");
    }

    @Test
    void valuesThatWouldChangeAreRefused() {
        refused(Sum.class, "{'place':'a','total':2.5}", "at /total");
        refused(Sum.class, "{'place':'a','total':null}", "at /total: a primitive field is empty or null");
        refused(
                Sum.class,
                "{'place':'a','total':''}",
                "at /total: a primitive field is empty or null; use a class such as Long");
        refused(Bean.class, "{'count':''}", "use a class such as Integer");
        refused(Sum.class, "{'total':1,'total':2,'place':'a'}", "the field total occurs twice");
        refused(Sum.class, "{'place':'a','total':2}{'place':'b','total':3}", "Trailing token");
        refused(Kinds.class, "{'flag':2}", "at /flag");
        refused(Kinds.class, "{'day':2}", "at /day");
        refused(Kinds.class, "{'at':1767225600000}", "declare a number as long");
        refused(Kinds.class, "{'at':'2026-01-01T00:00:00'}", "has no zone");
        refused(Kinds.class, "{'at':'yesterday'}", "expected ISO 8601 text");
    }

    static final class Hidden {
        long sum;
        public long count;
        transient long cached;

        public double getAverage() {
            return sum / (double) count;
        }
    }

    static final class Accessors {
        private boolean isActive;
        private long sum;

        public boolean isActive() {
            return isActive;
        }

        public void setActive(boolean isOn) {
            isActive = isOn;
        }

        public long getSum() {
            return sum;
        }
    }

    @Test
    void aFieldThatWouldNotBeWrittenIsRefused() {
        assertThatThrownBy(() -> write(Hidden.class, new Hidden()))
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining("the fields [sum] of Hidden would be lost");
        assertThat(write(Accessors.class, read(Accessors.class, "{'active':true,'sum':2}")))
                .contains("'active':true", "'sum':2");
    }

    @Test
    void whatWasWrittenCanBeRead() {
        String tree = "{'name':'a','children':[{'name':'b','children':[],'sum':null,'extra':[{'name':1}],'rest':null}],"
                + "'sum':{'place':null,'total':1},'extra':{'name':{}},'rest':{'name':[{'sum':1}]}}";

        assertThat(write(Tree.class, read(Tree.class, tree))).isEqualTo(tree);
        assertThat(read(Computed.class, "{'name':'a','valid':true}").name()).isEqualTo("a");
        assertThat(read(Shape.class, "{'radius':1,'type':'circle','colour':'red'}"))
                .isEqualTo(new Circle(1, "red"));
        assertThat(read(Bean.class, write(Bean.class, new Bean())).rare).isZero();
        assertThat(read(Flat.class, "{'name':'a','count':3}").bean.count).isEqualTo(3);
    }

    record Sparse(Optional<Long> count, Optional<List<Shape>> shapes, List<Optional<Shape>> each) {}

    @Test
    void optionalIsItsContentOrNull() {
        var circle = new Circle(1, "red");
        var full = new Sparse(
                Optional.of(1L), Optional.of(List.of(circle)), List.of(Optional.of(circle), Optional.empty()));
        var empty = new Sparse(Optional.empty(), Optional.empty(), List.of());

        assertThat(read(Sparse.class, write(Sparse.class, full))).isEqualTo(full);
        assertThat(write(Sparse.class, empty)).isEqualTo("{'count':null,'shapes':null,'each':[]}");
        assertThat(read(Sparse.class, write(Sparse.class, empty))).isEqualTo(empty);
        assertThat(read(Sparse.class, "{'each':[]}")).isEqualTo(empty);
        refused(Sparse.class, "{'count':1.5}", "count");
    }

    static final class Note {
        public Optional<String> author;
        public Optional<String> language = Optional.of("en");
        private Optional<String> title;

        public Optional<String> getTitle() {
            return title;
        }

        public void setTitle(Optional<String> title) {
            this.title = title;
        }
    }

    @Test
    void missingOptionalOfAClassIsEmptyUnlessItHasAnInitialValue() {
        assertThat(read(Note.class, "{}"))
                .extracting(note -> note.author, note -> note.language, Note::getTitle)
                .containsExactly(Optional.empty(), Optional.of("en"), Optional.empty());
        assertThat(read(Note.class, "{'title':'a'}").getTitle()).contains("a");
    }

    record Cells(Long count, Instant at, DayOfWeek day, Optional<Instant> until) {}

    @Test
    void emptyCellsOfACsvFileAreNull() {
        assertThat(read(Cells.class, "{'count':'','at':'','day':'','until':''}"))
                .isEqualTo(new Cells(null, null, null, Optional.empty()));
    }

    private static void refused(Class<?> type, String json, String reason) {
        assertThatThrownBy(() -> read(type, json))
                .isInstanceOf(SerializationException.class)
                .hasMessageContainingAll(type.getName(), reason);
    }

    private static <T> T read(Class<T> type, String json) {
        return JsonSerde.of(type)
                .deserializer()
                .deserialize("t", json.replace('\'', '"').getBytes(UTF_8));
    }

    private static <T> String write(Class<T> type, T value) {
        return new String(JsonSerde.of(type).serializer().serialize("t", value), UTF_8).replace('"', '\'');
    }
}
