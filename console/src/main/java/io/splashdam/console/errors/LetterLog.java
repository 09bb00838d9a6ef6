package io.splashdam.console.errors;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.console.snapshot.Snapshot;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Finds the dead letter topics of a console, and says where it records the handled letters. Guarded by the lock of {@link DeadLetters}. */
interface LetterLog {
    /** @param version changes when the topic or the ledger changes */
    record Found(TopicImage image, List<Long> version) {}

    /** Returns the dead letter topics that are known so far. */
    List<Found> find(Snapshot snapshot, BooleanSupplier hasTime);

    /** Returns false while further topics may be found. Any thread may call it. */
    boolean isComplete();

    /** Returns false if the topic with this id is not known, usually because it has been deleted. */
    boolean exists(UUID topicId);

    /** Returns the name of the {@link Ledger}'s topic, or null as long as no dead letter topic has been found. */
    @Nullable
    String ledger();

    LedgerTransaction openTransaction();
}
