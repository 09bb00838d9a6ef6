package io.splashdam.broker.limit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the bytes of named things, such as groups or topics. Each one belongs to the owner who claimed it first, until
 * it has no bytes left. Not thread-safe.
 */
public final class KeyedLedger {
    /** Several maps hold a copy of a name, with up to two bytes for each character. */
    private static final int BYTES_PER_NAME_CHAR = 8;

    private static final int MIN_NEW_KEYS = 8;

    private final Budget.Ledger ledger;
    private final int keyBytes;
    private final Map<String, Account> accounts = new HashMap<>();

    /** Accounts that may be empty. They keep their owner until the next claim, because a change has several steps. */
    private final List<Account> emptied = new ArrayList<>();

    /** The number of requests for keys without bytes since the last {@link #takeSurpluses}. */
    private int newKeys;

    private static final class Account {
        private final String key;
        private Owner owner = Owner.NONE;
        private long bytes;

        Account(String key) {
            this.key = key;
        }
    }

    /**
     * Opens an empty ledger.
     *
     * @param keyBytes the size of the objects that each key needs, without its name
     */
    public KeyedLedger(Budget budget, int keyBytes) {
        this.ledger = budget.newLedger();
        this.keyBytes = keyBytes;
    }

    /** Claims a key for a request at this wall-clock time, which becomes the creation time if the key is new. */
    public void claim(String key, Owner owner, long wallMs) {
        boolean isNew = bytesOf(key) == 0;
        newKeys += isNew ? 1 : 0;
        claim(key, isNew ? owner.since(wallMs) : owner);
    }

    /** Gives a key to the owner, unless it has another one. Must be called before each request and loaded record. */
    public void claim(String key, Owner owner) {
        forgetEmptied();
        Account account = accounts.computeIfAbsent(key, Account::new);
        if (account.bytes == 0) {
            emptied.add(account);
        } else if (account.owner.isNone() && !owner.isNone()) {
            ledger.add(Owner.NONE, -size(key, account.bytes));
            ledger.add(owner, size(key, account.bytes));
        }
        if (account.owner.isNone()) {
            account.owner = owner;
        } else if (account.owner.equals(owner) && !account.owner.name().equals(owner.name())) {
            // An owner that was read from the log gets its name here.
            account.owner = owner.since(account.owner.sinceMs());
        }
    }

    /** Removes the keys without bytes. Must be called before each change that has no claim. */
    public void forgetEmptied() {
        for (Account account : emptied) {
            if (account.bytes == 0) {
                accounts.remove(account.key);
            }
        }
        emptied.clear();
    }

    /** Returns whether the owner of a key may add this many bytes to it. */
    public boolean admit(String key, long more) {
        Account account = accounts.get(key);
        if (account != null && account.bytes > 0) {
            return budget().admitGrowth(account.owner, more, key);
        }
        return more <= 0 || budget().admit(ownerOf(key), size(key, more), key);
    }

    /** Counts bytes of a key without checking the limit. A negative number releases them. */
    public void add(String key, long more) {
        if (more == 0) {
            return;
        }
        Account account = accounts.computeIfAbsent(key, Account::new);
        ledger.add(account.owner, size(key, account.bytes + more) - size(key, account.bytes));
        account.bytes += more;
        if (account.bytes == 0) {
            emptied.add(account);
        }
    }

    private long size(String key, long bytes) {
        return bytes == 0 ? 0 : keyBytes + (long) BYTES_PER_NAME_CHAR * key.length() + bytes;
    }

    /** Returns the owner of a key. */
    public Owner ownerOf(String key) {
        Account account = accounts.get(key);
        return account == null ? Owner.NONE : account.owner;
    }

    /** Returns the bytes that were added to a key. */
    public long bytesOf(String key) {
        Account account = accounts.get(key);
        return account == null ? 0 : account.bytes;
    }

    /** Returns the bytes of a key, including its name. */
    public long sizeOf(String key) {
        return size(key, bytesOf(key));
    }

    Set<String> keys() {
        return accounts.keySet();
    }

    /** Returns whether clients have asked for a sixteenth more keys, which justifies a look at all of them. */
    boolean hasGrown() {
        return newKeys > MIN_NEW_KEYS + accounts.size() / 16;
    }

    /** Returns the bytes that each owner should release here, and resets {@link #hasGrown}. */
    Map<Owner, Long> takeSurpluses() {
        newKeys = 0;
        // Many topics or producers are no sign that ids are abandoned.
        return ledger.surpluses(false);
    }

    /** Returns the bytes of all keys, including their names. */
    public long total() {
        return ledger.total();
    }

    /** Returns the budget that this ledger is a part of. */
    public Budget budget() {
        return ledger.budget();
    }

    /** Releases all bytes. */
    public void close() {
        ledger.close();
    }
}
