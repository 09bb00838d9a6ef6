package io.splashdam.broker.coordinator;

import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.limit.KeyedLedger;
import io.splashdam.broker.limit.Owner;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory that the groups of one shard need, by group id. Groups in the log are always loaded, even if they
 * exceed a limit. Owned by the coordinator's thread.
 *
 * @param members the groups with their members, subscriptions, assignments and topologies
 * @param offsets the committed and the pending offsets
 */
public record GroupMemory(KeyedLedger members, KeyedLedger offsets) {
    /** The estimated size of a member's objects, without its strings and byte arrays. */
    public static final int MEMBER_BYTES = 512;

    /** The estimated size of an element in a collection, without its content. */
    public static final int ELEMENT_BYTES = 64;

    /** The estimated size of the objects of an empty group. */
    private static final int GROUP_BYTES = 1_024;

    /** Returns the memory of a new shard. */
    public static GroupMemory of(Budgets budgets) {
        return new GroupMemory(
                new KeyedLedger(budgets.members(), GROUP_BYTES), new KeyedLedger(budgets.offsets(), GROUP_BYTES));
    }

    /** Returns the memory of a shard that has no limit. */
    public static GroupMemory unlimited() {
        return of(Budgets.unlimited());
    }

    /** Returns the user for whom a group is counted. */
    public Owner ownerOf(String groupId) {
        Owner ofOffsets = offsets.ownerOf(groupId);
        return ofOffsets.isNone() ? members.ownerOf(groupId) : ofOffsets;
    }

    /** Returns the size of the characters of a string. One character outside of Latin-1 doubles that of all others. */
    public static long bytesOf(@Nullable String text) {
        return text == null ? 0 : 2L * text.length();
    }
}
