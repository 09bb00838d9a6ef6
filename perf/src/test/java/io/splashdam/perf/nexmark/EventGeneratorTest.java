package io.splashdam.perf.nexmark;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.splashdam.perf.nexmark.Event.Auction;
import io.splashdam.perf.nexmark.Event.Bid;
import io.splashdam.perf.nexmark.Event.Person;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class EventGeneratorTest {
    private static final Events EVENTS = new Events(20_000, 1, Events.STANDARD_PER_SECOND);
    private static final List<Event> ALL = listOf(EVENTS);

    @Test
    void theSeedDeterminesTheEvents() {
        assertThat(listOf(new Events(100, 1, Events.STANDARD_PER_SECOND))).isEqualTo(ALL.subList(0, 100));
        assertThat(listOf(new Events(100, 2, Events.STANDARD_PER_SECOND))).isNotEqualTo(ALL.subList(0, 100));
    }

    @Test
    void theEventsHaveTheStandardProportionsAndRate() {
        assertThat(ALL.stream().collect(groupingBy(Object::getClass, counting())))
                .isEqualTo(Map.of(Person.class, 400L, Auction.class, 1_200L, Bid.class, 18_400L));
        assertThat(ALL).isSortedAccordingTo(Comparator.comparingLong(Event::timestampMs));
        assertThat(ALL.get(10_000).timestampMs() - ALL.get(0).timestampMs()).isEqualTo(1_000);
    }

    @Test
    void hotKeysGetTheirShares() {
        assertThat(share(Bid.class, bid -> bid.auction() % 100 == 0)).isCloseTo(0.5, withinPercentage(5));
        assertThat(share(Bid.class, bid -> bid.bidder() % 100 == 1)).isCloseTo(0.75, withinPercentage(5));
        assertThat(share(Auction.class, auction -> auction.seller() % 100 == 0)).isCloseTo(0.75, withinPercentage(5));
    }

    @Test
    void noAuctionOutlastsTheWindowOfTheJoin() {
        assertThat(share(Auction.class, it -> it.expiresMs() - it.timestampMs() > EVENTS.maxAuctionMs()))
                .isZero();
    }

    @Test
    void eventsSurviveTheirSerdeAndHaveAboutTheStandardSizes() {
        Map.of(Person.class, 200.0, Auction.class, 500.0, Bid.class, 100.0).forEach((type, standardBytes) -> {
            List<Event> events =
                    ALL.stream().filter(type::isInstance).limit(400).toList();
            List<byte[]> values = events.stream()
                    .map(event -> EventSerdes.EVENT.serializer().serialize("", event))
                    .toList();

            assertThat(values.stream().map(EventGeneratorTest::deserialize).toList())
                    .isEqualTo(events);
            assertThat(values.stream().mapToInt(value -> value.length).average().orElseThrow())
                    .isCloseTo(standardBytes, withinPercentage(15));
        });
    }

    private static Event deserialize(byte[] value) {
        return EventSerdes.EVENT.deserializer().deserialize("", value);
    }

    private static <T> double share(Class<T> type, Predicate<T> condition) {
        List<T> events = ALL.stream().filter(type::isInstance).map(type::cast).toList();
        return (double) events.stream().filter(condition).count() / events.size();
    }

    private static List<Event> listOf(Events events) {
        List<Event> list = new ArrayList<>();
        events.forEach(list::add);
        return list;
    }
}
