package io.splashdam.perf.nexmark;

/** An event of the auction site. Prices are in cents. The field {@code extra} pads an event to its average size. */
sealed interface Event {
    /** Returns the key of the record: the id of a person or an auction. A bid has the key of its auction. */
    long key();

    long timestampMs();

    /** A person has registered. */
    record Person(
            long id,
            String name,
            String email,
            String creditCard,
            String city,
            String state,
            long timestampMs,
            String extra)
            implements Event {
        @Override
        public long key() {
            return id;
        }
    }

    /** A person has opened an auction. */
    record Auction(
            long id,
            String item,
            String description,
            long initialBid,
            long reserve,
            long timestampMs,
            long expiresMs,
            long seller,
            long category,
            String extra)
            implements Event {
        @Override
        public long key() {
            return id;
        }
    }

    /** A person has made a bid. Its auction may have expired, or may not have been opened yet. */
    record Bid(long auction, long bidder, long price, long timestampMs, String extra) implements Event {
        @Override
        public long key() {
            return auction;
        }
    }
}
