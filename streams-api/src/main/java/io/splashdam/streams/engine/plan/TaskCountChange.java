package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.topology.Profile;

/**
 * Describes a store that would get another number of tasks than has written it (docs/internals/order.md#where-keys-are).
 *
 * @param hasOwnChangelog true if the entries can move to a sub-topology behind a new repartitioning
 */
public record TaskCountChange(int before, int now, boolean hasOwnChangelog) {
    /** Returns true if no setting lets the store run. Kafka Streams checks only stores with their own changelogs. */
    public boolean isRefused() {
        return hasOwnChangelog || !Profile.isKafkaStreams();
    }

    /** Returns the end of a sentence that begins with the store. */
    public String problem() {
        return "would be spread over " + now + " tasks instead of " + before;
    }

    /** Returns the sentences that say how to go on. */
    public String remedy() {
        if (!hasOwnChangelog) {
            return "If an input has grown, put repartition() before the store, even if it starts empty.";
        }
        String move =
                canMove() ? "If the program asks for more tasks, " + Remedy.rescale(now) + " moves the state. " : "";
        // Kafka Streams' default would start with other generated names, and so without the state.
        return move + "If an input has grown, put repartition(Repartitioned.numberOfPartitions(" + before
                + ")) before its first store"
                + (Profile.isKafkaStreams() ? ", and start with state.changes=fail." : ".")
                + " That requires keys that were hashed as by Kafka's Java client.";
    }

    private boolean canMove() {
        return hasOwnChangelog && now % before == 0 && !Profile.isKafkaStreams();
    }

    /** Returns the failure that stops an application after the checks of its start. */
    public StartFailure failure(String store) {
        return new StartFailure(
                StartFailure.Kind.MISCONFIGURED_INTERNAL_TOPIC,
                "A topic has another number of partitions, so the keys of store " + store + " " + problem() + ". "
                        + remedy() + (canMove() ? "" : " To start again, use " + Remedy.START_AGAIN));
    }
}
