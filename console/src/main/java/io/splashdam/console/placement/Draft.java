package io.splashdam.console.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The replicas of a partition while a plan is made. Owned by the planning thread. */
final class Draft {
    final Placement original;
    final List<Integer> replicas;
    private final Map<Integer, String> racks;

    Draft(Placement original, Map<Integer, String> racks) {
        this.original = original;
        this.racks = racks;
        replicas = new ArrayList<>(original.replicas());
    }

    String topic() {
        return original.id().topic();
    }

    boolean isChanged() {
        return !replicas.equals(original.replicas());
    }

    /** Returns 1 if the broker has to copy records to become an in-sync replica, otherwise 0. */
    int copies(int broker) {
        return original.isr().contains(broker) ? 0 : 1;
    }

    /** Returns the number of replicas in the rack of {@code broker}, not counting the one on {@code except}. */
    int inRackOf(int broker, int except) {
        String rack = racks.get(broker);
        int count = 0;
        for (int replica : replicas) {
            if (replica != except && rack != null && rack.equals(racks.get(replica))) {
                count++;
            }
        }
        return count;
    }

    /** Returns whether a replica can move without making the spread over racks worse. */
    boolean canMove(int from, int to) {
        return !replicas.contains(to) && inRackOf(to, from) <= inRackOf(from, from);
    }

    /** Returns whether a move only revises a choice of this plan, so that it adds nothing to copy. */
    boolean isFreeMove(int from, int to) {
        return !original.replicas().contains(from) || (original.replicas().contains(to) && copies(to) == 0);
    }

    /** Puts a broker in the position of another. If it has a replica already, the two change places. */
    void replace(int from, int to) {
        replicas.replaceAll(id -> id == from ? to : id == to ? from : id);
    }
}
