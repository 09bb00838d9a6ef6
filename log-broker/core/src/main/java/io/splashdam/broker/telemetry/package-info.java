/**
 * Keeps what applications and connectors in other processes report about themselves, for the console
 * (docs/internals/design/monitoring.md).
 *
 * <pre>
 *   PushTelemetry ─► MetricPoint ─► PushedReports or ThreadCounters ─► RemoteReports ─► Site
 *   StreamsGroupTopologyDescriptionUpdate ─► TopologyDescriptions ─► GroupReports ─┘
 * </pre>
 *
 * Network threads write the state and the console reads it, under the lock of an {@code ExpiringMap}. Nothing is stored on disk.
 */
@NullMarked
package io.splashdam.broker.telemetry;

import org.jspecify.annotations.NullMarked;
