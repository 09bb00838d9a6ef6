/**
 * Samples the tasks of an instance, to find slow operators and stuck functions (docs/internals/design/monitoring.md).
 * {@link StepTotals} reads their counters, and {@link Looks} shows their records on request.
 *
 * <p>The thread of {@link AppMonitor} takes the samples. Any thread may read the results.
 */
@NullMarked
package io.splashdam.streams.engine.monitor;

import org.jspecify.annotations.NullMarked;
