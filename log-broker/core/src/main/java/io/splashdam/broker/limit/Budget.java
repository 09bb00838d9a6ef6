package io.splashdam.broker.limit;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits one kind of state, so that each user leaves room for the others (ADR 81). It counts what exists and decides
 * what may be added; it never evicts anything.
 *
 * <p>A user may take three quarters of what the others have left. State without an owner may be anyone's, so it counts
 * as that of the requesting user. Otherwise each restart and each replica would give a user a new share. A user who
 * holds less than a thirty-second of the limit only needs free room.
 *
 * <p>Synchronized, because shards and partitions are loaded and unloaded by several threads.
 */
public final class Budget {
    /** A user may hold this multiple of the free room after it has added new state: 3/4 if it is alone. */
    private static final int NEW_STATE_FACTOR = 3;

    /** The same after existing state has grown: 7/8. Transactions and rebalances need the difference. */
    private static final int GROWTH_FACTOR = 7;

    private static final int SMALL_USERS = 32;
    private static final long MAX_LIMIT = Long.MAX_VALUE / 16;

    private final String setting;
    private final long limit;
    private final Consumer<Refusal> listener;
    private final Map<Owner, Long> amounts = new HashMap<>();
    private long used;
    private long refusals;

    /** The part of {@link #used} that single owners hold above 7/8 after a load. It takes no room from the others. */
    private long excess;

    /**
     * Describes a refused request.
     *
     * @param held the amount that the owner holds
     * @param subject the name of the group, partition or other thing that was refused
     */
    public record Refusal(Budget budget, Owner owner, long held, Object subject) {}

    /**
     * Creates an empty budget.
     *
     * @param setting the name of the setting that contains the limit
     * @param listener is called for each refusal, and must not block
     */
    public Budget(String setting, long limit, Consumer<Refusal> listener) {
        this.setting = setting;
        this.limit = Math.min(limit, MAX_LIMIT);
        this.listener = listener;
    }

    /** Returns a budget that refuses nothing. */
    public static Budget unlimited() {
        return new Budget("unlimited", MAX_LIMIT, refusal -> {});
    }

    /** Returns whether the owner may add this amount of new state. Reports a refusal to the listener. */
    public boolean admit(Owner owner, long more, Object subject) {
        return admit(owner, more, NEW_STATE_FACTOR, subject);
    }

    /** Returns whether existing state of the owner may grow by this amount. Reports a refusal to the listener. */
    public boolean admitGrowth(Owner owner, long more, Object subject) {
        return admit(owner, more, GROWTH_FACTOR, subject);
    }

    private boolean admit(Owner owner, long more, int factor, Object subject) {
        long held;
        synchronized (this) {
            if (more <= 0 || fits(owner, more, factor)) {
                return true;
            }
            held = amountOf(owner);
            refusals++;
        }
        listener.accept(new Refusal(this, owner, held, subject));
        return false;
    }

    private boolean fits(Owner owner, long more, int factor) {
        if (owner.isNone()) {
            return used + more <= limit;
        }
        long free = limit - (used - excess) - more;
        long held = amountOf(owner) + more;
        return free >= 0 && (held <= limit / SMALL_USERS || held + amountOf(Owner.NONE) <= factor * free);
    }

    private long amountOf(Owner owner) {
        return amounts.getOrDefault(owner, 0L);
    }

    private void add(Owner owner, long more) {
        long before = amountOf(owner);
        long most = limit - limit / (GROWTH_FACTOR + 1);
        excess += Math.max(0, before + more - most) - Math.max(0, before - most);
        used += more;
        addTo(amounts, owner, more);
    }

    private static void addTo(Map<Owner, Long> sums, Owner owner, long more) {
        if (sums.merge(owner, more, Long::sum) == 0) {
            sums.remove(owner);
        }
    }

    /** Returns the message for a client whose request was refused. */
    public String message() {
        return "The limit " + setting + "=" + limit + " of the broker, or this user's share of it, is reached."
                + " Remove what is no longer needed, or raise the setting and the heap size.";
    }

    /** Returns the name of the setting that contains the limit. */
    public String setting() {
        return setting;
    }

    /** Returns the limit for all owners together. */
    public long limit() {
        return limit;
    }

    /** Returns the amount of all owners together. State that was loaded or replicated can exceed the limit. */
    public synchronized long used() {
        return used;
    }

    /** Returns the number of refusals so far. */
    public synchronized long refusals() {
        return refusals;
    }

    /** Opens an empty ledger. */
    public Ledger newLedger() {
        return new Ledger();
    }

    /** Counts the state of one shard or partition, which is released as a whole when that is unloaded. */
    public final class Ledger {
        private final Map<Owner, Long> own = new HashMap<>();
        private boolean isClosed;

        private Ledger() {}

        /** Returns the budget that this ledger is a part of. */
        public Budget budget() {
            return Budget.this;
        }

        /** Counts an amount without checking the limit. A negative one releases it. */
        public void add(Owner owner, long more) {
            synchronized (Budget.this) {
                if (!isClosed) {
                    addTo(own, owner, more);
                    Budget.this.add(owner, more);
                }
            }
        }

        /** Returns the amount of all owners in this ledger. */
        public long total() {
            synchronized (Budget.this) {
                return own.values().stream().mapToLong(Long::longValue).sum();
            }
        }

        /** Releases everything. Later changes are ignored. */
        public void close() {
            synchronized (Budget.this) {
                own.forEach((owner, amount) -> Budget.this.add(owner, -amount));
                own.clear();
                isClosed = true;
            }
        }
    }
}
