/**
 * Runs connectors and a topology together, defined in Java or in a properties file ({@code splashdam run FILE}).
 *
 * <pre>
 *   source.NAME.type, source.NAME.… ─► SourceTypes ─► SourceConnector ┐
 *   sink.NAME.type,   sink.NAME.…   ─► SinkTypes   ─► SinkConnector   ┴─► ConnectRunner ◄─ Pipeline ─► KafkaStreams
 *   builder.stream(Sources.of(…)), stream.to(Sinks.of(…)) ────────────────► Topology.endpoints ┘
 * </pre>
 *
 * Only this package depends on all connectors.
 */
@NullMarked
package io.splashdam.connect.pipeline;

import org.jspecify.annotations.NullMarked;
