package io.splashdam.perf.nexmark;

import io.splashdam.perf.nexmark.Event.Auction;
import io.splashdam.perf.nexmark.Event.Bid;
import io.splashdam.perf.nexmark.Event.Person;
import org.apache.kafka.common.serialization.Serde;

/** Holds the serdes of the events. They are thread-safe. */
final class EventSerdes {
    static final Serde<Person> PERSON = Fields.serde(EventSerdes::writePerson, EventSerdes::readPerson);
    static final Serde<Auction> AUCTION = Fields.serde(EventSerdes::writeAuction, EventSerdes::readAuction);
    static final Serde<Bid> BID = Fields.serde(EventSerdes::writeBid, EventSerdes::readBid);

    /** Writes the type of an event before its fields. */
    static final Serde<Event> EVENT = Fields.serde(EventSerdes::write, EventSerdes::read);

    private static final int PERSON_TYPE = 0;
    private static final int AUCTION_TYPE = 1;
    private static final int BID_TYPE = 2;

    private EventSerdes() {}

    private static void write(Event event, Fields out) {
        if (event instanceof Bid bid) {
            writeBid(bid, out.put(BID_TYPE));
        } else if (event instanceof Auction auction) {
            writeAuction(auction, out.put(AUCTION_TYPE));
        } else {
            writePerson((Person) event, out.put(PERSON_TYPE));
        }
    }

    private static Event read(Fields in) {
        int type = (int) in.number();
        return switch (type) {
            case PERSON_TYPE -> readPerson(in);
            case AUCTION_TYPE -> readAuction(in);
            case BID_TYPE -> readBid(in);
            default -> throw new IllegalStateException("Expected the type of an event, but found " + type);
        };
    }

    private static void writePerson(Person person, Fields out) {
        out.put(person.id()).put(person.name()).put(person.email()).put(person.creditCard());
        out.put(person.city()).put(person.state()).put(person.timestampMs()).put(person.extra());
    }

    private static Person readPerson(Fields in) {
        return new Person(in.number(), in.text(), in.text(), in.text(), in.text(), in.text(), in.number(), in.text());
    }

    private static void writeAuction(Auction auction, Fields out) {
        out.put(auction.id()).put(auction.item()).put(auction.description());
        out.put(auction.initialBid()).put(auction.reserve());
        out.put(auction.timestampMs()).put(auction.expiresMs());
        out.put(auction.seller()).put(auction.category()).put(auction.extra());
    }

    private static Auction readAuction(Fields in) {
        return new Auction(
                in.number(),
                in.text(),
                in.text(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.text());
    }

    private static void writeBid(Bid bid, Fields out) {
        out.put(bid.auction()).put(bid.bidder()).put(bid.price());
        out.put(bid.timestampMs()).put(bid.extra());
    }

    private static Bid readBid(Fields in) {
        return new Bid(in.number(), in.number(), in.number(), in.number(), in.text());
    }
}
