package io.splashdam.streams.engine.dsl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.SessionWindow;
import io.splashdam.streams.kstream.internals.TimeWindow;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class TaggedCodecTest {
    enum Size {
        SMALL {},
        LARGE
    }

    sealed interface Event permits Opened, Route {}

    record Opened() implements Event {}

    record Route(String from, long number) implements Event {}

    record Basket(List<Route> routes, Set<Size> sizes, Map<Long, BigDecimal> prices, Instant at) {}

    record History(Event last, Map<Route, Long> counts, int size) {}

    record Pair<A, B>(A first, B second) {}

    interface Later {
        record Route(String from, long number, Object note) {}

        record Pair<A, B>(String note, B second, A first) {}
    }

    private static final Route ROUTE = new Route("a:b", 7);

    private static Codec<Object> codec(boolean isKey, Class<?>... types) {
        return Codecs.forStore(TaggedCodec.serde(new DeclaredTypes(List.of(types)), isKey), "");
    }

    private static Object copy(Object value, Codec<Object> writer, Codec<Object> reader) {
        var bytes = new ByteSink(0);
        bytes.writeByte(1);
        writer.serialize(value, bytes);
        return reader.deserialize(bytes.array(), 1, bytes.size() - 1);
    }

    @Test
    void aSealedClassOfTheJdkDeclaresNoFurtherClasses() {
        record Upload(ByteBuffer content) {}

        assertThat(new DeclaredTypes(List.of(Upload.class)).declared())
                .containsExactlyInAnyOrder(Upload.class, ByteBuffer.class);
    }

    @Test
    void everyValueIsReadAsItWasWrittenWhateverTheOrderOfTheDeclaration() {
        var price = new BigDecimal("1.25");
        List<List<?>> groups = List.of(
                List.of("", "\u00fflong:", 'c', true, 1, 1L, -1L, (short) 1, 1f, Double.NaN, price, new UUID(1, 2)),
                List.of(Instant.ofEpochSecond(1, 2), LocalDate.EPOCH, Size.SMALL, ROUTE, new Opened()),
                List.of(LocalTime.NOON, Month.MAY, Year.of(2026), OffsetDateTime.parse("2026-01-01T00:00+01:00")),
                List.of(Instant.EPOCH.atZone(ZoneId.of("Asia/Tokyo")), new TimeWindow(1, 2), KeyValue.pair(1L, null)),
                List.of(List.of(), Arrays.asList(1, 1L, null), Set.of(ROUTE), Map.of(1L, List.of(Size.LARGE))),
                List.of(new Basket(List.of(ROUTE), Set.of(Size.SMALL), Map.of(1L, price), Instant.EPOCH)),
                List.of(new History(ROUTE, Map.of(ROUTE, 1L), 1), new Pair<>(1L, new Pair<>(ROUTE, null))),
                List.of(new Windowed<>(1L, new TimeWindow(1, 2)), new Windowed<>(ROUTE, new SessionWindow(1, 1))));
        for (boolean isKey : List.of(true, false)) {
            Codec<Object> writer = codec(isKey, Basket.class, History.class, Pair.class);
            Codec<Object> reader = codec(isKey, Pair.class, TaggedCodecTest.class);
            groups.stream()
                    .flatMap(List::stream)
                    .forEach(value -> assertThat(copy(value, writer, reader)).isEqualTo(value));
        }
    }

    @Test
    void aCollectionKeepsItsClassOrIsRefused() {
        Codec<Object> values = codec(false);
        for (Object each : List.of(new HashSet<>(), new TreeSet<>(), new TreeMap<>(), new ArrayDeque<>())) {
            assertThat(copy(each, values, values)).isInstanceOf(each.getClass());
        }
        assertThatThrownBy(() -> copy(new TreeSet<>(Comparator.comparing(String::length)), values, values))
                .hasMessageContaining("the comparator is unknown");
        assertThatThrownBy(() -> copy(new IdentityHashMap<>(), values, values))
                .hasMessageContaining("would lose its class");
    }

    @Test
    void equalKeysHaveEqualBytes() {
        Codec<Object> keys = codec(true, TaggedCodecTest.class);
        Function<Set<Size>, Object> key = sizes -> new Pair<>(sizes, new Basket(null, sizes, null, null));

        assertThat(SerdeMismatch.bytes(keys, key.apply(new LinkedHashSet<>(List.of(Size.LARGE, Size.SMALL)))))
                .isEqualTo(SerdeMismatch.bytes(keys, key.apply(EnumSet.allOf(Size.class))));
    }

    @Test
    @SuppressWarnings("Incomparable") // The map stays empty.
    void keysAndValuesKeepTheirStoredBytes() {
        var basket = new Basket(List.of(ROUTE), new TreeSet<>(Set.of(Size.LARGE)), Map.of(1L, BigDecimal.TEN), null);
        var history = new History(ROUTE, new TreeMap<>(), 1);
        List<Object> keys = List.of(ROUTE, Size.SMALL, basket, history, new Pair<>(EnumSet.allOf(Size.class), null));
        List<Object> values = List.of(new Opened(), history, new Basket(List.of(ROUTE), Set.of(), Map.of(), null));

        // Other hashes would move stored keys to other partitions.
        assertThat(Arrays.hashCode(SerdeMismatch.bytes(codec(true, TaggedCodecTest.class), keys)))
                .isEqualTo(-335091659);
        assertThat(Arrays.hashCode(SerdeMismatch.bytes(codec(false, TaggedCodecTest.class), values)))
                .isEqualTo(2023892531);
    }

    @Test
    void aRecordCanMoveAndGainComponents() {
        assertThat(copy(new Pair<>(1, ROUTE), codec(false, TaggedCodecTest.class), codec(false, Later.class)))
                .isEqualTo(new Later.Pair<>(null, new Later.Route("a:b", 7, null), 1));
    }

    @Test
    void classesWithTheSameSimpleNameAreToldApart() {
        Codec<Object> values = codec(false, Route.class, Later.class);
        Object both = List.of(ROUTE, new Later.Route("a", 1, 2));

        assertThat(copy(both, values, values)).isEqualTo(both);
    }

    @Test
    void noClassIsLoadedByItsName() {
        record Holder(Class<?> type) {}
        for (String tagged : List.of(Route.class.getName() + ":{}", "Class:\"java.io.File\"")) {
            byte[] bytes = ("\377" + tagged).getBytes(StandardCharsets.ISO_8859_1);
            assertThatThrownBy(() -> codec(false, Holder.class).deserialize(bytes, 0, bytes.length))
                    .hasMessageContaining("declare exactly one class of this name");
        }
    }

    @Test
    void onlyNumbersAndImmutableDeclaredRecordsStayObjects() {
        Codec<Object> values = codec(false, Basket.class);

        assertThat(values.whyConverted()).isNull();
        assertThat(List.of(
                        ROUTE,
                        1L,
                        new AtomicLong(),
                        new Opened(),
                        new ArrayList<>(),
                        new Basket(null, null, null, null)))
                .filteredOn(values::canKeep)
                .containsExactly(ROUTE, 1L);
    }
}
