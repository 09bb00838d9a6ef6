package io.splashdam.broker.outcome;

import io.splashdam.broker.outcome.Event.Outcome;
import io.splashdam.broker.outcome.History.Reader;
import io.splashdam.broker.outcome.History.Transaction;

/** Checks that a previous owner of a transactional id cannot commit after another producer has initialized it. */
final class ZombiesNeverWrite implements TransactionCheck {
    @Override
    public void check(History history) {
        for (Transaction transaction : history.transactions()) {
            if (isZombie(history, transaction) && transaction.told == Outcome.COMMITTED) {
                throw new AssertionError(
                        "Expected " + transaction + " to be refused: there was another owner before it asked");
            }
        }
        for (Reader reader : history.readers()) {
            for (Event.Read read : reader.reads) {
                Transaction writer = history.writerOf(read.value());
                if (writer != null && isZombie(history, writer)) {
                    throw new AssertionError("Expected nobody to read what " + writer
                            + " wrote, for there was another owner before it asked to commit, but got " + read);
                }
            }
        }
    }

    /**
     * The commit was requested after the next owner was initialized. During the initialization it may still succeed.
     */
    private static boolean isZombie(History history, Transaction transaction) {
        int fencedAt = history.fencedAt(transaction);
        return fencedAt != History.NEVER && transaction.askedAt != History.NEVER && transaction.askedAt > fencedAt;
    }
}
