package io.splashdam.broker.limit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits one kind of state, so that each user leaves room for the others (docs/internals/design/limits.md). It counts
 * what exists and decides what may be added. It evicts nothing, but says how much abandoned state should expire early:
 * see {@link #surplus}.
 *
 * <p>A user may take three quarters of what the others have left. State without an owner may be anyone's, so it counts
 * as that of the requesting user. Otherwise each restart and each replica would give a user a new share. A user who
 * holds less than a thirty-second of the limit only needs free room.
 *
 * <p>Synchronized, because shards and partitions are loaded and unloaded by several threads. A part is locked before its whole.
 */
public final class Budget {
    private static final Share EARLY_EXPIRY = Share.HALF;
    private static final Share WARNING = Share.FIVE_EIGHTHS;
    private static final Share NEW_STATE = Share.THREE_QUARTERS;

    /** Transactions and rebalances need the difference to {@link #NEW_STATE}. */
    private static final Share GROWTH = Share.SEVEN_EIGHTHS;

    private static final int SMALL_USERS = 32;
    private static final long MAX_LIMIT = Long.MAX_VALUE / 16;

    private final String setting;
    private final long limit;
    private final Consumer<Shortage> listener;
    private final @Nullable Budget whole;
    private final int unitBytes;
    private final Map<Owner, Long> amounts = new HashMap<>();
    private long used;
    private long refusals;

    /** The part of {@link #used} that single owners hold above 7/8 after a load. It takes no room from the others. */
    private long excess;

    /**
     * Describes a request that was refused, or that has brought its owner near the end of the share.
     *
     * @param held the amount that the owner holds
     * @param refused the name of the group, partition or other thing that was refused; null if it was admitted
     */
    public record Shortage(
            Budget budget, Owner owner, long held, @Nullable Object refused) {}

    /**
     * Creates an empty budget.
     *
     * @param setting the name of the setting that contains the limit
     * @param listener is called for each shortage, and must not block
     */
    public Budget(String setting, long limit, Consumer<Shortage> listener) {
        this(setting, limit, listener, null, 1);
    }

    private Budget(String setting, long limit, Consumer<Shortage> listener, @Nullable Budget whole, int unitBytes) {
        this.whole = whole;
        this.unitBytes = unitBytes;
        this.setting = setting;
        this.limit = Math.min(limit, MAX_LIMIT);
        this.listener = listener;
    }

    /** Returns a budget whose state must fit into this one too, where each unit counts as {@code bytesPerUnit}. */
    public Budget newPart(String partSetting, long partLimit, int bytesPerUnit) {
        return new Budget(partSetting, partLimit, listener, this, bytesPerUnit);
    }

    /** Returns a budget that refuses nothing. */
    public static Budget unlimited() {
        return new Budget("unlimited", MAX_LIMIT, shortage -> {});
    }

    /** Returns whether the owner may add this amount of new state. Reports a refusal to the listener. */
    public boolean admit(Owner owner, long more, Object subject) {
        return admit(owner, more, NEW_STATE, subject);
    }

    /** Returns whether existing state of the owner may grow by this amount. Reports a refusal to the listener. */
    public boolean admitGrowth(Owner owner, long more, Object subject) {
        return admit(owner, more, GROWTH, subject);
    }

    /**
     * Returns the fraction of the owner's state that is above half of what the others have left. So much of it expires
     * early, if it is abandoned (docs/internals/design/limits.md). Returns 0 for a small user, whatever the others
     * hold.
     */
    synchronized double surplus(Owner owner, boolean alsoInWhole) {
        if (amountOf(owner) <= limit / SMALL_USERS) {
            return 0;
        }
        double own = Math.max(0, -room(EARLY_EXPIRY, owner)) / (double) countedFor(owner);
        return whole == null || !alsoInWhole ? own : Math.max(own, whole.surplus(owner, true));
    }

    /** Returns whether the owner holds more than half of what the others have left, or has a surplus in the whole. */
    public synchronized boolean isAboveHalf(Owner owner) {
        return room(EARLY_EXPIRY, owner) < 0 || surplus(owner, true) > 0;
    }

    /** Returns the owners that are {@linkplain #isAboveHalf above their half}. */
    public synchronized List<Owner> ownersAboveHalf() {
        return amounts.keySet().stream().filter(this::isAboveHalf).toList();
    }

    private boolean admit(Owner owner, long more, Share share, Object subject) {
        Shortage shortage = more <= 0 ? null : check(owner, more, share, subject);
        if (shortage != null) {
            listener.accept(shortage);
            if (shortage.refused() != null) {
                return false;
            }
        }
        return whole == null || whole.admit(owner, more * unitBytes, share, subject);
    }

    private synchronized @Nullable Shortage check(Owner owner, long more, Share share, Object subject) {
        if (!fits(owner, more, share)) {
            refusals++;
            return new Shortage(this, owner, amountOf(owner), subject);
        }
        return more <= room(WARNING, owner) ? null : new Shortage(this, owner, amountOf(owner), null);
    }

    private boolean fits(Owner owner, long more, Share share) {
        if (owner.isNone()) {
            return used + more <= limit;
        }
        boolean isSmall = amountOf(owner) + more <= limit / SMALL_USERS;
        return more <= (isSmall ? limit - used + excess : room(share, owner));
    }

    private long room(Share share, Owner owner) {
        return share.room(limit, used - excess, countedFor(owner), 0);
    }

    private long countedFor(Owner owner) {
        return amountOf(owner) + (owner.isNone() ? 0 : amountOf(Owner.NONE));
    }

    private long amountOf(Owner owner) {
        return amounts.getOrDefault(owner, 0L);
    }

    private synchronized void add(Owner owner, long more) {
        long before = amountOf(owner);
        long most = GROWTH.room(limit, 0, 0, 0);
        excess += Math.max(0, before + more - most) - Math.max(0, before - most);
        used += more;
        addTo(amounts, owner, more);
        if (whole != null) {
            whole.add(owner, more * unitBytes);
        }
    }

    private static void addTo(Map<Owner, Long> sums, Owner owner, long more) {
        if (sums.merge(owner, more, Long::sum) == 0) {
            sums.remove(owner);
        }
    }

    /** Returns the message for a client whose request was refused. */
    public String message() {
        String orWhole = whole == null ? "" : " or " + whole.setting + "=" + whole.limit;
        return "The limit " + setting + "=" + limit + orWhole
                + " of the broker, or this user's share of it, is reached."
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

        /**
         * Returns the amount that each owner above its half should release in this ledger.
         *
         * @param alsoInWhole true if this state also gives way to other kinds of state
         */
        public Map<Owner, Long> surpluses(boolean alsoInWhole) {
            Map<Owner, Long> surpluses = new HashMap<>();
            synchronized (Budget.this) {
                own.forEach((owner, amount) -> {
                    double fraction = surplus(owner, alsoInWhole);
                    addTo(surpluses, owner, (long) Math.ceil(amount * fraction));
                });
            }
            return surpluses;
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
