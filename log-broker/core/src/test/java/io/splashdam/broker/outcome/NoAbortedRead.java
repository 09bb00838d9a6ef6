package io.splashdam.broker.outcome;

import io.splashdam.broker.outcome.Event.Outcome;
import io.splashdam.broker.outcome.History.Reader;
import io.splashdam.broker.outcome.History.Transaction;

/** Checks that no reader sees a record of a transaction that was aborted, or whose commit was never requested. */
final class NoAbortedRead implements TransactionCheck {
    @Override
    public void check(History history) {
        for (Reader reader : history.readers()) {
            for (Event.Read read : reader.reads) {
                Transaction writer = history.writerOf(read.value());
                if (writer == null) {
                    // NothingLostOrDoubled reports this case.
                    continue;
                }
                if (writer.told == Outcome.ABORTED || writer.askedAt == History.NEVER) {
                    throw new AssertionError(
                            "Expected nobody to read what " + writer + " wrote, which did not commit, but got " + read);
                }
            }
        }
    }
}
