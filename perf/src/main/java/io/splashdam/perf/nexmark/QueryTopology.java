package io.splashdam.perf.nexmark;

import io.splashdam.perf.nexmark.Aggregates.Activity;
import io.splashdam.perf.nexmark.Aggregates.Average;
import io.splashdam.perf.nexmark.Aggregates.BidCount;
import io.splashdam.perf.nexmark.Aggregates.LastSales;
import io.splashdam.perf.nexmark.Aggregates.Sale;
import io.splashdam.perf.nexmark.Event.Auction;
import io.splashdam.perf.nexmark.Event.Bid;
import io.splashdam.perf.nexmark.Event.Person;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Builds the topology of a query. All events are in one topic, and every query deserializes all of them. An auction and
 * its bids have the same key, so operators by auction need no repartitioning and see their records in order.
 */
final class QueryTopology {
    /**
     * The grace period of windows after a repartitioning. The tasks before it read a backlog at different speeds, and
     * Kafka Streams has no watermarks. A period shorter than the input would therefore drop records at random.
     */
    static final Duration GRACE = Duration.ofDays(1);

    private static final Serde<Long> ID = Serdes.Long();
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration WINDOW = Duration.ofMillis(Query.WINDOW_MS);
    private static final Set<String> LOCAL_STATES = Set.of("OR", "ID", "CA");

    /** Of bids with the same price, the earliest wins, and then the one with the lowest ids. */
    private static final BinaryOperator<Bid> HIGHER_BID = BinaryOperator.minBy(Comparator.comparingLong(Bid::price)
            .reversed()
            .thenComparingLong(Bid::timestampMs)
            .thenComparingLong(Bid::auction)
            .thenComparingLong(Bid::bidder));

    private final KStream<Long, Event> events;
    private final Duration maxAuction;

    private QueryTopology(KStream<Long, Event> events, Duration maxAuction) {
        this.events = events;
        this.maxAuction = maxAuction;
    }

    /** @param maxAuctionMs the longest duration of an auction in the input */
    static Topology of(Query query, String input, String output, long maxAuctionMs) {
        var builder = new StreamsBuilder();
        var events = builder.stream(input, Consumed.with(ID, EventSerdes.EVENT));
        new QueryTopology(events, Duration.ofMillis(maxAuctionMs)).build(query, output);
        return builder.build();
    }

    private void build(Query query, String output) {
        switch (query) {
            case Q0 -> only(Bid.class).to(output, Produced.with(ID, EventSerdes.BID));
            case Q1 -> bidsInEuros().to(output, Produced.with(ID, EventSerdes.BID));
            case Q2 -> selectedPrices().to(output, Produced.with(ID, ID));
            case Q3 -> localItems().toStream().to(output, Produced.with(ID, TEXT));
            case Q4 -> averageByCategory().to(output, Produced.with(ID, ID));
            case Q5 -> hotItems().to(output, Produced.with(ID, TEXT));
            case Q6 -> averageBySeller().to(output, Produced.with(ID, ID));
            case Q7 -> highestBids().to(output, Produced.with(ID, TEXT));
            case Q8 -> newSellers().to(output, Produced.with(TEXT, TEXT));
            case Q11 -> sessions().to(output, Produced.with(TEXT, ID));
        }
    }

    private <T extends Event> KStream<Long, T> only(Class<T> type) {
        return events.filter((key, event) -> type.isInstance(event)).mapValues(event -> type.cast(event));
    }

    private KStream<Long, Bid> bidsInEuros() {
        return only(Bid.class)
                .mapValues(bid ->
                        new Bid(bid.auction(), bid.bidder(), bid.price() * 908 / 1000, bid.timestampMs(), bid.extra()));
    }

    private KStream<Long, Long> selectedPrices() {
        return only(Bid.class).filter((auction, bid) -> auction % 123 == 0).mapValues(bid -> bid.price());
    }

    /** Joins tables, because the join has no time limit, and a seller may arrive after the auction. */
    private KTable<Long, String> localItems() {
        KTable<Long, Person> sellers = only(Person.class)
                .filter((id, person) -> LOCAL_STATES.contains(person.state()))
                .toTable(Materialized.with(ID, EventSerdes.PERSON));
        return only(Auction.class)
                .filter((id, auction) -> auction.category() == EventGenerator.FIRST_CATEGORY)
                .toTable(Materialized.with(ID, EventSerdes.AUCTION))
                .join(
                        sellers,
                        auction -> auction.seller(),
                        (auction, seller) -> seller.name() + "," + seller.city() + "," + seller.state());
    }

