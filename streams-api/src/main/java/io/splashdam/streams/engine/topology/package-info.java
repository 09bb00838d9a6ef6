/**
 * The processing graph of an application: an immutable graph of sources, processors, sinks and stores. Repartition
 * topics divide it into sub-topologies.
 *
 * <pre>
 *   SourceNode ─► ProcessorNode ─► SinkNode      Topology ─► SubTopology 0, 1, …   ─► describe()
 *                   │ stores                                  ▲ one task per partition each
 * </pre>
 *
 * <p>The package contains no threads and no I/O. Node names, numbers and the text of {@link
 * io.splashdam.streams.engine.topology.ProcessorTopology#describe} are those of Kafka Streams.
 */
@NullMarked
package io.splashdam.streams.engine.topology;

import org.jspecify.annotations.NullMarked;
