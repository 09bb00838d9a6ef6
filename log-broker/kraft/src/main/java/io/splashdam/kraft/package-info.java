/**
 * Assembles the control plane of a cluster node from Apache Kafka's Raft client and controller
 * (docs/internals/design/cluster.md).
 *
 * <pre>
 *  formation ─► raft ─┬─► controller ◄── requests of brokers, voters and tools
 *                     └─► metadata ─► lifecycle ─► the broker of this node
 * </pre>
 *
 * <p>The classes here run on the thread that starts or stops the node.
 */
@NullMarked
package io.splashdam.kraft;

import org.jspecify.annotations.NullMarked;
