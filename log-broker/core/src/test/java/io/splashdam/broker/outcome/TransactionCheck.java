package io.splashdam.broker.outcome;

import java.util.List;

/** Checks an invariant of transactions that every history must satisfy. */
public interface TransactionCheck {
    List<TransactionCheck> ALL = List.of(
            new AtomicVisibility(),
            new NoAbortedRead(),
            new StableOffsetsRise(),
            new NothingLostOrDoubled(),
            new ZombiesNeverWrite(),
            new OffsetsFollowRecords());

    /** @throws AssertionError naming what broke the rule */
    void check(History history);
}
