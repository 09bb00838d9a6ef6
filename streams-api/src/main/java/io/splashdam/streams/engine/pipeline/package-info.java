/**
 * Answers the questions that the module {@code pipeline} has about the engine, in plain values. That module uses this package,
 * the ports of {@code engine.log}, and a few formats of records. Its {@code ArchitectureTest} lists these classes
 * (docs/internals/design/pipelines.md).
 *
 * <pre>
 *   a topology              TopologyOutline: its topics and stores     TopologyCode: what its fingerprint covers
 *                           SerdeFormat: the classes in its topics     RecordPaths: where the records of an input go
 *   a running application   ManagedApplication: controls it            ApplicationTotals: what it has done
 *                           SubTopologyOrder: which tasks finish first
 *                           ManagedApplication.Version: whether processes with other parts run
 *   a stopped application   StoredApplication: its topics, commits and local stores
 *   a sink                  GroupOffsets: its committed offsets, and the copies that outlast their expiry
 * </pre>
 *
 * <p>No other package of the engine depends on this one. Each class names the thread that owns it.
 */
@NullMarked
package io.splashdam.streams.engine.pipeline;

import org.jspecify.annotations.NullMarked;
