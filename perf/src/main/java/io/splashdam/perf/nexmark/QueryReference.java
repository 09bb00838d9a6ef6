package io.splashdam.perf.nexmark;

import io.splashdam.perf.nexmark.Event.Auction;
import io.splashdam.perf.nexmark.Event.Bid;
import io.splashdam.perf.nexmark.Event.Person;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Computes the final results of a query with plain collections. It shares no logic with {@link QueryTopology}, so that
 * each checks the other.
 */
final class QueryReference {
    private final Events events;
    private final BiConsumer<byte[], byte[]> results;

    /** @param results receives the key and the value of each result once */
    QueryReference(Events events, BiConsumer<byte[], byte[]> results) {
        this.events = events;
        this.results = results;
    }

    void compute(Query query) {
        switch (query) {
            case Q0 -> events.forEach(Bid.class, bid -> emit(bid.auction(), bid));
            case Q1 -> bidsInEuros();
            case Q2 -> selectedPrices();
            case Q3 -> localItems();
            case Q4 -> averageByCategory();
            case Q5 -> hotItems();
            case Q6 -> averageBySeller();
            case Q7 -> highestBids();
            case Q8 -> newSellers();
            case Q11 -> sessions();
        }
    }

    private void bidsInEuros() {
        events.forEach(Bid.class, bid -> {
            long euros = bid.price() * 908 / 1000;
            emit(bid.auction(), new Bid(bid.auction(), bid.bidder(), euros, bid.timestampMs(), bid.extra()));
        });
    }

    private void selectedPrices() {
        events.forEach(Bid.class, bid -> {
            if (bid.auction() % 123 == 0) {
                emit(bid.auction(), bid.price());
            }
        });
    }

    private void localItems() {
        Map<Long, Person> persons = new HashMap<>();
        events.forEach(Person.class, person -> persons.put(person.id(), person));
        events.forEach(Auction.class, auction -> {
            Person seller = persons.get(auction.seller());
            if (auction.category() == 10 && seller != null && seller.state().matches("OR|ID|CA")) {
                emit(auction.id(), String.join(",", seller.name(), seller.city(), seller.state()));
            }
        });
    }

    private record Won(Auction auction, long price) {}

    private Collection<Won> winningBids() {
        Map<Long, Auction> auctions = new HashMap<>();
        events.forEach(Auction.class, auction -> auctions.put(auction.id(), auction));
        Map<Long, Won> won = new HashMap<>();
        events.forEach(Bid.class, bid -> {
            Auction auction = auctions.get(bid.auction());
            if (auction != null
                    && auction.timestampMs() <= bid.timestampMs()
                    && bid.timestampMs() <= auction.expiresMs()) {
                won.merge(auction.id(), new Won(auction, bid.price()), (a, b) -> a.price >= b.price ? a : b);
            }
        });
        return won.values();
    }

    private void averageByCategory() {
        winningBids().stream()
                .collect(Collectors.groupingBy(won -> won.auction.category()))
                .forEach((category, all) -> emit(category, averagePrice(all)));
    }

    private void averageBySeller() {
        winningBids().stream()
                .sorted(Comparator.<Won>comparingLong(won -> won.auction.expiresMs())
                        .thenComparingLong(won -> won.auction.id()))
                .collect(Collectors.groupingBy(won -> won.auction.seller()))
                .forEach((seller, all) ->
                        emit(seller, averagePrice(all.subList(Math.max(0, all.size() - 10), all.size()))));
    }

    private static long averagePrice(List<Won> all) {
        return all.stream().mapToLong(Won::price).sum() / all.size();
    }

    private void hotItems() {
        Map<Long, Map<Long, Long>> countsByWindow = new HashMap<>();
        events.forEach(Bid.class, bid -> {
            long start = bid.timestampMs() - bid.timestampMs() % Query.WINDOW_PERIOD_MS;
            for (; start + Query.WINDOW_MS > bid.timestampMs(); start -= Query.WINDOW_PERIOD_MS) {
                countsByWindow.computeIfAbsent(start, key -> new HashMap<>()).merge(bid.auction(), 1L, Long::sum);
            }
        });
        countsByWindow.forEach((start, counts) -> {
            long most = Collections.max(counts.values());
            counts.values().removeIf(count -> count < most);
            emit(start, Collections.min(counts.keySet()) + "," + most);
        });
    }

    private void highestBids() {
        Map<Long, List<Bid>> highest = new HashMap<>();
        events.forEach(Bid.class, bid -> {
            List<Bid> bids = highest.computeIfAbsent(windowStart(bid), key -> new ArrayList<>());
            bids.removeIf(other -> other.price() < bid.price());
            if (bids.isEmpty() || bids.get(0).price() == bid.price()) {
                bids.add(bid);
            }
        });
        var order = Comparator.comparing(Bid::timestampMs)
                .thenComparing(Bid::auction)
                .thenComparing(Bid::bidder);
        highest.forEach((start, bids) -> {
            Bid bid = Collections.min(bids, order);
            emit(start, bid.auction() + "," + bid.price() + "," + bid.bidder() + "," + bid.timestampMs());
        });
    }

    private void newSellers() {
        Set<String> sellers = new HashSet<>();
        events.forEach(Auction.class, auction -> sellers.add(auction.seller() + "," + windowStart(auction)));
        events.forEach(Person.class, person -> {
            String key = person.id() + "," + windowStart(person);
            if (sellers.contains(key)) {
                emit(key, person.name());
            }
        });
    }

    private void sessions() {
        Map<Long, List<Long>> timesByBidder = new HashMap<>();
        events.forEach(
                Bid.class,
                bid -> timesByBidder
                        .computeIfAbsent(bid.bidder(), key -> new ArrayList<>())
                        .add(bid.timestampMs()));
        timesByBidder.forEach((bidder, times) -> {
            int first = 0;
            for (int next = 1; next <= times.size(); next++) {
                if (next == times.size() || times.get(next) - times.get(next - 1) > Query.SESSION_GAP_MS) {
                    emit(bidder + "," + times.get(first) + "," + times.get(next - 1), (long) (next - first));
                    first = next;
                }
            }
        });
    }

    private static long windowStart(Event event) {
        return event.timestampMs() - event.timestampMs() % Query.WINDOW_MS;
    }

    private void emit(Object key, Object value) {
        results.accept(bytes(key), bytes(value));
    }

    private static byte[] bytes(Object field) {
        if (field instanceof Bid bid) {
            return EventSerdes.BID.serializer().serialize("", bid);
        }
        return field instanceof Long number
                ? ByteBuffer.allocate(Long.BYTES).putLong(number).array()
                : ((String) field).getBytes(StandardCharsets.UTF_8);
    }
}
