/**
 * Samples the tasks of an instance, to find slow operators and stuck functions (ADR 73). {@link StepTotals} reads
 * their counters (ADR 193), and {@link Looks} shows their records on request (ADR 232).
 *
 * <p>The thread of {@link AppMonitor} takes the samples. Any thread may read the results.
 */
@NullMarked
package io.splashdam.streams.engine.monitor;

import org.jspecify.annotations.NullMarked;
