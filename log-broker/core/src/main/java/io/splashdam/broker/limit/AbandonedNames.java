package io.splashdam.broker.limit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Chooses the transactional ids of a shard that expire early, because their user has a {@link Budget#surplus}
 * (docs/internals/design/limits.md). A name is abandoned if it is idle, was used for less than an hour, and has many
 * such successors in its {@link NameSeries}. Those with the most successors go first, so a program that churns names
 * loses its own.
 *
 * <p>All inputs are in the log, so a restart or a failover changes nothing. Owned by the thread of the ledger.
 */
public final class AbandonedNames {
    /** The time of the last use of a name that has an open transaction. */
    public static final long IN_USE = Long.MAX_VALUE;

    private static final long SHORT_LIFE_MS = 3_600_000;

    private final KeyedLedger ledger;
    private final int successors;
    private final ToLongFunction<String> lastUseMs;

    /** The names that {@link #expire} has not passed on yet, with the time of their last use. */
    private final Map<String, Long> chosen = new LinkedHashMap<>();

    private record Candidate(Map.Entry<String, Long> nameAndEndMs, int successors) {}

    /**
     * Creates the choice for one shard.
     *
     * @param successors the number of names at the end of each series that never expire early
     * @param lastUseMs returns the wall-clock time of the last use, 0 if that was its creation, or {@link #IN_USE}
     */
    public AbandonedNames(KeyedLedger ledger, int successors, ToLongFunction<String> lastUseMs) {
        this.ledger = ledger;
        this.successors = successors;
        this.lastUseMs = lastUseMs;
    }

    /** Returns whether {@link #expire} must be called. */
    public boolean isDue() {
        return ledger.hasGrown() || !chosen.isEmpty();
    }

    /**
     * Passes abandoned names to {@code delete}, as long as the current decision has room. The deletions must be replayed
     * before the next call.
     */
    public void expire(BooleanSupplier hasRoom, Consumer<String> delete) {
        if (chosen.isEmpty() && ledger.hasGrown()) {
            choose();
        }
        for (var each = chosen.entrySet().iterator(); each.hasNext() && hasRoom.getAsBoolean(); each.remove()) {
            Map.Entry<String, Long> name = each.next();
            // The name may have been used since it was chosen.
            if (endOfShortLifeMs(name.getKey()) == name.getValue()) {
                delete.accept(name.getKey());
            }
        }
    }

    /** Returns whether an unknown name may have expired early, because enough names of its series are left. */
    public boolean mayHaveExpired(String name) {
        return ledger.keys().stream()
                        .filter(NameSeries.siblingsOf(name))
                        .limit(successors)
                        .count()
                == successors;
    }

    private void choose() {
        Map<Owner, Long> surpluses = ledger.takeSurpluses();
        if (surpluses.isEmpty()) {
            return;
        }
        Map<Owner, Map<String, Long>> idle = new HashMap<>();
        for (String name : ledger.keys()) {
            Owner owner = ledger.ownerOf(name);
            long endMs = surpluses.containsKey(owner) ? endOfShortLifeMs(name) : IN_USE;
            if (endMs != IN_USE) {
                idle.computeIfAbsent(owner, absent -> new HashMap<>()).put(name, endMs);
            }
        }
        idle.forEach((owner, endsMs) -> {
            long bytesLeft = surpluses.getOrDefault(owner, 0L);
            for (var each = abandoned(endsMs).iterator(); each.hasNext() && bytesLeft > 0; ) {
                Map.Entry<String, Long> name = each.next().nameAndEndMs();
                chosen.put(name.getKey(), name.getValue());
                bytesLeft -= ledger.sizeOf(name.getKey());
            }
        });
    }

    private List<Candidate> abandoned(Map<String, Long> endsMs) {
        List<Candidate> candidates = new ArrayList<>();
        for (List<String> series : NameSeries.of(List.copyOf(endsMs.keySet()), successors)) {
            List<Map.Entry<String, Long>> oldestFirst = series.stream()
                    .map(name -> Map.entry(name, endsMs.getOrDefault(name, IN_USE)))
                    .sorted(Map.Entry.comparingByValue())
                    .toList();
            for (int i = 0; i < series.size() - successors; i++) {
                candidates.add(new Candidate(oldestFirst.get(i), series.size() - i - 1));
            }
        }
        candidates.sort(Comparator.comparingInt(Candidate::successors).reversed());
        return candidates;
    }

    /** Returns the time of the last use, or {@link #IN_USE} unless the name is idle and was only used briefly. */
    private long endOfShortLifeMs(String name) {
        long firstMs = ledger.bytesOf(name) > 0 ? ledger.ownerOf(name).sinceMs() : 0;
        if (firstMs == 0) {
            return IN_USE;
        }
        long lastMs = Math.max(firstMs, lastUseMs.applyAsLong(name));
        return lastMs - firstMs < SHORT_LIFE_MS ? lastMs : IN_USE;
    }
}
