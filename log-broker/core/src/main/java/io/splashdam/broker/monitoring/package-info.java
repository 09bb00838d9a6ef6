/**
 * Reports the state of a node to its operators, in probes, metrics and log lines.
 *
 * <pre>
 *   supervisor, data directory, control plane ─► BrokerStatus ─► Problem ─► /health, /ready, StatusMetrics
 * </pre>
 *
 * <p>The thread that starts or closes the broker updates {@code BrokerMonitoring}. Any thread may read the status.
 */
@NullMarked
package io.splashdam.broker.monitoring;

import org.jspecify.annotations.NullMarked;
