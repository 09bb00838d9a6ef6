package io.splashdam.perf.nexmark;

import io.splashdam.perf.nexmark.Event.Auction;
import io.splashdam.perf.nexmark.Event.Person;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;

/**
 * Holds the immutable values that the queries keep in their stores. The final value of an aggregate does not depend on
 * the order in which records of different partitions arrive.
 */
final class Aggregates {
    private Aggregates() {}

    /** An auction with the price of a valid bid. */
    record Sale(long auction, long seller, long category, long expiresMs, long price) {
        static final Serde<Sale> SERDE = Fields.serde(Sale::write, Sale::read);

        static Sale of(Auction auction, long price) {
            return new Sale(auction.id(), auction.seller(), auction.category(), auction.expiresMs(), price);
        }

        Sale higher(Sale other) {
            return other.price > price ? other : this;
        }

        private void write(Fields out) {
            out.put(auction).put(seller).put(category).put(expiresMs).put(price);
        }

        private static Sale read(Fields in) {
            return new Sale(in.number(), in.number(), in.number(), in.number(), in.number());
        }
    }

    /** The sum and the number of prices. */
    record Average(long sum, long count) {
        static final Serde<Average> SERDE = Fields.serde(
                (average, out) -> out.put(average.sum).put(average.count), in -> new Average(in.number(), in.number()));

        Average plus(long price) {
            return new Average(sum + price, count + 1);
        }

        Average minus(long price) {
            return new Average(sum - price, count - 1);
        }

        long value() {
            return count == 0 ? 0 : sum / count;
        }
    }

    /** The sales of a seller that expire last. */
    record LastSales(List<Sale> sales) {
        static final int LIMIT = 10;
        static final Serde<LastSales> SERDE = Fields.serde(LastSales::write, LastSales::read);

        private static final Comparator<Sale> LATEST_FIRST = Comparator.comparingLong(Sale::expiresMs)
                .thenComparingLong(Sale::auction)
                .reversed();

        /** Adds a sale. It replaces an earlier price of the same auction. */
        LastSales with(Sale sale) {
            Stream<Sale> others = sales.stream().filter(other -> other.auction != sale.auction);
            return new LastSales(Stream.concat(others, Stream.of(sale))
                    .sorted(LATEST_FIRST)
                    .limit(LIMIT)
                    .toList());
        }

        long averagePrice() {
            return sales.stream().mapToLong(Sale::price).sum() / sales.size();
        }

        private void write(Fields out) {
            out.put(sales.size());
            sales.forEach(sale -> sale.write(out));
        }

        private static LastSales read(Fields in) {
            List<Sale> sales = new ArrayList<>();
            for (long left = in.number(); left > 0; left--) {
                sales.add(Sale.read(in));
            }
            return new LastSales(sales);
        }
    }

    /** The number of bids for an auction. */
    record BidCount(long auction, long bids) {
        static final Serde<BidCount> SERDE = Fields.serde(
                (count, out) -> out.put(count.auction).put(count.bids), in -> new BidCount(in.number(), in.number()));

        /** Returns the larger count. Of equal counts, it returns that of the older auction. */
        BidCount larger(BidCount other) {
            return other.bids > bids || (other.bids == bids && other.auction < auction) ? other : this;
        }
    }

    /**
     * The events of a person in one window.
     *
     * @param name empty unless the person has registered in this window
     */
    record Activity(String name, boolean hasAuction) {
        static final Serde<Activity> SERDE = Fields.serde(
                (activity, out) -> out.put(activity.name).put(activity.hasAuction ? 1 : 0),
                in -> new Activity(in.text(), in.number() == 1));

        static Activity of(Event event) {
            return event instanceof Person person ? new Activity(person.name(), false) : new Activity("", true);
        }

        Activity merge(Activity other) {
            return new Activity(name.isEmpty() ? other.name : name, hasAuction || other.hasAuction);
        }

        boolean isNewSeller() {
            return hasAuction && !name.isEmpty();
        }
    }
}
