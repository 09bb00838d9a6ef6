package io.splashdam.broker.outcome;

import io.splashdam.broker.outcome.Event.Outcome;
import io.splashdam.broker.outcome.History.Reader;
import io.splashdam.broker.outcome.History.Transaction;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a reader receives only records that were written, each once, in the right partition and in offset order.
 * A reader that has read everything must have all records whose commit was acknowledged.
 */
final class NothingLostOrDoubled implements TransactionCheck {
    @Override
    public void check(History history) {
        for (Reader reader : history.readers()) {
            checkReads(history, reader);
            if (reader.hasSwept()) {
                checkComplete(history, reader);
            }
        }
    }

    private static void checkReads(History history, Reader reader) {
        Map<String, Event.Read> seen = new HashMap<>();
        Map<String, Long> lastOffset = new HashMap<>();
        for (Event.Read read : reader.reads) {
            Event.Read other = seen.put(read.value(), read);
            Transaction writer = history.writerOf(read.value());
            Long before = lastOffset.put(read.partition(), read.offset());
            boolean isThere = writer != null && read.partition().equals(writer.partitions.get(read.value()));
            if (other != null || !isThere) {
                throw new AssertionError(
                        "Expected " + reader.name + " to read each record once, where it was written, but got " + read
                                + " after " + other + ", written by " + writer);
            }
            if (before != null && before >= read.offset()) {
                throw new AssertionError(
                        "Expected " + reader.name + " to read rising offsets, but after " + before + " came " + read);
            }
        }
    }

    private static void checkComplete(History history, Reader reader) {
        Set<String> seen = reader.values();
        for (Transaction transaction : history.transactions()) {
            if (transaction.told == Outcome.COMMITTED && !transaction.mayBeLost) {
                Set<String> missing = new TreeSet<>(transaction.values());
                missing.removeAll(seen);
                if (!missing.isEmpty() && transaction.askedAt < reader.sweptAt) {
                    throw new AssertionError("Expected " + reader.name + " to see all of " + transaction + ", but of "
                            + transaction.partitions + " it lacks " + missing);
                }
            }
        }
    }
}
