/**
 * Metrics of the broker's components. Listeners count events as they happen; other values are read when {@code
 * /metrics} is requested.
 *
 * <pre>
 *   partition, journal, checkpointer, groups ─listener─► TopicMetrics, JournalMetrics, … ─┐
 *   ring, logs, groups, JVM ◄────────────── read by RingMetrics, LogMetrics, … ──────────┴─► observe.MetricPage
 * </pre>
 *
 * <p>Each class owns its counters, which any thread may update. docs/reference/metrics.md lists all metrics; a test compares
 * the list with the output.
 */
@NullMarked
package io.splashdam.broker.metrics;

import org.jspecify.annotations.NullMarked;
