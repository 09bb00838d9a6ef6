package io.splashdam.streams.engine.plan;

import io.splashdam.state.remedy.Remedy;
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
        String keep = "Do not add partitions to changelogs or repartition topics. To keep the state, put"
                + " repartition(Repartitioned.numberOfPartitions(" + before + ")) before the first store of each input:"
                + " selectKey().repartition().groupByKey() replaces groupBy(), and stream().repartition().toTable()"
                + " replaces table(). This requires keys that were hashed as by Kafka's Java client. Start with"
                + " state.changes=fail, because generated names change. ";
        String move = hasOwnChangelog && now % before == 0 && !Profile.isKafkaStreams()
                ? "If the program asks for more tasks, " + Remedy.rescale(now) + " moves the state. "
                : "";
        return move + (hasOwnChangelog ? keep : "")
                + "Even empty state needs a repartition() before it if an input has grown, because the records of a"
                + " key are then in two partitions.";
    }

    /** Returns the failure that stops an application after the checks of its start. */
    public StartFailure failure(String store) {
        return new StartFailure(
                StartFailure.Kind.MISCONFIGURED_INTERNAL_TOPIC,
                "A topic has another number of partitions, so the keys of store " + store + " " + problem() + ". "
                        + remedy() + " To start again, use " + Remedy.START_AGAIN);
    }
}
