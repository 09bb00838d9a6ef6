package io.splashdam.perf.nexmark;

import io.splashdam.perf.nexmark.Event.Auction;
import io.splashdam.perf.nexmark.Event.Bid;
import io.splashdam.perf.nexmark.Event.Person;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates events by the model that Apache Beam and nexmark/nexmark use by default.
 *
 * <ul>
 *   <li>Of 50 events, 1 is a person, 3 are auctions and 46 are bids. Their average sizes are 200, 500 and 100 bytes.
 *   <li>Half of the bids are for the hot auction, and the others for one of the latest 100 auctions.
 *   <li>Three quarters of the sellers and bidders are the hot ones, and the others are among the latest 1,000 persons.
 *   <li>The hot auction changes after 100 auctions. The hot seller and the hot bidder change after 100 persons.
 *   <li>An event may refer to one of the next 10 persons or auctions, which do not exist yet.
 * </ul>
 */
final class EventGenerator {
    static final long FIRST_CATEGORY = 10;

    private static final int EVENTS_PER_ROUND = 50;
    private static final int AUCTIONS_PER_ROUND = 3;
    private static final int OPEN_AUCTIONS = 100;

    /** The number of events during which as many auctions begin as are open on average. */
    static final int EVENTS_PER_OPEN_AUCTIONS = OPEN_AUCTIONS * EVENTS_PER_ROUND / AUCTIONS_PER_ROUND;

    private static final long FIRST_ID = 1_000;
    private static final int CATEGORIES = 5;
    private static final int ACTIVE_PERSONS = 1_000;
    private static final int IDS_AHEAD = 10;
    private static final int IDS_PER_HOT_ID = 100;
    private static final int PERSON_BYTES = 200;
    private static final int AUCTION_BYTES = 500;
    private static final int BID_BYTES = 100;
    private static final int LETTERS = 1 << 16;

    private static final List<String> STATES = List.of("AZ", "CA", "ID", "OR", "WA", "WY");
    private static final List<String> CITIES =
            List.of("Tucson", "Fresno", "Oakland", "Nampa", "Salem", "Eugene", "Tacoma", "Spokane", "Casper", "Cody");

    private final Events events;
    private final SplittableRandom random;
    // Texts are parts of this one, which is much faster than a random number for each letter.
    private final String letters;
    private long index;
    private long persons;
    private long auctions;

    EventGenerator(Events events) {
        this.events = events;
        this.random = new SplittableRandom(events.seed());
        this.letters = new String(random.ints(LETTERS, 'a', 'z' + 1).toArray(), 0, LETTERS);
    }

    Event next() {
        long timestampMs = events.timestampMs(index);
        long place = index++ % EVENTS_PER_ROUND;
        if (place == 0) {
            return person(timestampMs);
        }
        return place <= AUCTIONS_PER_ROUND ? auction(timestampMs) : bid(timestampMs);
    }

    private Person person(long timestampMs) {
        String name = text(3, 7) + " " + text(4, 8);
        String email = text(3, 7) + "@" + text(3, 5) + ".com";
        String card = Long.toString(random.nextLong(1_000_000_000_000_000L, 10_000_000_000_000_000L));
        String city = CITIES.get(random.nextInt(CITIES.size()));
        String state = STATES.get(random.nextInt(STATES.size()));
        int bytes = 2 * Long.BYTES + (name + email + card + city + state).length();
        return new Person(
                FIRST_ID + persons++, name, email, card, city, state, timestampMs, padding(PERSON_BYTES - bytes));
    }

    private Auction auction(long timestampMs) {
        String item = text(3, 20);
        String description = text(3, 100);
        long initialBid = price();
        return new Auction(
                FIRST_ID + auctions++,
                item,
                description,
                initialBid,
                initialBid + price(),
                timestampMs,
                timestampMs + 1 + random.nextLong(events.maxAuctionMs()),
                random.nextInt(4) > 0 ? hot(persons) : recent(persons, ACTIVE_PERSONS),
                FIRST_CATEGORY + random.nextInt(CATEGORIES),
                padding(AUCTION_BYTES - 7 * Long.BYTES - item.length() - description.length()));
    }

    private Bid bid(long timestampMs) {
        long auction = random.nextBoolean() ? hot(auctions) : recent(auctions, OPEN_AUCTIONS);
        // The hot bidder is not the hot seller.
        long bidder = random.nextInt(4) > 0 ? hot(persons) + 1 : recent(persons, ACTIVE_PERSONS);
        return new Bid(auction, bidder, price(), timestampMs, padding(BID_BYTES - 4 * Long.BYTES));
    }

    private static long hot(long existing) {
        return FIRST_ID + (existing - 1) / IDS_PER_HOT_ID * IDS_PER_HOT_ID;
    }

    private long recent(long existing, int latest) {
        return FIRST_ID + random.nextLong(Math.max(0, existing - latest), existing + IDS_AHEAD);
    }

    /** Returns a price between one dollar and a million dollars. Its logarithm is distributed uniformly. */
    private long price() {
        return Math.round(100 * StrictMath.pow(10, 6 * random.nextDouble()));
    }

    private String padding(int averageBytes) {
        return text(averageBytes - averageBytes / 5, averageBytes + averageBytes / 5);
    }

    private String text(int minLength, int maxLength) {
        int from = random.nextInt(LETTERS - maxLength);
        return letters.substring(from, from + random.nextInt(minLength, maxLength + 1));
    }
}
