/**
 * Metrics and structured log lines.
 *
 * <pre>
 *   component ─listener─► …Metrics ─► Counter, Histogram      Metrics.page() calls each MetricSource ─► MetricPage ─► text
 *   component ─────────────────────────────────────────────► EventLine ─► the log
 * </pre>
 *
 * <p>Any thread may update counters and histograms. Other values are read when the page is requested.
 */
@NullMarked
package io.splashdam.broker.observe;

import org.jspecify.annotations.NullMarked;
