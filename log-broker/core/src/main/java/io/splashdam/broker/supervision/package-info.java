/**
 * Notices when an essential thread dies or makes no progress, and keeps repeated errors from flooding the log.
 *
 * <pre>
 *   thread ─advance, idle─► Progress ◄─samples─ Supervisor ─► Stall decides ─► log, /health, roles, shutdown
 * </pre>
 *
 * <p>Each thread writes its own {@code Progress}. The supervisor's thread owns the samples.
 * {@code RepeatLog} may be called by any thread. {@code LargeAllocations} keeps threads from filling the heap together.
 */
@NullMarked
package io.splashdam.broker.supervision;

import org.jspecify.annotations.NullMarked;
