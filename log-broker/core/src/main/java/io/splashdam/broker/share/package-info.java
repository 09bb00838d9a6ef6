/**
 * Serves the members of share groups from the partitions that this broker leads (KIP-932). One thread owns all state.
 * It starts with the first request.
 *
 * <pre>
 *  SharePartitions ─► ShareRequests ─► ShareSessions        which partitions a member fetches from
 *   (any thread)           │
 *                     WaitingFetch ─► PartitionQueue        the members that wait, in the order of their arrival
 *                                       │        └─► LogScan ─► the log
 *                                  ServedPartition ─► SharePersister ─► the share coordinator
 *                                       └─► delivery.SharePartition
 * </pre>
 */
@NullMarked
package io.splashdam.broker.share;

import org.jspecify.annotations.NullMarked;
