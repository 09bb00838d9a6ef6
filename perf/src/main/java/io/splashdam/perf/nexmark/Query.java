package io.splashdam.perf.nexmark;

import java.util.Locale;

/**
 * Names the queries. A query that aggregates revises its results as events arrive; the last record of each key is
 * the final result. Windows begin at multiples of their period.
 */
public enum Query {
    /** Copies all bids. */
    Q0("pass-through"),
    /** Converts the price of each bid to euros. */
    Q1("currency conversion"),
    /** Selects the prices of the bids for every 123rd auction. */
    Q2("selection"),
    /** Joins the auctions of category 10 with their sellers, if these live in Oregon, Idaho or California. */
    Q3("local item suggestion"),
    /** Averages the winning bids of each category. The highest bid while an auction is open wins it. */
    Q4("average price for a category"),
    /** Finds the auction with the most bids in windows of 10 s that begin every 5 s. */
    Q5("hot items"),
    /** Averages the winning bids of the last ten auctions of each seller. */
    Q6("average selling price by seller"),
    /** Finds the highest bid in each window of 10 s. */
    Q7("highest bid"),
    /** Finds the persons who have registered and opened an auction in the same window of 10 s. */
    Q8("monitor new users"),
    /** Counts the bids in each session of a bidder. A session ends after more than 10 s without a bid. */
    Q11("user sessions");

    static final long WINDOW_MS = 10_000;
    static final long WINDOW_PERIOD_MS = 5_000;
    static final long SESSION_GAP_MS = 10_000;

    private final String title;

    Query(String title) {
        this.title = title;
    }

    /** Returns the usual name of the query. */
    public String title() {
        return title;
    }

    /** Returns a number of events that takes Kafka Streams several seconds on one thread. */
    public long defaultEvents() {
        return switch (this) {
            case Q0, Q1, Q2, Q3, Q8 -> 1_500_000;
            case Q5, Q7 -> 600_000;
            case Q4, Q6 -> 300_000;
            case Q11 -> 100_000;
        };
    }

    /** Returns true if an output record replaces the previous one with its key. */
    boolean emitsUpdates() {
        return this != Q0 && this != Q1 && this != Q2;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