    private KTable<Long, Sale> winningBids() {
        return only(Auction.class)
                .join(
                        only(Bid.class),
                        (auction, bid) -> bid.timestampMs() <= auction.expiresMs()
                                ? List.of(Sale.of(auction, bid.price()))
                                : List.<Sale>of(),
                        JoinWindows.ofTimeDifferenceWithNoGrace(maxAuction).before(Duration.ZERO),
                        StreamJoined.with(ID, EventSerdes.AUCTION, EventSerdes.BID))
                .flatMapValues(sales -> sales)
                .groupByKey(Grouped.with(ID, Sale.SERDE))
                .reduce(Sale::higher);
    }

    private KStream<Long, Long> averageByCategory() {
        return winningBids()
                .groupBy((auction, sale) -> KeyValue.pair(sale.category(), sale.price()), Grouped.with(ID, ID))
                .aggregate(
                        () -> new Average(0, 0),
                        (category, price, average) -> average.plus(price),
                        (category, price, average) -> average.minus(price),
                        Materialized.with(ID, Average.SERDE))
                .toStream()
                .mapValues(average -> average.value());
    }

    private KStream<Long, Long> averageBySeller() {
        return winningBids()
                .toStream()
                .groupBy((auction, sale) -> sale.seller(), Grouped.with(ID, Sale.SERDE))
                .aggregate(
                        () -> new LastSales(List.of()),
                        (seller, sale, last) -> last.with(sale),
                        Materialized.with(ID, LastSales.SERDE))
                .toStream()
                .mapValues(last -> last.averagePrice());
    }

    /** The count of an auction only grows, so the maximum of all its updates is the maximum of the final counts. */
    private KStream<Long, String> hotItems() {
        return only(Bid.class)
                .groupByKey(Grouped.with(ID, EventSerdes.BID))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW).advanceBy(Duration.ofMillis(Query.WINDOW_PERIOD_MS)))
                .count()
                .toStream()
                .map((auction, bids) -> KeyValue.pair(auction.window().start(), new BidCount(auction.key(), bids)))
                .groupByKey(Grouped.with(ID, BidCount.SERDE))
                .reduce(BidCount::larger)
                .toStream()
                .mapValues(count -> count.auction() + "," + count.bids());
    }

    /** Finds the highest bid of each auction first, so that not all bids of a window have to go to one task. */
    private KStream<Long, String> highestBids() {
        return only(Bid.class)
                .groupByKey(Grouped.with(ID, EventSerdes.BID))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW))
                .reduce(HIGHER_BID::apply)
                .toStream()
                .groupBy((auction, bid) -> auction.window().start(), Grouped.with(ID, EventSerdes.BID))
                .reduce(HIGHER_BID::apply)
                .toStream()
                .mapValues(bid -> bid.auction() + "," + bid.price() + "," + bid.bidder() + "," + bid.timestampMs());
    }

    private KStream<String, String> newSellers() {
        return events.filter((key, event) -> !(event instanceof Bid))
                .map((key, event) ->
                        KeyValue.pair(event instanceof Auction auction ? auction.seller() : key, Activity.of(event)))
                .groupByKey(Grouped.with(ID, Activity.SERDE))
                .windowedBy(TimeWindows.ofSizeAndGrace(WINDOW, GRACE))
                .reduce(Activity::merge)
                .toStream()
                .filter((person, activity) -> activity.isNewSeller())
                .map((person, activity) ->
                        KeyValue.pair(person.key() + "," + person.window().start(), activity.name()));
    }

    /** When a session grows, the output contains a null value for its previous bounds. */
    private KStream<String, Long> sessions() {
        return only(Bid.class)
                .map((auction, bid) -> KeyValue.pair(bid.bidder(), auction))
                .groupByKey(Grouped.with(ID, ID))
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(Duration.ofMillis(Query.SESSION_GAP_MS), GRACE))
                .count()
                .toStream((bidder, bids) -> bidder.key() + "," + bidder.window().start() + ","
                        + bidder.window().end());
    }
}
