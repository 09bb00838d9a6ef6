/**
 * The interface of loads, and the measured run around them.
 *
 * <pre>
 *   LoadOptions ─► LoadPlan ─► Measurement ─► Load.run(plan, meter)      warm-up first, then the measured runs
 *                                  └─► LoadProgress on stderr
 * </pre>
 *
 * Any thread may update the {@code Meter} of a run. Each producer has a thread, which owns its {@code Schedule}. The
 * measuring thread owns everything else.
 */
@NullMarked
package io.splashdam.perf.load;

import org.jspecify.annotations.NullMarked;
