package io.splashdam.perf.nexmark;

import java.util.function.Consumer;

/**
 * Describes a sequence of events. The same values always give the same events, in the order of their timestamps.
 *
 * @param perSecond events per second of event time
 */
record Events(long count, long seed, int perSecond) {
    /** The default rate of Apache Beam and nexmark/nexmark. */
    static final int STANDARD_PER_SECOND = 10_000;

    private static final long START_MS = 1_700_000_000_000L;

    /** Generates all events. */
    void forEach(Consumer<Event> receiver) {
        var generator = new EventGenerator(this);
        for (long index = 0; index < count; index++) {
            receiver.accept(generator.next());
        }
    }

    /** Generates all events, and passes on those of one type. */
    <T extends Event> void forEach(Class<T> type, Consumer<T> receiver) {
        forEach(event -> {
            if (type.isInstance(event)) {
                receiver.accept(type.cast(event));
            }
        });
    }

    long timestampMs(long index) {
        return START_MS + index * 1000 / perSecond;
    }

    /** Returns the longest duration of an auction. It is chosen so that about 100 auctions are open at any time. */
    long maxAuctionMs() {
        return Math.max(1, 2L * EventGenerator.EVENTS_PER_OPEN_AUCTIONS * 1000 / perSecond);
    }
}
