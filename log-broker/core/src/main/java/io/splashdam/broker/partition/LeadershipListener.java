package io.splashdam.broker.partition;

/**
 * Is notified when this broker becomes the leader of a partition in a cluster, or ceases to be. Calls for one partition
 * alternate, also if only the leader epoch changes. They are made one at a time and must not block.
 */
public interface LeadershipListener {
    /** Called when the partition accepts appends. Its high watermark may still be below records that were acknowledged. */
    void onElected(Partition partition);

    /** Called when the partition has been closed and its pending appends have been completed. */
    void onResigned(Partition partition);
}
